import { nextStartOf } from '../../../input/repeats.ts';
import { phaseKinds } from '../../../traffic/models/phases.ts';
import type { GeneratedSpec } from '../../../traffic/schema.ts';

interface Change {
  readonly atMs: number;
  /** Whether it would make the traffic harder. */
  readonly isRise: boolean;
}

/**
 * The written changes of a load that a long run does not play, because they come at or after `endMs`. A sample of
 * traffic is played again and again, so only what it never reaches counts.
 */
export function changesAfter(endMs: number, load: GeneratedSpec, isSample: boolean): Change[] {
  const ofPhases = load.phases.flatMap((phase): Change[] => {
    if (phase.kind === 'diurnal') {
      const atMs = (phase.peak ?? phase.period / 2) % phase.period;
      return isSample && atMs > endMs ? [{ atMs: endMs, isRise: true }] : [];
    }
    const { factor, redirect } = phaseKinds.build(phase, { rate: load.rate, keyCount: 1, durationMs: endMs });
    const ofRate = factor.flatMap((knot, i) => {
      const before = factor[i - 1] ?? { atMs: knot.atMs, factor: 1 };
      const atMs = knot.atMs > endMs ? Math.max(endMs, before.atMs) : before.atMs;
      return knot.factor === before.factor ? [] : { atMs, isRise: knot.factor > before.factor };
    });
    if (redirect === undefined) return ofRate;
    return [...ofRate, { atMs: redirect.fromMs, isRise: true }, { atMs: redirect.untilMs, isRise: false }];
  });
  const end = { atMs: (load.at ?? 0) + (load.duration ?? Infinity), isRise: false };
  const repeatMs = isSample ? undefined : nextStartOf(load, endMs);
  const ofLoad = repeatMs === undefined ? end : { atMs: repeatMs, isRise: true };
  return [...ofPhases, ofLoad].filter(({ atMs, isRise }) => atMs >= endMs && (isRise || !isSample));
}
