import { UserError } from '../../base/errors.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import { scenarioSchema } from '../../experiment/schema/scenario-schema.ts';
import type { Trial } from '../../experiment/trial-input.ts';
import { readableIssues } from '../../input/readable-issues.ts';

const NAME = 'what-if';

/** Builds a trial of evenkeel's own store from the fields of a scenario. @throws UserError if the fields are invalid */
export function storeTrial(root: string, fields: object): Trial {
  const raw = { name: NAME, question: NAME, hypothesis: NAME, variants: { [NAME]: {} }, ...fields };
  const { data: scenario, error } = scenarioSchema.safeParse(raw, { reportInput: true });
  if (error) throw new UserError(`${NAME}: ${readableIssues(error)[0]?.line}`);
  return { root, variant: resolveVariant({ file: NAME, scenario, raw, overrides: [] }, NAME), seed: 1, command: '' };
}

export function nodeId(position: number): string {
  return `data-${position + 1}`;
}
