import { withoutControlCharacters } from '../../../sim/base/control-characters.ts';
import { formatSuggestion } from '../../../sim/base/names.ts';
import type { RetiredFacts } from '../../../sim/notices/retired.ts';
import { adviseSet } from '../advice.ts';
import { countWithNoun, formatBytes, formatMs, formatName, formatNames, formatShortList } from '../format.ts';
import { codeName, formatDiskStates, formatInputNames, MAX_FIELDS, messagesWithNames } from './input.ts';
import type { Messages } from './messages.ts';
import { withVariantsAndSeed } from './store.ts';

/** Stored results keep the notices that they were given, although these describe an earlier release. */
export const RETIRED_MESSAGES: Messages<RetiredFacts> = {
  'copies-unlisted': () => 'the file gives no number of copies; Elasticsearch keeps two by default, which is --code 2',
  'several-datacenters': () => 'a run moves data between datacenters, which Cassandra does not; list one alone',
  'listing-cut-short': ({ found, announced, of }) => `the file lists only ${found} of its ${announced} ${of}`,
  'sole-metadata-struck': ({ domains, variants }) => [
    withVariantsAndSeed(
      { variants, seed: null },
      `the fault on ${formatShortList(domains, 4)} also hits the only metadata member, ` +
        'which runs there by default',
    ),
    `To replicate metadata: ${adviseSet('cluster.metadata.count=3')}`,
  ],
  'gateways-spared': ({ domains, variants }) => [
    withVariantsAndSeed(
      { variants, seed: null },
      `the fault on ${formatShortList(domains, 4)} hits no gateway, since by default they run elsewhere`,
    ),
    'To place one there, set cluster.gateways.count or cluster.gateways.racks',
  ],
  'missed-by-rests': ({ variants }) =>
    `The time to balance misses your limit${variants.length > 0 ? ` with ${formatNames(variants)}` : ''} because it ` +
    'includes the rests between events. The moves of each event are within it: to judge those, limit ' +
    'balanceLongestStepMs',
  'disks-as-healthy': ({ disks }) => `simulated as healthy: ${formatDiskStates(disks)}`,
  'disks-repeated': messagesWithNames('listed twice, and counted twice'),
  'zones-from-attribute': ({ file, attribute }) =>
    `zones are the attribute ${withoutControlCharacters(attribute)} in ${withoutControlCharacters(file)}`,
  'copies-from-ownership': ({ copies }) =>
    `the listed ownership adds up to ${codeName(String(copies))}; ` +
    `for another keyspace, pass its replication factor as --code`,
  'ring-replicas-unused': ({ replicas }) =>
    `the ring's ${replicas} replicas are not used; give copies or k+m with --code`,
  'hosts-over-capacity': messagesWithNames('these use more than their capacity'),
  'shares-as-percent': ({ title }) =>
    `column ${withoutControlCharacters(title)} shows no disk over 1 % full; if 0.8 means 80 %, write 80`,
  'dates-as-ms': ({ example }) => `times such as ${example} are read as ms; if they are dates, write 2024-05-13 08:15`,
  'column-unreadable': ({ error }) => `a column is not used: ${withoutControlCharacters(error)}`,
  'free-without-capacity': ({ title }) => `not used without a capacity: ${withoutControlCharacters(title)}`,
  'nodes-renumbered': ({ nodes }) =>
    `the simulation numbers nodes without gaps: ${formatInputNames(nodes.map(({ name, id }) => `${name} is ${id}`))}`,
  'weights-unread': ({ names }) =>
    `each line counts as one request, whatever it has in ${formatInputNames(names, MAX_FIELDS)}`,
  'fewer-nodes-than-replicas': ({ replication, writeQuorum }) =>
    `the imported cluster has fewer nodes than replicas: using ${countWithNoun(replication, 'replica')} ` +
    `and a write quorum of ${writeQuorum}`,
  'outages-in-turns': ({ machines, nodes }) =>
    `${machines} machines of the log are mapped onto ${nodes} nodes, ` +
    'so each node fails more often than one of yours; ' +
    'select machines with `only`, or import your cluster',
  'repair-not-scaled': ({ timeScale, replacedMs }) =>
    `the log is sped up ${timeScale} ×, but repairs are not: a machine is replaced after ` +
    `${formatMs(replacedMs)}, which is ${formatMs(replacedMs * timeScale)} of the log; to speed them up too, ` +
    'set `repairTime` to the time that your cluster takes to rebuild a lost machine',
  'backfill-rate-unused': ({ instead }) =>
    `the backfill rate is ignored: in a sped-up failure log, \`${instead}\` sets how long repairs take`,
  'backfill-beyond-disk': ({ backfillRate, diskBytesPerS }) =>
    `a disk with a bandwidth of ${formatBytes(diskBytesPerS)}/s cannot reach the backfill rate of ` +
    `${formatBytes(backfillRate)}/s; if yours are faster, set cluster.data.disk.bandwidthPerS`,
  'disks-from-backfill': ({ diskBytesPerS, differs }) =>
    `to reach the backfill rate, your disks are assumed to have a bandwidth of ${differs ? 'up to ' : ''}` +
    `${formatBytes(diskBytesPerS)}/s, which also lowers latency${differs ? ' in the faster variants' : ''}; ` +
    'give the real one as cluster.data.disk.bandwidthPerS',
  'replaced-by-setting': ({ setting, by, variants }) =>
    `${setting} is replaced by ${by} under ${formatShortList(variants, 3)}; give only one of the two`,
  'unknown-cost': ({ kind, nearest, kinds }) =>
    `these nodes get no message of the kind ${kind}, so its cost is ignored; ` +
    `the kinds of request are ${kinds.join(', ')}${formatSuggestion(nearest ?? undefined, ';')}`,
  'binary-size': ({ reading, others }) =>
    `${reading}; a plain number, such as 4e12, is bytes` +
    (others.length === 0 ? '' : `. The same holds for ${others.length} more, such as ${others[0]}`),
  'sub-second-duration': ({ durationMs }) =>
    `the run lasts ${durationMs} ms: a plain number is milliseconds; write '${durationMs}s' for seconds`,
  'equal-weights': ({ weights }) =>
    'the disks differ in capacity, but have equal weights by default, so the smaller fill first; to fill them by ' +
    'capacity, as `serve` does, write in cluster.data.overrides ' +
    weights.map(({ weight, nodes }) => `weight: ${weight} for ${formatShortList(nodes)}`).join('; '),
  'no-blocks': () => 'no request reads or writes a block: data nodes have nothing to do',
  'mixed-fill': ({ byClients, inBulk }) =>
    `the store is filled by the clients for ${byClients}, but in bulk for ${inBulk}, ` +
    `so their balancers and rebalancers start differently; use ${adviseSet('fill=clients')}`,
  'fill-as-heat': ({ variant, puts }) =>
    `with ${formatName(variant)}, the rebalancer counts the ${puts} puts that preload the store as traffic, ` +
    `and may move data for them; use ${adviseSet('fill=bulk')}`,
  'added-node-runs': ({ node, firstStandby }) =>
    `${node} runs from the start, so \`add-nodes\` can't add it; ` +
    `set cluster.data.standby, and add ${firstStandby} or later`,
  'fraction-of-count': ({ figure, limit }) =>
    `\`${figure}\` is a count, so a limit of ${limit} allows none. For a share of the requests, ` +
    'limit `availability` or a percentile',
  'objective-unsampled': ({ op, needed, expected }) =>
    `the objective takes at least ${needed} ${op}s after warm-up, and about ${Math.round(expected)} are expected: ` +
    `it can't be judged; run longer, or raise the request rate`,
  'shared-processes': ({ variant }) =>
    `with ${formatName(variant)}, all loads use the same client processes, so max-per-client refuses ` +
    `them together; use ${adviseSet('cluster.clients.byLoad=true')}`,
  'one-seed': () => 'one seed cannot show a significant difference, so no variant can win; use 5 or more',
  'bulk-fill': () => 'The store was filled in bulk, so balancers and caches saw no puts before time 0',
  'after-last-bucket': ({ operations }) =>
    `Operations that ended after the last time bucket, in the totals but not in the series: ${operations}`,
};
