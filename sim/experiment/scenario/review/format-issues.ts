import { stringify } from 'yaml';
import { mapValues, propertiesOf } from '../../../collections.ts';
import { isObject, show } from '../../../input/fields.ts';
import { commandLine } from '../../../installation.ts';
import { isAtOrBelow, type Override } from '../file/override.ts';
import type { RawScenarioFile } from '../file/read.ts';
import { settingText } from '../file/set-path.ts';
import { isVariantRootPath, pathAfterVariantApplied } from './draft.ts';
import { type Correction, hasUncertainCorrections, type NameOrShapeIssue, type NameSuggestion } from './issue.ts';
import { mergeDuplicateIssues } from './repeats.ts';
import type { IssueWithOriginalPath } from './review.ts';
import { commonPrefixLength, type Path, splitPath, toDottedPath } from './schema-nodes.ts';
import { splitLoaderError } from './value-issues.ts';

/** The most names that a message lists. For more, the message refers to the documentation. */
const MAX_LISTED = 10;
/** A value longer than this is shown with its inner levels elided. Errors within those levels get their own lines. */
const MAX_VALUE_LENGTH = 110;

const HOMES: Readonly<Record<string, string>> = { phases: 'phase of traffic', faults: 'fault' };

/** Formats one line for each error, in the order of the file. */
export function formatScenarioIssues(
  findings: readonly IssueWithOriginalPath[],
  { file, raw, text }: RawScenarioFile,
  overrides: readonly Override[],
): string {
  const lines = findings.map((finding) => {
    const path = toDottedPath(finding.written);
    const isUnknown = finding.kind === 'unknown-field';
    const override = overrides.findLast(
      (each) => isAtOrBelow({ path }, each.path) || (isUnknown && isAtOrBelow(each, path)),
    );
    const offset = override ? undefined : text?.offsetOf(pathInFile(finding.written, raw));
    const place = offset === undefined ? '' : text?.placeAt(offset);
    const message = finding.kind === 'refused' ? finding.message : formatNameIssue(finding, override);
    const problem = finding.kind === 'refused' ? undefined : problemAndPlaces(finding);
    return { offset: offset ?? Number.MAX_SAFE_INTEGER, place, message, problem };
  });
  lines.sort((a, b) => a.offset - b.offset);
  return mergeDuplicateIssues(lines, raw)
    .map(({ place, message }) => `${file}${place}: ${message}`)
    .join('\n');
}

/** Where a value stands in the file. The loader has moved the nested fields of variants under `set`. */
function pathInFile(path: Path, raw: unknown): Path {
  const [top, name = '', set, setting, ...rest] = path;
  const variant = propertiesOf(propertiesOf(propertiesOf(raw)['variants'])[name]);
  if (top !== 'variants' || set !== 'set' || setting === undefined || setting in propertiesOf(variant['set']))
    return path;
  return [top, name, ...splitPath(variant, setting), ...rest];
}

/** Formats the loader's own error, for a scenario that the review cannot explain. */
export function formatLoaderError(error: Error, { file, raw }: RawScenarioFile): string {
  if (!error.message.startsWith(`${file}: `)) return error.message;
  const lines = splitLoaderError(error, file).map((message) => ({ message }));
  return mergeDuplicateIssues(lines, raw)
    .map(({ message }) => `${file}: ${message}`)
    .join('\n');
}

/**
 * The key by which repeated errors are merged. The same wrong name counts as two errors if it needs different
 * corrections, as in two kinds of fault.
 */
function problemAndPlaces(nameIssue: NameOrShapeIssue): string {
  const owner = 'owner' in nameIssue && nameIssue.corrections.length === 0 ? nameIssue.owner?.name : '';
  const places = nameIssue.corrections.map(({ path, value, changes, isRevised }) => [
    toDottedPath(path),
    isRevised && flowOf(changes ?? shortened(value)),
  ]);
  return [formatProblem(nameIssue), ...places.flat(), owner].join(': ');
}

function formatNameIssue(nameIssue: NameOrShapeIssue, override: Override | undefined): string {
  const { corrections, remark } = nameIssue;
  const isSure = !hasUncertainCorrections(nameIssue);
  const offers = corrections.map((each) =>
    withMeaning({
      name: (override?.origin === '--set' && asOption(each)) || asYaml(each, groupOf(nameIssue)),
      meaning: isSure && each.match === 'name' ? '' : meaningOfValue(each),
    }),
  );
  const offer = `${isSure ? 'write' : 'you may mean'} ${offers.join(', or ')}`;
  const advice = offers.length > 0 ? [offer, remark] : formatAlternatives(nameIssue);
  const source = override === undefined || override.origin === 'study' ? '' : `${override.origin}: `;
  return source + [formatProblem(nameIssue), ...advice].filter(Boolean).join('; ');
}

/**
 * The description of a corrected value: its own clause of the setting's description if it has one, otherwise all of it.
 */
function meaningOfValue({ meaning = '', value }: Correction): string {
  return meaning.split('; ').find((clause) => typeof value === 'string' && clause.startsWith(`${value}: `)) ?? meaning;
}

function groupOf(nameIssue: NameOrShapeIssue): Path {
  return ('group' in nameIssue && nameIssue.group) || nameIssue.path.slice(0, -1);
}

