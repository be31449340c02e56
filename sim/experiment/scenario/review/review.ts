import { isDefinition } from '../../../algorithms/algorithm.ts';
import { mapValues, propertiesOf } from '../../../base/collections.ts';
import { type FieldIssue, formatIssue, issuesOf } from '../../../base/errors.ts';
import { isObject } from '../../../input/fields.ts';
import { isArrayOrPlainObject } from '../../custom/load-plugins.ts';
import { ValidationStepBudget } from './budget.ts';
import { ScenarioWorkingCopy, withValue } from './draft.ts';
import { hasUncertainCorrections, type NameOrShapeIssue, type ValidationIssue, type ValueIssue } from './issue.ts';
import { findNextNameOrShapeIssues } from './name-issues.ts';
import { isWithin, type Path, toDottedPath } from './schema-nodes.ts';
import { isFollowOnError, valueIssueOf } from './value-issues.ts';

/**
 * Finds all independent errors of a scenario that the loader has rejected. The review corrects the names in a draft,
 * then loads the draft repeatedly, each time without the rejected values. A valid scenario never gets here.
 */

export interface RejectedScenario {
  readonly file: string;
  readonly scenario: unknown;
  /** Runs all checks on a version of the scenario. @throws UserError */
  check(scenario: unknown): Promise<void>;
}

/** An issue, with the path at which the user wrote it. The issue's own `path` reflects the earlier corrections. */
export type IssueWithOriginalPath = ValidationIssue & { readonly written: Path };

/** @throws Error if the scenario needs more work than the budget allows */
export async function findAllIssues(refused: RejectedScenario): Promise<IssueWithOriginalPath[]> {
  const draft = new ScenarioWorkingCopy(refused.scenario);
  const budget = new ValidationStepBudget();
  const nameIssues = correctNames(draft, budget);
  const findings: IssueWithOriginalPath[] = [...nameIssues];
  // The draft adopts the first of several candidates. A field that it then lacks is not reported, since the other
  // candidates may not need it.
  const guessed = nameIssues.flatMap(({ corrections: [first, second] }) => (first && second ? [first.path] : []));
  const isMissedByGuess = ({ path }: ValueIssue) =>
    draft.at(path) === undefined && guessed.some((each) => isWithin(path, each));
  for (;;) {
    const before = draft.value;
    const valueIssues = await valueIssuesOf(draft, refused, budget);
    budget.spend('pass an entry', valueIssues.length * (valueIssues.length + draft.gaps.length));
    const own = valueIssues.filter((each) => !isFollowOnError(each, draft) && !isMissedByGuess(each));
    findings.push(...own.map((each) => ({ ...each, written: draft.originOf(each.path) })));
    const earlier = draft.gaps.length;
    for (const { path } of valueIssues)
      if (!draft.gaps.slice(earlier).some((gap) => isWithin(path, gap))) draft.setAside(path);
    if (draft.value === before) return findings;
  }
}

