import { counted, formatBytes, formatMs } from '../../../reports/compare/format.ts';
import { GET_BYTES } from './latency.ts';
import type { Question } from './question.ts';
import type { Warning, WhatIf } from './result.ts';

const LISTING_METHOD =
  'A listing does not say where each partition lies. So partitions of one size are placed by weighted-rendezvous ' +
  'and fitted to the listed fills, and evenkeel’s own metadata service moves them. Your store will choose other ' +
  'disks. For Ceph, a folder of dumps gives the exact answer.';

export function warningText(warning: Warning): string {
  switch (warning.kind) {
    case 'backfilling':
      return `the answer leaves out the backfill of ${counted(warning.count, 'PG')} that is already under way`;
    case 'mapped-otherwise':
      return `\`ceph pg dump\` has ${counted(warning.count, 'PG')} elsewhere than the maps; take all dumps at one time`;
    case 'unsized':
      return `\`ceph pg dump\` gives no size for ${counted(warning.count, 'PG')}; each gets its share of its pool`;
    case 'down':
      return `nothing moves to ${counted(warning.count, 'OSD')} marked down but in; --lose marks an OSD out`;
    case 'unordered':
      return (
        `CRUSH makes shards trade places in ${counted(warning.count, 'PG')}; such ` +
        'moves keep the rule only together'
      );
    case 'resizing':
      return `the pool ${warning.pool} is not at its target pg_num or pgp_num; the moves to get there are left out`;
    case 'local-code':
      return `the code of the pool ${warning.pool} counts as Reed–Solomon; its rebuilds and losses may differ`;
    case 'sizes-disagree':
      return (
        `the pools account for ${formatBytes(warning.poolBytes)}, but the disks use ` +
        `${formatBytes(warning.diskBytes)}; ` +
        'if compression or padding is the cause, the bytes to move are off by as much'
      );
    case 'listing':
      return warning.text;
    case 'no-capacities':
      return 'the file lacks capacities, so they are guessed from the weights, and so are the fills';
    case 'crowded':
      return `too many shards end on one host in ${counted(warning.count, 'partition')}`;
    case 'unmatched':
      return `keeping shards apart gives ${counted(warning.count, 'disk')} another fill than listed; check --code`;
    case 'not-hdd':
      return `${warning.disk} is no hard disk, but has the rates of one; set --backfill-rate`;
  }
}

export function methodOf(result: WhatIf, question: Question): readonly string[] {
  const moves = result.placement === 'ceph' ? cephMethod(result, question) : [LISTING_METHOD];
  if (result.latency === undefined) return moves;
  const { pool, windowMs } = result.latency;
  const traffic = question.trace === undefined ? `evenly spread gets of ${formatBytes(GET_BYTES)}` : 'the trace';
  return [
    ...moves,
    `Latency is measured in two windows of ${formatMs(windowMs)}. They play ${traffic} against ` +
      `evenkeel’s store on its default hard disks, with the layout of one pool (${pool}). Backfills run as ` +
      'in the fast case, and do not yield to clients.',
  ];
}

function cephMethod({ hasRealSizes }: WhatIf, { add }: Question): readonly string[] {
  return [
    'Each PG is mapped as Ceph maps it, before and after the change. A shard is one copy of a PG, or one of its ' +
      'erasure-coded parts. The data to move counts what is written.',
    hasRealSizes
      ? 'The sizes of PGs are those of ceph pg dump.'
      : 'A PG holds its share of its pool, unless the output of ceph pg dump pgs -f json gives its size.',
    'Fills and times are as if no backfill stopped and clients wrote nothing. Ceph stops backfill into a disk at the ' +
      'backfill-full ratio. The times follow from assumed rates, and were not checked against a real backfill.',
    ...(add
      ? ['New hosts and OSDs get the lowest free ids. With other ids about as much moves, but to other disks.']
      : []),
  ];
}
