import type { CapacityFacts } from '../../../sim/notices/capacity.ts';
import { advise } from '../advice.ts';
import { formatNumber } from '../format.ts';
import { line, markCommand } from '../lines.ts';
import type { Messages } from './messages.ts';

export const CAPACITY_MESSAGES: Messages<CapacityFacts> = {
  'capacity-check-violated': ({ check, command }) => [
    `No answer: a run violated the check ${check}`,
    line('where', `to see it: ${markCommand(command)}`),
  ],
  'capacity-faults-left-out': () => `The scenario's faults were left out; ${advise('--with-faults')} plays them`,
  'capacity-peak-queues': ({ peakRate }) =>
    `The peak of ${formatNumber(peakRate)} requests/s lasts only a second and can queue, ` +
    'so the cluster need not sustain it',
  'capacity-lengthened': ({ fromMs, toMs }) =>
    `Each run lasts ${toMs / 1_000} s instead of ${fromMs / 1_000} s, so that a slowly growing queue shows`,
  'capacity-failover-skipped': ({ lost, skippedMs }) =>
    `${lost} is down from the start, and the first ${skippedMs / 1_000} s, in which the cluster fails over, ` +
    'are not measured',
  'capacity-three-metadata': () =>
    'Metadata runs on three nodes instead of one, since a single one might be among the lost servers',
  'capacity-unlike-variants': ({ part, first }) =>
    `The variants have different ${part}; the saturation is that of ${first}`,
};
