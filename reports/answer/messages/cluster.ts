import type { ClusterFacts } from '../../../sim/notices/cluster.ts';
import {
  countWithNoun,
  formatBytes,
  formatDays,
  formatList,
  formatMs,
  formatPercent,
  formatShortList,
  shorten,
} from '../format.ts';
import { DURABILITY_MESSAGES } from './durability.ts';
import type { Messages } from './messages.ts';

export const CLUSTER_STUDY_MESSAGES: Messages<ClusterFacts> = {
  ...DURABILITY_MESSAGES,
  'mapped-otherwise': ({ count }) =>
    `\`ceph pg dump\` and the maps disagree on the disks of ${countWithNoun(count, 'PG')}; take all dumps at one time`,
  peering: ({ count }) =>
    `Ceph was still finding the data of ${countWithNoun(count, 'PG')} (peering); take the dumps again`,
  recovering: ({ count }) =>
    `Disks of ${countWithNoun(count, 'PG')} in recovery lack objects but are treated as complete, ` +
    'so more data will move than predicted, and a loss may be worse',
  'no-states': ({ count }) =>
    `With ${countWithNoun(count, 'OSD')} down, PGs may be in recovery or lost; add \`ceph pg dump\` to check`,
  straws: ({ count }) =>
    `${countWithNoun(count, 'straw bucket')} may use an older straw calculation; add \`ceph pg dump\` to check`,
  down: ({ count }) =>
    `${countWithNoun(count, 'OSD')} ${count === 1 ? 'is' : 'are'} down but in. ` +
    'Ceph frees no old shard of a PG that lacks ' +
    'a disk, so a plan leaves such PGs alone; --lose includes their repair',
  blocked: ({ count }) =>
    `${countWithNoun(count, 'PG')} may stay in backfill_toofull, because no other move makes room first`,
  'old-copies': ({ disks, percent }) =>
    `Beyond their shards, ${formatShortList(disks, 4)} hold up to ${formatPercent(percent / 100)} of their size. If ` +
    'that is old copies, that space is freed once all PGs are clean',
  'full-before-moved': ({ days, ms }) =>
    `The moves may take ${formatMs(ms)}, but until they are done a disk reaches the limit in ${formatDays(days)}`,
  'sooner-unless-rebuilt': ({ days }) =>
    `If the rebuild of out or purged disks has just begun, a disk reaches the limit in ${formatDays(days)}. ` +
    'Ask again when ceph status shows no degraded PGs',
  resizing: ({ pool }) =>
    `The pool ${pool} is on its way to a lower pg_num or pgp_num; those moves are left out, and will drop its ` +
    'upmap entries',
  'local-code': ({ pool }) =>
    `The code of the pool ${pool} is treated as Reed–Solomon; its rebuilds and losses may differ`,
  'sizes-disagree': ({ poolBytes, diskBytes }) =>
    `The pools account for ${formatBytes(poolBytes)}, but the disks use ${formatBytes(diskBytes)}; if compression ` +
    'or padding is the cause, the predicted disk usage may be off',
  unsized: ({ count }) =>
    `\`ceph pg dump\` gives no size for ${countWithNoun(count, 'PG')}; each gets its share of its pool`,
  crowded: ({ count }) => `Too many shards end on one host in ${countWithNoun(count, 'partition')}`,
  'crowded-domain': ({ count }) =>
    `Shards crowd one rack or zone in ${countWithNoun(count, 'partition')}, which your store may refuse`,
  unmatched: ({ count }) =>
    `Keeping shards apart gives ${countWithNoun(count, 'disk')} a usage that differs from the listing; check --code`,
  awareness: ({ isOn, code }) =>
    isOn
      ? 'Allocation awareness is assumed to be on for your zones. If it is off, take the output of ' +
        '_cat/nodeattrs out of the folder'
      : `A zone has more shards than allocation awareness allows with --code ${code}, ` +
        'so awareness is assumed to be off',
  'start-unsettled': ({ system, code, bytes }) =>
    `By ${system}’s rule with --code ${code}, ${formatBytes(bytes)} would move even without a change. The answer ` +
    'includes that; if your cluster is at rest, its number of copies, zones or settings differ',
  'start-overfull': ({ disk, percent }) =>
    `By its listed partitions, ${shorten(disk)} would be ${percent.toFixed(0)} % full already. Either --stored, ` +
    'the total of all disks, is too high, or the disk is larger than its weight or capacity says',
  'balance-by-hand': ({ system }) =>
    system === 'HDFS'
      ? 'To get there, run hdfs balancer. It stops within -threshold points of the mean fill, by default 10, ' +
        'and has its own bandwidth'
      : `${system} does not balance by fill: to get there, ` +
        `${system === 'Cassandra' ? 'move tokens' : 'change weights or move shards'} by hand`,
  'racks-ignored': () =>
    'The listed ownership does not keep copies in different racks, so the keyspace is assumed to use SimpleStrategy',
  'needs-cleanup': () => 'The old nodes keep what they have handed over until you run nodetool cleanup on them',
  'fills-others': ({ system, days }) =>
    `${system} then puts new data on other nodes. All that may take it are at the limit in ${formatDays(days)}`,
  paused: ({ flags }) => `Backfills wait until you unset ${formatList(flags)}`,
  'not-hdd': ({ disk }) => `${disk} is not a hard disk, but hard-disk rates are assumed; set --backfill-rate`,
  'second-wave': ({ bytes, shards }) =>
    'Removing the drained disks later moves a second wave ' +
    `of ${formatBytes(bytes)} in ${countWithNoun(shards, 'shard')}. ` +
    '--remove does both in one',
  'placement-differs': ({ system, seeds }) =>
    `This is ${seeds > 1 ? `the worst of ${seeds} seeds` : 'one seed'} of evenkeel’s own placement. ` +
    (system === 'Ceph'
      ? 'Ceph picks other disks, and may not keep racks apart: give what-if a folder of dumps'
      : 'Your store will pick other disks'),
  mclock: () =>
    'This release uses mClock by default, which sets its own pace; give a --backfill-rate that you measured',
  splitting: ({ pool }) =>
    `Ceph splits the pool ${pool} in steps, which can move some data twice and take longer; a plan leaves its new ` +
    'PGs alone',
  autoscaled: ({ pool }) => `The autoscaler is on for the pool ${pool}, and may set another pg_num`,
  backfilling: ({ count }) =>
    `${countWithNoun(count, 'PG')} may be partly copied; that part counts again in the data to move`,
  'guessed-size': ({ count }) =>
    `\`ceph osd df\` has no size for ${countWithNoun(count, 'OSD')}, so it is guessed from the CRUSH weight`,
  unordered: ({ count }) =>
    `CRUSH makes shards trade places in ${countWithNoun(count, 'PG')}; ` +
    'the rule can be violated until all those moves finish',
  'no-fsid': () => 'The dump has no fsid, so the scripts cannot tell this cluster from another like it',
  'scripts-aside': ({ folder }) => `The scripts of the earlier answer are now in ${folder}`,
};