function correctNames(
  draft: ScenarioWorkingCopy,
  budget: ValidationStepBudget,
): (IssueWithOriginalPath & NameOrShapeIssue)[] {
  const findings: (IssueWithOriginalPath & NameOrShapeIssue)[] = [];
  const cleared = new Set<unknown>();
  for (;;) {
    const nameIssues = findNextNameOrShapeIssues(draft.value, budget, cleared);
    if (nameIssues.length === 0) break;
    for (const nameIssue of nameIssues) {
      const {
        path,
        corrections: [correction],
      } = nameIssue;
      budget.spend('pass an entry', findings.length);
      const finding = { ...nameIssue, written: draft.originOf(path) };
      if (hasUncertainCorrections(finding) || !findings.some((earlier) => isSameAdvice(earlier, finding)))
        findings.push(finding);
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

/** Whether later corrections have moved the whole corrected value elsewhere, which makes this correction wrong. */
function isSuperseded(
  { corrections: [first] }: NameOrShapeIssue,
  later: readonly NameOrShapeIssue[],
  draft: ScenarioWorkingCopy,
): boolean {
  if (first === undefined) return false;
  const isEmptied = draft.at(first.path) === undefined;
  return later
    .filter(({ path, corrections: [next] }) => next !== undefined && !isWithin(next.path, path))
    .some(({ path }) => isWithin(first.path, path) || (isEmptied && isWithin(path, first.path)));
}

/**
 * Whether two findings correct the same value to the same paths. One line then suffices, since it shows the final
 * result.
 */
function isSameAdvice(
  a: IssueWithOriginalPath & NameOrShapeIssue,
  b: IssueWithOriginalPath & NameOrShapeIssue,
): boolean {
  const placesOf = ({ corrections }: NameOrShapeIssue) => JSON.stringify(corrections.map(({ path }) => path));
  return isWithin(a.written, b.written) && isWithin(b.written, a.written) && placesOf(a) === placesOf(b);
}

/**
 * Folds later corrections within a value into the value's own correction, so that it can be pasted, unless one of them
 * is a guess. In a list of variants, those with errors of their own are elided.
 */
function withLaterCorrections(
  finding: IssueWithOriginalPath & NameOrShapeIssue,
  later: readonly NameOrShapeIssue[],
  draft: ScenarioWorkingCopy,
): IssueWithOriginalPath & NameOrShapeIssue {
  const [first, ...others] = finding.corrections;
  if (first === undefined || draft.gaps.some((gap) => isWithin(first.path, gap))) return finding;
  const hasGuess = later.some(
    (each) => hasUncertainCorrections(each) && (isWithin(each.path, first.path) || isWithin(first.path, each.path)),
  );
  const whole = hasGuess ? first.value : (draft.at(first.path) ?? first.value);
  const hasLine = (name: string) => later.some(({ path }) => isWithin(path, [...first.path, name]));
  const isRegrouped = finding.kind === 'wrong-form' && isObject(whole) && toDottedPath(first.path) === 'variants';
  const value = isRegrouped ? mapValues(whole, (item, name) => (hasLine(name) ? '…' : item)) : whole;
  return { ...finding, corrections: [{ ...first, value, isRevised: value !== first.value }, ...others] };
}

async function valueIssuesOf(
  draft: ScenarioWorkingCopy,
  refused: RejectedScenario,
  budget: ValidationStepBudget,
): Promise<ValueIssue[]> {
  const isSwept = draft.at(['sweep']) !== undefined;
  const issues = await errorsOf(isSwept ? withValue(draft.value, ['sweep'], undefined) : draft.value, refused, budget);
  if (issues.length === 0 && isSwept)
    return (await errorsOf(draft.value, refused, budget)).map((issue) => ({
      ...valueIssueOf(issue, draft),
      path: ['sweep'],
    }));
  const valueIssues = issues.map((issue) => valueIssueOf(issue, draft));
  // A failure log expands to many faults, which shifts the indices in errors about later faults.
  const log = [draft.at(['faults'])].flat().findIndex((fault) => propertiesOf(fault)['kind'] === 'failure-log');
  if (log < 0 || !valueIssues.some(({ path: [list, position] }) => list === 'faults' && Number(position) > log))
    return valueIssues;
  draft.setAside(['faults', String(log)]);
  return valueIssuesOf(draft, refused, budget);
}

async function errorsOf(
  scenario: unknown,
  { file, check }: RejectedScenario,
  budget: ValidationStepBudget,
): Promise<FieldIssue[]> {
  const { variants, sweep, ...shared } = propertiesOf(scenario);
  const loads = (1 + Object.keys(propertiesOf(variants)).length) * countValues(sweep);
  budget.spend('load the scenario');
  budget.spend('load a variant', loads);
  budget.spend('load a value', loads * countValues(shared));
  try {
    await check(scenario);
    return [];
  } catch (error) {
    // The path of an issue in another file, such as a machine file, is no path in the scenario.
    return issuesOf(error).map((issue) =>
      (issue.file ?? file) === file ? issue : { path: '', problem: formatIssue(issue) },
    );
  }
}

function countValues(value: unknown): number {
  if (!isArrayOrPlainObject(value) || isDefinition(value)) return 1;
  return Object.values(value).reduce<number>((sum, inner) => sum + countValues(inner), 0);
}
