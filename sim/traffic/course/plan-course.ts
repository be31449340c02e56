import {
  hashedSeedOf,
  limitOf,
  namedLoads,
  openRecordedLoad,
  planOf,
  type Recordings,
  type TrafficContext,
} from '../plan-traffic.ts';
import type { LoadSpec, TrafficSpec } from '../schema.ts';
import { GeneratedCourse } from './generated-course.ts';
import type { LoadCourse } from './load-course.ts';
import { RecordedCourse } from './recorded-course.ts';
import { type CoursedLoad, MAX_SAMPLE_MS, playedWhole, TrafficCourse } from './traffic-course.ts';

interface CourseContext extends TrafficContext {
  readonly durationMs: number;
  /** Whether the traffic is a sample that fits into one window. */
  readonly isPlayedWhole?: boolean;
}

/**
 * Prepares the traffic of a long run.
 *
 * @throws TrafficError if a file can't be read.
 */
export async function planCourse(
  traffic: TrafficSpec,
  recordings: Recordings,
  context: CourseContext,
): Promise<TrafficCourse> {
  const opened = await Promise.all(
    namedLoads(traffic, context).map(async (load) => ({ ...load, ...(await open(load.spec, recordings, context)) })),
  );
  const endMs = Math.max(...opened.map((load) => load.endMs));
  const coursed = opened.map((load) => ({ ...load, inParts: load.courseUntil(endMs) }));
  const isSteady = coursed.every(({ inParts }) => inParts.sliceEndMs(0) === Infinity);
  const loads = coursed.map(async ({ name, spec, shape, inParts }): Promise<CoursedLoad> => {
    const whole = context.isPlayedWhole && { plan: await planOf(spec, recordings, context), startMs: spec.at };
    const course = whole ? playedWhole(whole, inParts, endMs, isSteady) : inParts;
    const users = 'arrivals' in spec && spec.arrivals.kind === 'closed-loop' ? spec.arrivals.users : 0;
    return { name, course, users, sentShare: 1, plan: ({ plan, startMs }) => shape(plan, startMs, true) };
  });
  return new TrafficCourse(await Promise.all(loads), endMs, context.durationMs <= MAX_SAMPLE_MS);
}

/** A log repeats when all loads have ended, so its course can be built only once they are all open. */
async function open(
  spec: LoadSpec,
  recordings: Recordings,
  context: CourseContext,
): Promise<{ endMs: number; courseUntil(trafficEndMs: number): LoadCourse }> {
  const { at = 0 } = spec;
  if ('phases' in spec) {
    const course = new GeneratedCourse(spec, context.durationMs, hashedSeedOf(context));
    return { endMs: at + limitOf(spec, context), courseUntil: () => course };
  }
  const { plan, recording } = await openRecordedLoad(spec, recordings, { ...context, warmsCaches: false });
  return {
    endMs: at + plan.durationMs,
    courseUntil: (endMs) => new RecordedCourse(recording(context.warmsCaches ?? false), plan, at, endMs),
  };
}
