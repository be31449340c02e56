import { stringify } from 'yaml';
import { mapValues, propertiesOf } from '../../../base/collections.ts';
import type { FieldIssue } from '../../../base/errors.ts';
import { isObject, show } from '../../../input/fields.ts';
import { commandLine } from '../../../installation.ts';
import { isAtOrBelow, type Override } from '../file/override.ts';
import type { RawScenarioFile } from '../file/read.ts';
import { settingText } from '../file/set-path.ts';
import { isVariantRootPath, pathAfterVariantApplied } from './draft.ts';
import { type Correction, hasUncertainCorrections, type NameOrShapeIssue, type NameSuggestion } from './issue.ts';
import { mergeDuplicateIssues, type Reported } from './repeats.ts';
import type { IssueWithOriginalPath } from './review.ts';
import { commonPrefixLength, type Path, splitPath, toDottedPath } from './schema-nodes.ts';

/** The most names that a message lists. For more, the message refers to the documentation. */
const MAX_LISTED = 10;
/** A value longer than this is shown with its inner levels elided. Errors within those levels get their own lines. */
const MAX_VALUE_LENGTH = 110;

const HOMES: Readonly<Record<string, string>> = { phases: 'phase of traffic', faults: 'fault' };

/** Words each error and gives it its line, in the order of the file. */
export function toFieldIssues(
  findings: readonly IssueWithOriginalPath[],
  { file, raw, text }: RawScenarioFile,
  overrides: readonly Override[],
): FieldIssue[] {
  const placed = findings.map((finding) => {
    const path = toDottedPath(finding.written);
    const isUnknown = finding.kind === 'unknown-field';
    const override = overrides.findLast(
      (each) => isAtOrBelow({ path }, each.path) || (isUnknown && isAtOrBelow(each, path)),
    );
    const offset = override ? undefined : text?.offsetOf(pathInFile(finding.written, raw));
    const position = offset === undefined ? '' : text?.placeAt(offset);
    const issue = finding.kind === 'refused' ? finding.issue : wordNameIssue(finding, override);
    return { offset: offset ?? Number.MAX_SAFE_INTEGER, issue: { ...issue, file, position } };
  });
  const issues = placed.sort((a, b) => a.offset - b.offset).map(({ issue }) => issue);
  return mergeDuplicateIssues(issues, raw);
}

/** Where a value stands in the file. The loader has moved the nested fields of variants under `set`. */
function pathInFile(path: Path, raw: unknown): Path {
  const [top, name = '', set, setting, ...rest] = path;
  const variant = propertiesOf(propertiesOf(propertiesOf(raw)['variants'])[name]);
  if (top !== 'variants' || set !== 'set' || setting === undefined || setting in propertiesOf(variant['set']))
    return path;
  return [top, name, ...splitPath(variant, setting), ...rest];
}

/** The same wrong name counts as two errors if it needs different corrections, as in two kinds of fault. */
function distinguishingCorrections(nameIssue: NameOrShapeIssue): NonNullable<Reported['corrections']> {
  const { corrections } = nameIssue;
  if ('owner' in nameIssue && corrections.length === 0) return [{ path: '', value: nameIssue.owner?.name }];
  return corrections.map(({ path, value, changes, isRevised }) => ({
    path: toDottedPath(path),
    value: isRevised && flowOf(changes ?? shortened(value)),
  }));
}

function wordNameIssue(nameIssue: NameOrShapeIssue, override: Override | undefined): Reported {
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
  return {
    ...problemOf(nameIssue),
    option: override?.origin === 'study' ? undefined : override?.origin,
    advice: advice.filter(Boolean).join('; '),
    corrections: distinguishingCorrections(nameIssue),
  };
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

function problemOf(nameIssue: NameOrShapeIssue): FieldIssue {
  const path = toDottedPath(nameIssue.path);
  switch (nameIssue.kind) {
    case 'unknown-field': {
      const group = groupOf(nameIssue);
      const field = toDottedPath(nameIssue.path.slice(group.length));
      return { path: toDottedPath(group) || 'scenario', problem: `unknown field ${field}` };
    }
    case 'unknown-choice':
      return { path, problem: `unknown ${subjectAt(nameIssue.path)} ${show(nameIssue.found)}` };
    case 'misplaced-choice':
      return { path, problem: `${show(nameIssue.found)} is a ${HOMES[nameIssue.home] ?? nameIssue.home}` };
    case 'wrong-form':
      return { path, problem: `found ${Array.isArray(nameIssue.found) ? 'a list' : show(nameIssue.found)}` };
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
