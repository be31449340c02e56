import type { Comparison, RunRecord } from '../record/schema.ts';
import { recordFileName } from '../record/write.ts';

/** The working tree's name in a comparison with another revision. */
const HERE = 'here';

/** One variant, run on the same seeds by the working tree and by another revision. */
export interface TwoRevisions {
  /** The other revision as the user named it, such as `main`. */
  readonly revision: string;
  readonly here: { readonly comparison: Comparison; readonly records: readonly RunRecord[] };
  readonly there: readonly RunRecord[];
  readonly revisions: NonNullable<Comparison['revisions']>;
  /** The command line that runs both again on these seeds. */
  readonly command: (seeds: readonly number[]) => string;
}

/** Makes one comparison of two revisions: each is a variant, the other one the baseline. */
export function asVariants({ revision, here, there, revisions, command }: TwoRevisions): {
  readonly comparison: Comparison;
  readonly records: readonly RunRecord[];
} {
  const baseline = revision === HERE ? revisions.base : revision;
  const records = here.records.flatMap((own) => {
    const other = there.find(({ seed }) => seed === own.seed);
    if (other === undefined) throw new Error(`${revisions.base} left no record of seed ${own.seed}`);
    // The other revision ran without the scenario's expectations and incident.
    const scenario = { ...other.scenario, incident: own.scenario.incident };
    const variant = { ...other.variant, name: baseline, expected: own.variant.expected };
    return [
      { ...other, scenario, variant, command: command([own.seed]) },
      { ...own, variant: { ...own.variant, name: HERE }, command: command([own.seed]) },
    ];
  });
  const comparison = {
    ...here.comparison,
    command: command(here.comparison.seeds),
    variants: [baseline, HERE],
    baseline,
    trials: records.map(({ variant: { name }, seed, fingerprint }) => ({
      variant: name,
      seed,
      file: recordFileName(name, seed),
      fingerprint,
    })),
    revisions,
  };
  return { comparison, records };
}
