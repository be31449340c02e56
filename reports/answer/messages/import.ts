import type { ImportFacts } from '../../../sim/notices/scenario.ts';
import { formatMs, formatShortList } from '../format.ts';
import type { Messages } from './messages.ts';
import { IMPORT_ASSUMPTION_MESSAGES } from './rules.ts';

export const IMPORT_MESSAGES: Messages<ImportFacts> = {
  ...IMPORT_ASSUMPTION_MESSAGES,
  'own-placement': ({ system = 'Ceph', hasEndState }) =>
    hasEndState
      ? `Fills are as ${system} places the data. ` +
        `Times and losses are on evenkeel’s own placement; what-if gives ${system}’s`
      : `This is evenkeel’s own placement. ${system || 'Your store'} picks other disks, ` +
        `so losses, fills and times differ${system === 'Ceph' ? ': ask what-if' : ''}`,
  'binary-option': ({ option, reading }) => `--${option}: ${reading}`,
  'no-used-bytes': () =>
    'the file gives no used bytes, so only the traffic’s objects move; state yours: --set cluster.stored=70%',
  'fewer-nodes-than-replicas': ({ replication, writeQuorum }) =>
    `the imported cluster has fewer nodes than replicas: ${replication} kept, a write waits for ${writeQuorum}`,
  'mixed-disk-classes': ({ classes }) =>
    `the data is spread over disks of several classes; choose ${classes.join(' or ')} with cluster.import.class`,
  'outages-of-whole-hosts': ({ names }) =>
    `the cluster lacks the disks that the log names, so their whole hosts fail: ${formatShortList(names)}`,
  'outages-of-unknown-nodes': ({ names }) =>
    `the cluster has no ${formatShortList(names)}: their failures are left out`,
  'outages-in-turns': ({ machines, nodes }) =>
    `${machines} machines of the log take turns on ${nodes} nodes, so each node fails more often than one of yours; ` +
    'choose some with only, or import your cluster',
  'outages-omitted': ({ played, all }) =>
    `there is time for the first ${played} of ${all} outages only; ` +
    'choose others with from, until or only, or play them for longer with duration',
  'repair-cannot-scale': ({ repairMs, maxScale }) =>
    `disks can't copy what a machine held in ${formatMs(repairMs)}: redundancy stays reduced for longer than in ` +
    `your cluster; repairs can be scaled up to ${Number(maxScale.toPrecision(2))}`,
  'repair-not-scaled': ({ timeScale, replacedMs }) =>
    `repairs run at their real speed, and the log ${timeScale} × faster: a machine is replaced after ` +
    `${formatMs(replacedMs)}, which is ${formatMs(replacedMs * timeScale)} of the log; state how long your cluster ` +
    'takes to copy what a lost machine held (repairTime), so that repairs are scaled too',
  'backfill-rate-unused': ({ instead }) => `a log that is sped up repairs in ${instead}, whatever the backfill rate`,
  'stand-in-target': ({ target, standIn, disks }) =>
    standIn === 'hottest'
      ? `among ${disks} disks ${target} may serve too little; hottest stands in for it`
      : `the imported cluster has no ${target}; ${standIn} stands in for it`,
};
