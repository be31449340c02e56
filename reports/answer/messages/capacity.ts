import type { CapacityFacts } from '../../../sim/notices/capacity.ts';
import { advise, adviseSet } from '../advice.ts';
import { formatNumber, formatPercent } from '../format.ts';
import { line, markCommand } from '../lines.ts';
import type { Messages } from './messages.ts';

export const CAPACITY_MESSAGES: Messages<CapacityFacts> = {
  'capacity-check-violated': ({ check, command }) => [
    `No answer: a run violated the check ${check}`,
    line('where', `to see it: ${markCommand(command)}`),
  ],
  'capacity-short-run': ({ measuredMs, overlooked }) =>
    `Runs of ${measuredMs / 1_000} s are too short to show a slowly growing queue, ` +
    `so a lasting load may have to be ${formatPercent(Math.min(1, overlooked))} lower; set a longer \`duration\``,
  'capacity-fit-unchecked': () => 'The search does not check that your data fits on fewer disks; `what-if` does',
  'capacity-faults-left-out': () => `The scenario's faults were left out; ${advise('--with-faults')} plays them`,
  'capacity-moves-only-objects': () =>
    `Only the traffic's objects are moved; ${adviseSet('cluster.stored=imported')} moves your bytes`,
  'capacity-peak-queues': ({ peakRate }) =>
    `The peak of ${formatNumber(peakRate)} requests/s lasts only a second and can queue, ` +
    'so the cluster need not sustain it',
  'capacity-faster-log': () =>
    'A higher rate plays a longer part of the log faster, which evens out its short bursts. ' +
    'The mean is that of the part played, by default the busiest',
  'capacity-lengthened': ({ fromMs, toMs }) =>
    `Each run lasts ${toMs / 1_000} s instead of ${fromMs / 1_000} s, so that a slowly growing queue shows`,
  'capacity-failover-skipped': ({ lost, skippedMs }) =>
    `${lost} is down from the start, and the first ${skippedMs / 1_000} s, in which the cluster fails over, ` +
    'are not measured',
  'capacity-three-metadata': () =>
    'Metadata runs on three nodes instead of one, since a single one might be among the lost servers',
  'capacity-mean-rate': ({ factor }) =>
    `The mean rate of this traffic is ${factor.toFixed(2)} × the rate in its scenario file`,
  'capacity-unlike-variants': ({ part, first }) =>
    `The variants have different ${part}; the saturation is that of ${first}`,
  'capacity-growth-of-requests': () => 'Growth applies to requests only; disk usage is not forecast',
};
