import { formatNumber, formatPercent, formatShortList, shorten } from '../../../../reports/answer/format.ts';
import { type Line, line } from '../../../../reports/answer/lines.ts';
import { SYSTEMS } from '../../../topology/systems.ts';
import type { WhatIf } from '../result.ts';
import { formatPartitionCount } from './phrases.ts';

const UNSEEN_RECOVERY =
  'the data of disks that are out is taken to be rebuilt; ' +
  'if ceph status shows degraded PGs, the other disks end fuller, and a further loss may stop writes';

/** Says what the answer has taken from the listing, beside the changes that were asked about. */
export function describeListedState(result: WhatIf): readonly Line[] {
  if (result.listedState === undefined) return [];
  const { down, leaving, joining, staying, gone, missing, lacking = [], sentShare } = result.listedState;
  const { copies = 0, lostPartitions = 0 } = missing ?? {};
  const about = (names: readonly string[], what: string) =>
    names.length === 0 ? [] : [`${formatShortList(names.map((name) => shorten(name)))} ${be(names.length)} ${what}`];
  const isCeph = result.listing?.system === SYSTEMS.ceph.name;
  const others = staying.map(({ name, state }) => `${name} (${state})`);
  const rebuilt = gone.filter((name) => !down.includes(name));
  const parts = [
    ...about(
      down.filter((name) => !gone.includes(name)),
      'down, and taken not to return',
    ),
    ...about(
      down.filter((name) => gone.includes(name)),
      'out, and not yet rebuilt',
    ),
    ...about(rebuilt, isCeph ? 'out, and taken not to return' : 'dead or decommissioned, and taken not to return'),
    ...about(lacking, 'short of copies, which must be rebuilt'),
    ...about(leaving, 'leaving, and counted as drained'),
    ...about(joining, 'joining, and counted as new'),
    ...about(others, 'taken to stay in service'),
  ];
  if (copies > 0) {
    const state = result.listing?.rule === 'even-counts' ? 'unassigned' : 'missing';
    parts.push(`${formatNumber(copies)} ${copies === 1 ? 'copy is' : 'copies are'} ${state}, and must be rebuilt`);
  }
  const isRecoveryNamed = result.undecided?.some(({ about }) => about === 'recovery') || lacking.length > 0;
  const lost = `${formatPartitionCount(lostPartitions, result)} ${be(lostPartitions)} listed as lost already`;
  return [
    ...(lostPartitions > 0 ? [line('alarm', lost)] : []),
    ...(isCeph && rebuilt.length > 0 && !isRecoveryNamed ? [line('doubt', UNSEEN_RECOVERY)] : []),
    ...(sentShare ? [line('doubt', describeProgress(sentShare))] : []),
    ...(parts.length > 0 ? [line('setup', `in the listing, ${parts.join('; ')}`)] : []),
  ];
}

function describeProgress(sentShare: number): string {
  const sent = `by the counters, the leaving nodes have handed over ${formatPercent(sentShare)} of their data`;
  return `${sent}; if the drain began minutes ago, HDFS has not counted it yet: take the report again`;
}

function be(count: number): string {
  return count === 1 ? 'is' : 'are';
}
