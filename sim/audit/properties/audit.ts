import type { ScenarioInput } from '../../experiment/schema/scenario-schema.ts';
import type { FuzzTrial } from '../../fuzz/fuzz-trial.ts';
import type { TrialFailure, TrialVerdict } from '../../fuzz/judge.ts';
import { RandomChoices } from '../../simulator/kernel/random-choices.ts';
import type { AuditedRun, Property } from './property.ts';

/** Plays one variant of a scenario with the trial's seed. */
export type VariantPlayer = (input: ScenarioInput, variant: string) => Promise<AuditedRun>;

/**
 * Checks a drawn scenario against the properties. Each violation comes with the scenario that reproduces it, including
 * its follow-up run.
 */
export async function audit(
  { seed, input }: FuzzTrial,
  properties: readonly Property[],
  play: VariantPlayer,
): Promise<TrialVerdict> {
  const run = await play(input, 'drawn');
  const failures: TrialFailure[] = [];
  const checks: Record<string, TrialVerdict['checks'][string]> = {};
  for (const { name, share = 1, judge } of properties) {
    const random = new RandomChoices(seed, name);
    let shown = input;
    const followUp = (set: Readonly<Record<string, unknown>>) => {
      shown = { ...input, variants: { drawn: {}, 'follow-up': { set } } };
      return play(shown, 'follow-up');
    };
    const found = random.flipCoin(share) ? await judge({ ...run, input, random, followUp }) : undefined;
    const detail = found?.filter(Boolean).slice(0, 3).join('; ');
    checks[name] = detail === undefined ? 'not-judged' : detail === '' ? 'held' : 'violated';
    if (detail) failures.push({ check: name, kind: 'correctness', detail, input: shown });
  }
  const faults: Record<string, number> = {};
  for (const { kind } of run.scenario.faults) faults[kind] = (faults[kind] ?? 0) + 1;
  const { operations, fingerprint } = run.record;
  return { failures, checks, faults, fingerprint, requests: operations[0]?.requests ?? 0 };
}
