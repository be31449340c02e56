import { roundTime, roundValue } from '../round.ts';
import type { FaultRecord, Hotspot } from '../schema.ts';
import type { HotEpisode } from './hot-subject.ts';

/** Something that happened to a node: "data-3 went down". */
export interface NodeChange {
  readonly node: string;
  readonly atMs: number;
  readonly text: string;
}

/** Other events of the run, which may have ended an episode. */
export interface RunContext {
  readonly faults: readonly FaultRecord[];
  readonly changes: readonly NodeChange[];
  /** A cause is at most this long before the end, or a quarter of it after the end. */
  readonly withinMs: number;
}

/** Converts an episode to the record's form. */
export function toHotspot(episode: HotEpisode, context: RunContext): Hotspot {
  const { subject, id, startMs, endMs, keys } = episode;
  return {
    subject,
    id,
    startMs: roundTime(startMs),
    endMs: endMs === null ? null : roundTime(endMs),
    peakFactor: roundValue(episode.peakFactor),
    meanFactor: roundValue(episode.meanFactor),
    keys,
    ended: endReason(episode, context),
  };
}

/**
 * What ended an episode, by the strongest evidence: the node itself stopped; its leading key cooled; a
 * fault ended or another node changed at that time; the whole load fell; else the load evened out.
 */
export function endReason(episode: HotEpisode, context: RunContext): string {
  const { endMs } = episode;
  if (endMs === null) return 'still hot at the end';
  const near = (atMs: number) => atMs > endMs - context.withinMs && atMs <= endMs + context.withinMs / 4;
  const own = context.changes.find((change) => change.node === episode.id && near(change.atMs));
  if (own !== undefined) return own.text;
  if (episode.cooledKey !== null) return `key ${episode.cooledKey} cooled`;
  const fault = context.faults.find((each) => each.endMs !== null && near(each.endMs));
  if (fault !== undefined) return `fault ended: ${fault.line}`;
  const other = context.changes.find((change) => near(change.atMs));
  if (other !== undefined) return other.text;
  return episode.totalFell ? 'the total load fell' : 'the load evened out';
}
