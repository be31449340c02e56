import { FieldError, type FieldIssue, formatIssue } from '../../../base/errors.ts';
import { closestName } from '../../../base/names.ts';
import { isObject } from '../../../input/fields.ts';
import { allFigureLabels } from '../../../record/loads.ts';
import { isAbout } from '../../../record/schema.ts';
import { valueAt } from './set-path.ts';

const MAX_SUGGESTIONS = 3;
const USUAL_FIGURES = 'getP99Ms, availability, timeToFullRedundancyMs and the others in sim/docs/reference/figures.md';

/** Maps words that people use for figures to the words in the figures' names and labels. */
const SYNONYMS: Readonly<Record<string, string>> = {
  latency: 'ms',
  read: 'get',
  write: 'put',
  throughput: 'goodput',
  rps: 'goodput',
  uptime: 'availability',
  success: 'availability',
  error: 'failed',
  failure: 'failed',
  recovery: 'recover',
  rebalance: 'balance',
};

/** Words that may mean either of two kinds of figures: the data that a node owns, or its disk usage. */
const WORDS_FOR_SPACE = ['storage', 'space', 'capacity', 'fill', 'utilization'];

/**
 * Refuses unknown figure names in limits before the limits are parsed, since a limit takes its figure's unit. Custom
 * figures are not loaded yet, so a scenario that has some is checked later.
 *
 * @throws FieldError
 */
export function checkFigureNamesInLimits(file: string, raw: unknown): void {
  if (valueAt(raw, 'figures') !== undefined) return;
  const keysAt = (path: string) => {
    const value = valueAt(raw, path);
    return isObject(value) ? Object.keys(value) : [];
  };
  const labels = allFigureLabels(keysAt('traffic.loads'));
  const paths = ['slo', 'gate', ...keysAt('variants').map((name) => `variants.${name}.expect.figures`)];
  const issues = paths.flatMap((path) => unknownFigureIssues(path, keysAt(path), labels));
  if (issues.length > 0) throw new FieldError(issues, { file });
}

/**
 * An issue for each name that is not a figure.
 *
 * @param labels - The label of each known figure, by name.
 */
export function unknownFigureIssues(
  path: string,
  names: readonly string[],
  labels: ReadonlyMap<string, string>,
): FieldIssue[] {
  return names.flatMap((name): FieldIssue[] => {
    if (labels.has(name)) return [];
    const [best, ...others] = similarFigures(name, labels).map((each) => `'${each}' (${labels.get(each)})`);
    const issue = { path, key: name };
    const found = `'${name}', which is no figure`;
    if (best === undefined) return [{ ...issue, found, accepted: USUAL_FIGURES }];
    const advice = `did you mean ${best}?${others.length === 0 ? '' : ` Also accepted: ${others.join(', ')}`}`;
    // The suggestion is for this name alone, so the name is part of the problem.
    return [{ ...issue, problem: `found ${found}`, advice }];
  });
}

/** The same as lines, for a name that an option gives. */
export function unknownFigureErrors(...given: Parameters<typeof unknownFigureIssues>): string[] {
  return unknownFigureIssues(...given).map(formatIssue);
}

/** Suggestions for an unknown figure name: the figures that share the most words with it, or the closest spelling. */
function similarFigures(found: string, labels: ReadonlyMap<string, string>): string[] {
  const wanted = wordsOf(found);
  const scored = [...labels].map(([name, label]) => {
    const spellings = [wordsOf(name), wordsOf(label)];
    const has = (word: string) =>
      spellings.flat().includes(word) || (WORDS_FOR_SPACE.includes(word) && isAbout(name, 'fill'));
    const shared = wanted.filter(has).length;
    return { name, shared, isSame: spellings.some((words) => words.join('') === wanted.join('')) };
  });
  const same = scored.filter(({ isSame }) => isSame);
  const most = Math.max(...scored.map(({ shared }) => shared));
  const misspelt = most < wanted.length ? closestName(found, [...labels.keys()]) : undefined;
  if (same.length === 0 && misspelt !== undefined) return [misspelt];
  const best = same.length > 0 ? same : scored.filter(({ shared }) => shared === most && shared * 2 >= wanted.length);
  return most === 0 && same.length === 0 ? [] : best.slice(0, MAX_SUGGESTIONS).map(({ name }) => name);
}

/**
 * Splits a figure's name or label into normalised words, so that `getP99Ms` and `Get, p99` both begin with get, p99.
 */
function wordsOf(text: string): string[] {
  const spaced = text.replace(/(\d)\.(\d)/g, '$1$2').replace(/([a-z\d])([A-Z])/g, '$1 $2');
  return (spaced.toLowerCase().match(/[a-z\d]+/g) ?? [])
    .map((word) => word.replace(/(?<=\w{2}[^s])s$/, ''))
    .map((word) => (Object.hasOwn(SYNONYMS, word) ? (SYNONYMS[word] ?? word) : word));
}
