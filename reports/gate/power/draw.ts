import { mapValues } from '../../../sim/base/collections.ts';
import { countPairedFigures, type GateCase } from '../judge/judge.ts';
import { SEED_FACTOR } from '../judge/second-look.ts';
import type { Measurement } from '../measurement.ts';
import type { Policies } from '../policy.ts';

/**
 * One scenario, measured on the same seeds by several builds that differ only in harmless changes. With a paired
 * policy, those are the seeds of a second look.
 */
export interface Builds {
  readonly builds: readonly Measurement[];
  readonly policies: Policies;
}

/** Returns a uniform random number in [0, 1). */
export type UniformSource = () => number;

/**
 * Draws an A/A gate run: for each seed, two different builds are picked as baseline and head. Builds with equal
 * fingerprints count once, because they would understate the noise.
 *
 * @param share - The share of the scenario's seeds to use.
 */
export function drawHarmlessCase({ builds, policies }: Builds, share: number, random: UniformSource): GateCase {
  const at = drawSeeds({ builds, policies }, share, random);
  const sides = at.map((position) => {
    const different = distinctBuilds(builds, position);
    const base = randomIndex(different.length, random);
    // The head is a different build than the base, unless there is only one.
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
  random: UniformSource,
): GateCase {
  const at = drawSeeds({ builds, policies }, share, random);
  const bases = at.map(() => randomIndex(builds.length, random));
  return { baseline: assembleMeasurement(builds, at, bases), head: assembleMeasurement([changed], at), policies };
}

/** The case of a scenario that is unaffected by the change: its head equals its baseline. */
export function unchangedCase({ builds: [first], policies }: Builds): GateCase {
  if (first === undefined) throw new RangeError('builds: found none, must be one or more');
  return { baseline: first, head: first, policies };
}

/** Makes every figure with a `paired` policy worse by the same share on each seed. */
export function worsenFigures({ baseline, head, policies }: GateCase, share: number): GateCase {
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

/** Cuts a case down to the seeds of the first look. */
export function firstLookOf({ baseline, head, policies }: GateCase): GateCase {
  const at = head.seeds.slice(0, head.seeds.length / seedFactorOf(policies)).map((_, position) => position);
  return { baseline: baseline && assembleMeasurement([baseline], at), head: assembleMeasurement([head], at), policies };
}

/** How many times its own seeds a scenario needs for both looks. */
export function seedFactorOf(policies: Policies): number {
  return countPairedFigures(policies) > 0 ? SEED_FACTOR : 1;
}

/** Draws the indexes of this share of the scenario's seeds (rounded up), followed by those of a second look. */
function drawSeeds({ builds: [first], policies }: Builds, share: number, random: UniformSource): readonly number[] {
  const left = (first?.seeds ?? []).map((_, position) => position);
  const factor = seedFactorOf(policies);
  const length = factor * Math.ceil((left.length / factor) * share);
  return Array.from({ length }).flatMap(() => left.splice(randomIndex(left.length, random), 1));
}

/** Indexes of the builds with distinct fingerprints on a seed. */
function distinctBuilds(builds: readonly Measurement[], position: number): readonly number[] {
  const keys = builds.map(({ variants }) => String(Object.values(variants).map((each) => each.fingerprints[position])));
  return [...new Set(keys)].map((key) => keys.indexOf(key));
}

function randomIndex(limit: number, random: UniformSource): number {
  return Math.floor(random() * limit);
}

/** Combines several builds into one measurement: the seed at index `at[i]` takes its values from build `chosen[i]`. */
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
