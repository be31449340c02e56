import { mapValues } from '../../../sim/collections.ts';
import type { Case } from '../judge/judge.ts';
import type { Measurement } from '../measurement.ts';
import type { Policies } from '../policy.ts';

/** One scenario, measured on the same seeds by several builds that differ only in harmless changes. */
export interface Builds {
  readonly builds: readonly Measurement[];
  readonly policies: Policies;
}

/** Uniform on [0, 1). */
export type Random = () => number;

/**
 * Draws an A/A gate run: on each seed, two different builds take the two sides. Builds with equal fingerprints count
 * once, because they would understate the noise.
 *
 * @param share - The share of the scenario's seeds to use.
 */
export function drawHarmlessCase({ builds, policies }: Builds, share: number, random: Random): Case {
  const at = drawSeeds(builds, share, random);
  const sides = at.map((position) => {
    const different = distinctBuilds(builds, position);
    const base = randomIndex(different.length, random);
    // Any but the one that is the base, where there is another.
    const head = (base + 1 + randomIndex(different.length - 1, random)) % different.length;
    return { base: different[base] ?? 0, head: different[head] ?? 0 };
  });
  const bases = sides.map(({ base }) => base);
  const heads = sides.map(({ head }) => head);
  return { baseline: assembleMeasurement(builds, at, bases), head: assembleMeasurement(builds, at, heads), policies };
}

/** Draws a gate run whose head has a real regression. */
export function drawRegressedCase(
  changed: Measurement,
  { builds, policies }: Builds,
  share: number,
  random: Random,
): Case {
  const at = drawSeeds(builds, share, random);
  const bases = at.map(() => randomIndex(builds.length, random));
  return { baseline: assembleMeasurement(builds, at, bases), head: assembleMeasurement([changed], at), policies };
}

/** A scenario that the change leaves alone. */
export function unchangedCase({ builds: [first], policies }: Builds): Case {
  if (first === undefined) throw new RangeError('builds: found none, must be one or more');
  return { baseline: first, head: first, policies };
}

/** A scenario in which every figure that is judged by its seeds is worse by the same share on each of them. */
export function worsenFigures({ baseline, head, policies }: Case, share: number): Case {
  const variants = mapValues(head.variants, (variant) => ({
    ...variant,
    figures: mapValues(variant.figures, (measured, figure) => {
      const policy = policies[figure];
      if (policy?.kind !== 'paired') return measured;
      const factor = (policy.better ?? measured.better) === 'higher' ? 1 - share : 1 + share;
      return { ...measured, values: measured.values.map((value) => value && value * factor) };
    }),
  }));
  return { baseline, head: { ...head, variants }, policies };
}

/** Positions of distinct seeds, ascending: this share of all, rounded up. */
function drawSeeds([first]: readonly Measurement[], share: number, random: Random): readonly number[] {
  const at = (first?.seeds ?? []).map((_, position) => position);
  const count = Math.ceil(at.length * share);
  while (at.length > count) at.splice(randomIndex(at.length, random), 1);
  return at;
}

/** Indexes of the builds with distinct fingerprints on a seed. */
function distinctBuilds(builds: readonly Measurement[], position: number): readonly number[] {
  const keys = builds.map(({ variants }) => String(Object.values(variants).map((each) => each.fingerprints[position])));
  return [...new Set(keys)].map((key) => keys.indexOf(key));
}

function randomIndex(limit: number, random: Random): number {
  return Math.floor(random() * limit);
}

/** One measurement of several: the seeds at these positions, each as the chosen build gave it. */
function assembleMeasurement(
  builds: readonly Measurement[],
  at: readonly number[],
  chosen: number[] = [],
): Measurement {
  const [first] = builds;
  if (first === undefined) throw new RangeError('builds: found none, must be one or more');
  const gather = <T>(listOf: (build: Measurement) => readonly T[] | undefined): T[] =>
    at.flatMap((position, i) => listOf(builds[chosen[i] ?? 0] ?? first)?.slice(position, position + 1) ?? []);
  const variants = mapValues(first.variants, ({ digest, figures, checks }, name) => ({
    digest,
    fingerprints: gather((build) => build.variants[name]?.fingerprints),
    figures: mapValues(figures, (measured, figure) => ({
      ...measured,
      values: gather((build) => build.variants[name]?.figures[figure]?.values),
      cutShort: gather(({ seeds, variants }) =>
        seeds.map((seed) => (variants[name]?.figures[figure]?.cutShort?.includes(seed) ? [seed] : [])),
      ).flat(),
    })),
    checks: mapValues(checks, (_, id) => gather((build) => build.variants[name]?.checks[id])),
  }));
  return { scenario: first.scenario, seeds: gather(({ seeds }) => seeds), variants };
}
