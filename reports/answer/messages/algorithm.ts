import type { AlgorithmFacts } from '../../../sim/notices/algorithm.ts';
import { countWithNoun, formatBytes } from '../format.ts';
import type { Messages } from './messages.ts';

export const ALGORITHM_MESSAGES: Messages<AlgorithmFacts> = {
  'failed-runs': ({ name, runs, failure }) => `${name} fails in ${countWithNoun(runs, 'run')}: ${failure}`,
  'cost-of-program': ({ name }) =>
    `The cost of ${name} is not judged, since the pipe to a program takes most of the time`,
  'memory-grows': ({ name, smallBytes, largeBytes }) => [
    `${name} seems to leak: it holds ${formatBytes(smallBytes)} with few backends, and only ${formatBytes(largeBytes)} with many`,
    'The run with few is longer and replaces them far more often, so look for state of backends that have left',
  ],
};
