import { answerComparison } from '../../reports/compare/answer.ts';
import type { RunTrials } from '../experiment/runner/trial-runner.ts';
import { resolveVariant } from '../experiment/scenario/load.ts';
import { runTrial } from '../experiment/trial.ts';
import { comparisonSchema, RECORD_VERSION, type RunRecord, type SweepAxis } from '../record/schema.ts';

/** Runs trials one after the other in this thread, and leaves no files. */
export const runTrialsInProcess: RunTrials = async ({ root, loaded, variants, seeds }) => {
  const records: RunRecord[] = [];
  for (const name of variants)
    for (const seed of seeds)
      records.push(await runTrial({ root, variant: resolveVariant(loaded, name), seed, command: '' }));
  return records;
};

/** The comparison that `compare` would store with these records. */
export function comparisonOf(records: readonly RunRecord[], baseline: string, sweep?: SweepAxis) {
  return comparisonSchema.parse({
    version: RECORD_VERSION,
    scenario: records[0]?.scenario.name,
    digest: '',
    command: '',
    baseline,
    sweep,
    environment: { evenkeel: '', node: '', revision: null },
    variants: [...new Set(records.map(({ variant }) => variant.name))],
    seeds: [...new Set(records.map(({ seed }) => seed))],
    trials: records.map(({ variant, seed, fingerprint }) => ({
      variant: variant.name,
      seed,
      fingerprint,
      file: 'a.json',
    })),
  });
}

/** The answer that `compare` would give for these records. */
export function statementForRecords(records: readonly RunRecord[], baseline: string, sweep?: SweepAxis) {
  const comparison = comparisonOf(records, baseline, sweep);
  const { decision, sentence, leads } = answerComparison({ comparison, records });
  return {
    answer: { ...decision, sentence },
    sentences: [sentence, ...leads.flatMap(({ sentences }) => sentences)],
  };
}