function formatProblem(nameIssue: NameOrShapeIssue): string {
  const { path } = nameIssue;
  switch (nameIssue.kind) {
    case 'unknown-field':
      return (
        `${toDottedPath(groupOf(nameIssue)) || 'scenario'}: ` +
        `unknown field ${toDottedPath(path.slice(groupOf(nameIssue).length))}`
      );
    case 'unknown-choice':
      return `${toDottedPath(path)}: unknown ${subjectAt(path)} ${show(nameIssue.found)}`;
    case 'misplaced-choice':
      return `${toDottedPath(path)}: ${show(nameIssue.found)} is a ${HOMES[nameIssue.home] ?? nameIssue.home}`;
    case 'wrong-form':
      return `${toDottedPath(path)}: found ${Array.isArray(nameIssue.found) ? 'a list' : show(nameIssue.found)}`;
  }
}

/** Lists the accepted or nearest names, for an error without a known correction. */
function formatAlternatives(nameIssue: NameOrShapeIssue): (string | undefined)[] {
  if (!('accepted' in nameIssue)) return [nameIssue.remark];
  const { kind, nearest = [], accepted, remark } = nameIssue;
  const isListed = accepted.length > 0 && accepted.length <= MAX_LISTED;
  const list = isListed ? accepted.join(', ') : referenceFor(nameIssue);
  const offers = nearest.map(withMeaning).join(', ');
  if (kind === 'unknown-choice') return [isListed || offers === '' ? `accepted: ${list}` : `nearest: ${offers}`];
  const verdict = remark ?? (nameIssue.isNamed ? undefined : 'evenkeel has no setting of that name');
  if (nameIssue.owner !== undefined) return [verdict, `accepted by ${withMeaning(nameIssue.owner)}: ${list}`];
  if (offers === '') return [verdict, `accepted: ${list}`];
  if (isVariantRootPath(groupOf(nameIssue))) return [verdict, `nearest, as paths under set: ${offers}`];
  return [verdict, isListed && !nameIssue.isNamed ? `accepted: ${list}` : undefined, `nearest: ${offers}`];
}

function referenceFor({ kind, path }: NameOrShapeIssue): string {
  if (kind === 'unknown-field') return `those of \`${commandLine('list settings')}\``;
  if (subjectAt(path) === 'fault kind')
    return 'crash, slow-disk, isolate and the others in sim/docs/reference/faults.md';
  return `a file of your own, or one of \`${commandLine('list algorithms')}\``;
}

function subjectAt(path: Path): string {
  const setting = pathAfterVariantApplied(path);
  return /^faults\.\d+$/.test(setting)
    ? 'fault kind'
    : (/\b(balancer|placement|rebalancer)$/.exec(setting)?.[0] ?? 'kind');
}

function withMeaning({ name, meaning, fields = [] }: NameSuggestion): string {
  const title = fields.length === 0 ? name : `${name}: { ${fields.slice(0, MAX_LISTED).join(', ')} }`;
  const [gist = ''] = meaning.split(/; |\.( |$)/);
  return gist === '' ? title : `${title} (${gist.replace(/^[A-Z](?=[a-z]* )/, (letter) => letter.toLowerCase())})`;
}

/** Formats a correction as `--set` options; undefined if a value would need shell quoting. */
function asOption({ path, value, changes }: Correction): string | undefined {
  // `--set` replaces a whole object, so each field gets its own option, unless the object names a new `kind`.
  const group = changes ?? (isObject(value) && !('kind' in value) ? value : {});
  const fields = Object.entries(group).map(([name, inner]) => ({ path: toDottedPath([...path, name]), value: inner }));
  const settings = fields.length > 0 ? fields : [{ path: toDottedPath(path), value }];
  const options = settings.map((setting) => `--set ${settingText(setting)}`).join(' ');
  return settings.every((setting) => /^[\w.=:/+{}-]+$/.test(settingText(setting))) ? `\`${options}\`` : undefined;
}

/** Formats a correction as YAML. If it belongs in another group than the error's, that group is named. */
function asYaml({ path, value, changes }: Correction, group: Path): string {
  const withoutBraces = (fields: unknown) => `\`${flowOf(fields).slice(2, -2)}\``;
  if (changes !== undefined) return withoutBraces(changes);
  // Every scenario already has `cluster` and `traffic`, and YAML rejects duplicate keys.
  const existing = Math.max(commonPrefixLength(path, group), ['cluster', 'traffic'].includes(path[0] ?? '') ? 1 : 0);
  const home = path.slice(0, Math.min(existing, path.length - 1));
  const nest = (inner: unknown, step: string) => (/^\d+$/.test(step) ? [inner] : { [step]: inner });
  const yaml = withoutBraces(path.slice(home.length).reduceRight(nest, shortened(value)));
  if (toDottedPath(home) === toDottedPath(group)) return yaml;
  return `${yaml} ${home.length === 0 ? 'at the top' : `under ${toDottedPath(home)}`} instead`;
}

function shortened(value: unknown): unknown {
  const cut = (part: unknown, depth: number): unknown => {
    if (typeof part === 'function' || (typeof part === 'object' && depth === 0)) return '…';
    if (Array.isArray(part)) return part.map((item) => cut(item, depth - 1));
    return isObject(part) ? mapValues(part, (inner) => cut(inner, depth - 1)) : part;
  };
  return [4, 2, 1].map((depth) => cut(value, depth)).find((each) => flowOf(each).length <= MAX_VALUE_LENGTH) ?? '…';
}

function flowOf(value: unknown): string {
  return stringify(value ?? null, { collectionStyle: 'flow', lineWidth: 0 }).trim();
}
