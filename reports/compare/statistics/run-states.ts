import { STABILITY_STATES, type StabilityState } from '../../../sim/record/schema.ts';
import type { Trials } from './trials.ts';

/** A variant's seeds, grouped by the run state after the faults: from best to worst, then the undetermined seeds. */
export type SeedsByStability = ReturnType<typeof groupSeedsByStability>[number];

/** The run states of each variant; empty if no run had a fault. */
export function groupSeedsByStability(trials: Trials) {
  const outcomes = trials.variants.map((variant) => {
    const records = trials.ran(variant);
    const states = [...STABILITY_STATES, null].map((state) => ({
      state,
      seeds: records.filter(({ runState }) => runState === state).map(({ seed }) => seed),
    }));
    const expected = records[0]?.variant.expected?.runState ?? null;
    return { variant, expected, states: states.filter(({ seeds }) => seeds.length > 0) };
  });
  return outcomes.every(({ states }) => states.every(({ state }) => state === null)) ? [] : outcomes;
}

/** Describes a variant's run states: "metastable", or "stable on 3, metastable on 2 of 5 seeds". */
export function describeStabilityBySeed({ states }: SeedsByStability): string {
  const name = (state: StabilityState | null) => state ?? 'undetermined';
  const [first] = states;
  if (first === undefined) return '';
  if (states.length === 1) return name(first.state);
  const all = states.reduce((sum, { seeds }) => sum + seeds.length, 0);
  return `${states.map(({ state, seeds }) => `${name(state)} on ${seeds.length}`).join(', ')} of ${all} seeds`;
}
