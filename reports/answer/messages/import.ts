import type { ImportFacts } from '../../../sim/notices/scenario.ts';
import { adviseSet } from '../advice.ts';
import { formatBytes, formatMs, formatShortList } from '../format.ts';
import type { Messages } from './messages.ts';
import { IMPORT_ASSUMPTION_MESSAGES } from './rules.ts';

export const IMPORT_MESSAGES: Messages<ImportFacts> = {
  ...IMPORT_ASSUMPTION_MESSAGES,
  'own-placement': ({ system = 'Ceph', hasEndState, isDrawn }) =>
    hasEndState
      ? `Fills are ${isDrawn ? 'one typical draw of how' : 'as'} ${system} places the data. ` +
        `Times and losses are on evenkeel’s own placement; \`what-if\` gives ${system}’s`
      : `This is evenkeel’s own placement. ${system || 'Your store'} picks other disks, ` +
        `so losses, fills and times differ${system === 'Ceph' ? ': run `what-if`' : ''}`,
  'used-bytes-replaced': ({ listedBytes }) =>
    `the scenario’s value replaces the listed usage of each disk, ${formatBytes(listedBytes)} in all; ` +
    `to keep that usage, use ${adviseSet('cluster.stored=imported')}`,
  'no-used-bytes': () =>
    'the file gives no used bytes, so only the traffic’s objects move; ' +
    `state yours: ${adviseSet('cluster.stored=70%')}`,
  'mixed-disk-classes': ({ classes }) =>
    `the data is spread over disks of several classes; choose ${classes.join(' or ')} with cluster.import.class`,
  'outages-of-whole-hosts': ({ names }) =>
    `the cluster lacks the disks that the log names, so their whole hosts fail: ${formatShortList(names)}`,
  'outages-of-unknown-nodes': ({ names }) =>
    `the cluster has no ${formatShortList(names)}: their failures are left out`,
  'outages-omitted': ({ played, all }) =>
    `there is time for the first ${played} of ${all} outages only; ` +
    'select others with `from`, `until` or `only`, or raise `duration`',
  'repair-cannot-scale': ({ repairMs, maxScale }) =>
    `disks can't copy what a machine held in ${formatMs(repairMs)}: redundancy stays reduced for longer than in ` +
    `your cluster; repairs keep up with a \`timeScale\` of at most ${Number(maxScale.toPrecision(2))}`,
  'stand-in-target': ({ target, standIn, disks }) =>
    standIn === 'hottest'
      ? `among ${disks} disks, ${target} may get too few requests, so the fault targets the busiest disk`
      : `the imported cluster has no ${target}, so the fault targets ${standIn}`,
};
