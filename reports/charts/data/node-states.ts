import { NODE_STATES, type NodeRecord, type OwnershipSeries } from '../../../sim/record/schema.ts';
import { type Bins, reduceBins, runsOfEqualValues } from './bins.ts';

/** A time in which a node was not up. */
export interface StateSpan {
  readonly fromMs: number;
  readonly toMs: number;
  readonly state: string;
}

/** Spans of bins in which a node was not up. A bin shows the least healthy state of its buckets. */
export function nodeStateSpans(nodes: readonly { readonly series: Pick<NodeRecord['series'], 'state'> }[], bins: Bins) {
  const severity = ['up', 'draining', 'paused', 'absent', 'left', 'down'];
  const worst = (states: readonly number[]) =>
    severity.findLast((state) => states.some((index) => NODE_STATES[index] === state)) ?? 'up';
  return nodes.flatMap(({ series }, row) =>
    runsOfEqualValues(reduceBins(series.state, bins, worst))
      .filter(({ value }) => value !== 'up')
      .map(({ value, from, to }) => ({ row, from, to, state: value })),
  );
}

/**
 * The times in which a node was not up, from samples of its state. A change between two samples is put at the last
 * event between them, so that a node does not seem to go down after the fault that took it down.
 */
export function sampledStateSpans(
  states: readonly number[],
  { atMs }: Pick<OwnershipSeries, 'atMs'>,
  eventsMs: readonly number[],
  endMs: number,
): StateSpan[] {
  const changeMs = (sample: number) => {
    const beforeMs = atMs[sample - 1];
    const nowMs = atMs[sample];
    if (beforeMs === undefined) return 0;
    if (nowMs === undefined) return endMs;
    return eventsMs.findLast((ms) => ms >= beforeMs && ms <= nowMs) ?? nowMs;
  };
  return runsOfEqualValues(states)
    .map(({ value, from, to }) => ({ fromMs: changeMs(from), toMs: changeMs(to), state: NODE_STATES[value] ?? 'up' }))
    .filter(({ state, fromMs, toMs }) => state !== 'up' && toMs > fromMs);
}

/** The times in which all of these nodes were in the same state. */
export function sharedStateSpans([first = [], ...others]: readonly (readonly StateSpan[])[]): readonly StateSpan[] {
  return others.reduce(
    (shared, spans) =>
      shared.flatMap((one) =>
        spans
          .filter(({ state, fromMs, toMs }) => state === one.state && fromMs < one.toMs && toMs > one.fromMs)
          .map(({ fromMs, toMs }) => ({
            ...one,
            fromMs: Math.max(fromMs, one.fromMs),
            toMs: Math.min(toMs, one.toMs),
          })),
      ),
    first,
  );
}
