import { isDefinition } from '../../../algorithms/algorithm.ts';
import { mapValues } from '../../../collections.ts';
import { isUserError } from '../../../errors.ts';
import { isObject } from '../../../input/fields.ts';
import { isPlain } from '../../custom/load-plugins.ts';
import { Budget } from './budget.ts';
import { Draft, withValue } from './draft.ts';
import { isGuess, type NameIssue, type ValidationIssue, type ValueIssue } from './issue.ts';
import { firstNameIssues } from './name-issues.ts';
import { dotted, isWithin, type Path } from './outline.ts';
import { isConsequence, messagesOf, valueIssueOf } from './value-issues.ts';

/**
 * Finds all independent mistakes of a scenario that the loader has refused. It corrects the names in a draft, then
 * loads the draft again and again, each time without the values that were refused. A valid scenario never gets here.
 */

export interface Refused {
  readonly file: string;
  readonly scenario: unknown;
  /** Runs all checks on a version of the scenario. @throws UserError */
  check(scenario: unknown): Promise<void>;
}

/** A mistake, with the place at which the user wrote it. Its own path is that after the corrections before it. */
export type Finding = ValidationIssue & { readonly written: Path };

/** @throws Error if the scenario needs more work than the budget allows */
export async function review(refused: Refused): Promise<Finding[]> {
  const draft = new Draft(refused.scenario);
  const budget = new Budget();
  const nameIssues = correctNames(draft, budget);
  const findings: Finding[] = [...nameIssues];
  // The draft goes on with the first of several candidates, and the others may need other fields.
  const guessed = nameIssues.flatMap(({ corrections: [first, second] }) => (first && second ? [first.path] : []));
  const isMissedByGuess = ({ path }: ValueIssue) =>
    draft.at(path) === undefined && guessed.some((each) => isWithin(path, each));
  for (;;) {
    const before = draft.value;
    const refusals = await refusalsOf(draft, refused, budget);
    budget.spend('pass an entry', refusals.length * (refusals.length + draft.gaps.length));
    const own = refusals.filter((each) => !isConsequence(each, draft) && !isMissedByGuess(each));
    findings.push(...own.map((each) => ({ ...each, written: draft.originOf(each.path) })));
    const earlier = draft.gaps.length;
    for (const { path } of refusals)
      if (!draft.gaps.slice(earlier).some((gap) => isWithin(path, gap))) draft.setAside(path);
    if (draft.value === before) return findings;
  }
}

function correctNames(draft: Draft, budget: Budget): (Finding & NameIssue)[] {
  const findings: (Finding & NameIssue)[] = [];
  const cleared = new Set<unknown>();
  for (;;) {
    const nameIssues = firstNameIssues(draft.value, budget, cleared);
    if (nameIssues.length === 0) break;
    for (const nameIssue of nameIssues) {
      const {
        path,
        corrections: [correction],
      } = nameIssue;
      budget.spend('pass an entry', findings.length);
      const finding = { ...nameIssue, written: draft.originOf(path) };
      if (isGuess(finding) || !findings.some((earlier) => isSameAdvice(earlier, finding))) findings.push(finding);
      if (correction === undefined) draft.setAside(path);
      else draft.correct(path, correction.path, correction.value);
      draft.prune(path.slice(0, -1));
    }
  }
  return findings.flatMap((finding, i) => {
    const later = findings.slice(i + 1);
    return isSuperseded(finding, later, draft) ? [] : withLaterCorrections(finding, later, draft);
  });
}

/** Whether later corrections have moved all of a corrected value on, so that it never belonged there. */
function isSuperseded({ corrections: [first] }: NameIssue, later: readonly NameIssue[], draft: Draft): boolean {
  if (first === undefined) return false;
  const isEmptied = draft.at(first.path) === undefined;
  return later
    .filter(({ path, corrections: [next] }) => next !== undefined && !isWithin(next.path, path))
    .some(({ path }) => isWithin(first.path, path) || (isEmptied && isWithin(path, first.path)));
}

/** A value that is corrected twice needs one line, since that shows the final result. */
function isSameAdvice(a: Finding & NameIssue, b: Finding & NameIssue): boolean {
  const placesOf = ({ corrections }: NameIssue) => JSON.stringify(corrections.map(({ path }) => path));
  return isWithin(a.written, b.written) && isWithin(b.written, a.written) && placesOf(a) === placesOf(b);
}

/**
 * A correction is shown with the corrections within it, unless one is a guess, so that it can be pasted. Of a list of
 * variants, those that have lines of their own are left out.
 */
function withLaterCorrections(
  finding: Finding & NameIssue,
  later: readonly NameIssue[],
  draft: Draft,
): Finding & NameIssue {
  const [first, ...others] = finding.corrections;
  if (first === undefined || draft.gaps.some((gap) => isWithin(first.path, gap))) return finding;
  const hasGuess = later.some(
    (each) => isGuess(each) && (isWithin(each.path, first.path) || isWithin(first.path, each.path)),
  );
  const whole = hasGuess ? first.value : (draft.at(first.path) ?? first.value);
  const hasLine = (name: string) => later.some(({ path }) => isWithin(path, [...first.path, name]));
  const isRegrouped = finding.kind === 'wrong-form' && isObject(whole) && dotted(first.path) === 'variants';
  const value = isRegrouped ? mapValues(whole, (item, name) => (hasLine(name) ? '…' : item)) : whole;
  return { ...finding, corrections: [{ ...first, value, isRevised: value !== first.value }, ...others] };
}

async function refusalsOf(draft: Draft, refused: Refused, budget: Budget): Promise<ValueIssue[]> {
  const isSwept = draft.at(['sweep']) !== undefined;
  const lines = await errorsOf(isSwept ? withValue(draft.value, ['sweep'], undefined) : draft.value, refused, budget);
  if (lines.length === 0 && isSwept)
    return (await errorsOf(draft.value, refused, budget)).map((line) => ({
      ...valueIssueOf(line, draft),
      path: ['sweep'],
    }));
  const refusals = lines.map((line) => valueIssueOf(line, draft));
  // A failure log becomes many faults, so the checks miscount those after it.
  const log = [draft.at(['faults'])].flat().findIndex((fault) => Object(fault).kind === 'failure-log');
  if (log < 0 || !refusals.some(({ path: [list, position] }) => list === 'faults' && Number(position) > log))
    return refusals;
  draft.setAside(['faults', String(log)]);
  return refusalsOf(draft, refused, budget);
}

async function errorsOf(scenario: unknown, { file, check }: Refused, budget: Budget): Promise<string[]> {
  const { variants, sweep, ...shared } = Object(scenario);
  const loads = (1 + Object.keys(Object(variants)).length) * countValues(sweep);
  budget.spend('load the scenario');
  budget.spend('load a variant', loads);
  budget.spend('load a value', loads * countValues(shared));
  try {
    await check(scenario);
    return [];
  } catch (error) {
    if (!isUserError(error)) throw error;
    return messagesOf(error, file);
  }
}

function countValues(value: unknown): number {
  if (!isPlain(value) || isDefinition(value)) return 1;
  return Object.values(value).reduce<number>((sum, inner) => sum + countValues(inner), 0);
}
