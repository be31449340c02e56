import { channel } from 'node:diagnostics_channel';

/** Progress of reading a trace, from 0 to 1; undefined when that has ended. */
export type ReadShare = number | undefined;

/**
 * A diagnostics channel that carries the progress of reading to progress bars, so that no callback must pass through
 * the layers between.
 */
export const readProgress = channel('evenkeel:trace-reading');
