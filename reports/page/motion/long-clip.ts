import { SECOND_MS } from '../../../sim/base/units.ts';
import { isSlowdown, type LongRunRecord, type PartialRecord } from '../../../sim/record/schema.ts';
import { shorten } from '../../answer/format.ts';
import { roundSeries } from '../../charts/data/bins.ts';
import { courseBetween } from '../../charts/data/course.ts';
import { measuredLatencies } from '../../charts/data/latency-series.ts';
import { type AnimationClip, truncateMoves } from './clip.ts';

/** The clip's duration as a multiple of the run's. The extra time lets the reader see the final state. */
const OVERRUN = 1.04;

/** Builds the clip that spans a whole long run. The record's ordinary time series cover only a short window of it. */
export function buildLongRunClip(
  record: PartialRecord,
  run: LongRunRecord,
  frames: number,
  maxMoves: number,
  shown: string,
) {
  const durationMs = OVERRUN * Math.max(SECOND_MS, run.endMs, run.load ? (run.servedMs ?? 0) : 0);
  const axis = { durationMs, frames, frameMs: durationMs / frames };
  const op = shown === 'put' ? shown : 'get';
  const isAfterEnd = run.windowAtMs > durationMs;
  const windowMs = isAfterEnd ? durationMs / OVERRUN : run.windowAtMs;
  const label = `worst window${isAfterEnd ? ', after the end' : ''}`;
  const course = courseBetween(
    run.course,
    Array.from({ length: frames + 1 }, (_, frame) => frame * axis.frameMs),
  );
  const clip: AnimationClip = {
    ...axis,
    clock: 'run',
    clients: {
      op,
      p99Ms: [],
      // A window after the clip's end had the load of another hour.
      windows: measuredLatencies(record, run, `${op}P99Ms`).filter(({ atMs }) => atMs <= durationMs),
      failed: [],
      objectiveMs: record.scenario.slo.find(({ figure }) => figure === `${op}P99Ms`)?.max ?? null,
    },
    faults: run.events.map(({ atMs, what, fault }) => {
      const slow = isSlowdown(fault?.kind) ? fault : undefined;
      return {
        startMs: atMs,
        endMs: slow ? (slow.endMs ?? durationMs) : atMs,
        kind: slow ? 'slow disk' : '',
        label: shorten(what, 44),
        line: shorten(what, 160),
        nodes: slow?.targets ?? [],
      };
    }),
    phases: run.load ? [{ startMs: windowMs, endMs: windowMs, label }] : [],
    ...truncateMoves(run.moves ?? { entries: [], omitted: 0 }, maxMoves, durationMs),
    movedBytesPerS: roundSeries(course.map(({ movedBytes }) => (SECOND_MS * movedBytes) / axis.frameMs)),
    degraded: course.map(({ degraded }) => degraded),
    unavailable: course.map(({ unavailable }) => unavailable),
    lost: course.map(({ lost }) => lost),
  };
  return { clip, leftBytes: course.map(({ leftBytes }) => leftBytes) };
}
