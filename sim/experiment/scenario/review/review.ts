import { mapValues } from '../../../collections.ts';
import { isObject } from '../../../input/fields.ts';
import { isUserError } from '../../user-error.ts';
import { Draft, withValue } from './draft.ts';
import { firstMisnomers } from './misnomers.ts';
import type { Misnomer, Mistake, Refusal } from './mistake.ts';
import { dotted, isWithin, type Path } from './outline.ts';
import { isConsequence, refusalOf } from './refusals.ts';

/**
 * Finds all independent mistakes of a scenario that the loader has refused. It corrects the names in a draft, then
 * loads the draft again and again, each time without the values that were refused. A valid scenario never gets here.
 */

/** Bounds the work on a generated file that repeats one mistake thousands of times. */
const MAX_ROUNDS = 60;

export interface Refused {
  readonly file: string;
  readonly scenario: unknown;
  /** Runs all checks on a version of the scenario. @throws UserError */
  check(scenario: unknown): Promise<void>;
}

/** A mistake, with the place at which the user wrote it. Its own path is that after the corrections before it. */
export type Finding = Mistake & { readonly written: Path };

export async function review(refused: Refused): Promise<Finding[]> {
  const draft = new Draft(refused.scenario);
  const findings: Finding[] = correctNames(draft);
  if (firstMisnomers(draft.value).length > 0) return findings;
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const before = draft.value;
    const refusals = await refusalsOf(draft, refused);
    const own = refusals.filter((each) => !isConsequence(each, draft));
    findings.push(...own.map((each) => ({ ...each, written: draft.originOf(each.path) })));
    const earlier = draft.gaps.length;
    for (const { path } of refusals)
      if (!draft.gaps.slice(earlier).some((gap) => isWithin(path, gap))) draft.setAside(path);
    if (draft.value === before) break;
  }
  return findings;
}

function correctNames(draft: Draft): Finding[] {
  const findings: (Finding & Misnomer)[] = [];
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const misnomers = firstMisnomers(draft.value);
    if (misnomers.length === 0) break;
    for (const misnomer of misnomers) {
      const {
        path,
        corrections: [correction],
      } = misnomer;
      const finding = { ...misnomer, written: draft.originOf(path) };
      if (!findings.some((earlier) => isSameAdvice(earlier, finding))) findings.push(finding);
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
function isSuperseded({ corrections: [first] }: Misnomer, later: readonly Misnomer[], draft: Draft): boolean {
  if (first === undefined) return false;
  const isEmptied = draft.at(first.path) === undefined;
  return later
    .filter(({ path, corrections: [next] }) => next !== undefined && !isWithin(next.path, path))
    .some(({ path }) => isWithin(first.path, path) || (isEmptied && isWithin(path, first.path)));
}

/** A value that is corrected twice needs one line, since that shows the final result. */
function isSameAdvice(a: Finding & Misnomer, b: Finding & Misnomer): boolean {
  const placesOf = ({ written, corrections }: typeof a) =>
    JSON.stringify([written, corrections.map(({ path }) => path)]);
  return placesOf(a) === placesOf(b);
}

/**
 * A correction is shown with the corrections within it, so that it can be pasted. Of a list of variants, those
 * that have lines of their own are left out.
 */
function withLaterCorrections(finding: Finding & Misnomer, later: readonly Misnomer[], draft: Draft): Finding {
  const [first, ...others] = finding.corrections;
  if (first === undefined || draft.gaps.some((gap) => isWithin(first.path, gap))) return finding;
  const whole = draft.at(first.path) ?? first.value;
  const hasLine = (name: string) => later.some(({ path }) => isWithin(path, [...first.path, name]));
  const isRegrouped = finding.kind === 'wrong-form' && isObject(whole) && dotted(first.path) === 'variants';
  const value = isRegrouped ? mapValues(whole, (item, name) => (hasLine(name) ? '…' : item)) : whole;
  return { ...finding, corrections: [{ ...first, value }, ...others] };
}

async function refusalsOf(draft: Draft, refused: Refused): Promise<Refusal[]> {
  const isSwept = draft.at(['sweep']) !== undefined;
  const lines = await errorsOf(isSwept ? withValue(draft.value, ['sweep'], undefined) : draft.value, refused);
  if (lines.length === 0 && isSwept)
    return (await errorsOf(draft.value, refused)).map((line) => ({ ...refusalOf(line, draft), path: ['sweep'] }));
  const refusals = lines.map((line) => refusalOf(line, draft));
  // A failure log becomes many faults, so the checks miscount those after it.
  const log = [draft.at(['faults'])].flat().findIndex((fault) => Object(fault).kind === 'failure-log');
  if (log < 0 || !refusals.some(({ path: [list, position] }) => list === 'faults' && Number(position) > log))
    return refusals;
  draft.setAside(['faults', String(log)]);
  return refusalsOf(draft, refused);
}

/** The loader's messages, without the file's name. A message may go on over several lines. */
async function errorsOf(scenario: unknown, { file, check }: Refused): Promise<string[]> {
  try {
    await check(scenario);
    return [];
  } catch (error) {
    if (!isUserError(error)) throw error;
    return `\n${error.message}`.split(`\n${file}: `).flatMap((message) => message.trim() || []);
  }
}
