import { stringify } from 'yaml';
import { mapValues } from '../../../collections.ts';
import { isObject, show } from '../../../input/fields.ts';
import { commandLine } from '../../../installation.ts';
import { isAt, type Override } from '../file/override.ts';
import type { WrittenScenario } from '../file/read.ts';
import { settingText } from '../file/set-path.ts';
import { isVariant, settingAt } from './draft.ts';
import { type Correction, isGuess, type Misnomer, type Neighbour } from './mistake.ts';
import { dotted, type Path, sharedSteps } from './outline.ts';
import { messagesOf } from './refusals.ts';
import { withoutRepeats } from './repeats.ts';
import type { Finding } from './review.ts';

/** A longer list of names is left to the reference. */
const MAX_LISTED = 10;
/** Of a longer value only the outer levels are shown. What is wrong within has its own lines. */
const MAX_VALUE_LENGTH = 110;

const HOMES: Readonly<Record<string, string>> = { phases: 'phase of traffic', faults: 'fault' };

/** One line for each mistake, in the order of the file. */
export function wordFindings(
  findings: readonly Finding[],
  { file, raw, text }: WrittenScenario,
  overrides: readonly Override[],
): string {
  const lines = findings.map((finding) => {
    const path = dotted(finding.written);
    const isUnknown = finding.kind === 'unknown-field';
    const override = overrides.findLast((each) => isAt({ path }, each.path) || (isUnknown && isAt(each, path)));
    const offset = override ? undefined : text?.offsetOf(finding.written);
    const place = offset === undefined ? '' : text?.placeAt(offset);
    const message = finding.kind === 'refused' ? finding.message : wordMisnomer(finding, override);
    const problem = finding.kind === 'refused' ? undefined : problemAndPlaces(finding);
    return { offset: offset ?? Number.MAX_SAFE_INTEGER, place, message, problem };
  });
  lines.sort((a, b) => a.offset - b.offset);
  return withoutRepeats(lines, raw)
    .map(({ place, message }) => `${file}${place}: ${message}`)
    .join('\n');
}

/** The loader's own error, for a scenario that the review cannot explain. */
export function wordRefusal(error: Error, { file, raw }: WrittenScenario): string {
  if (!error.message.startsWith(`${file}: `)) return error.message;
  const lines = messagesOf(error, file).map((message) => ({ message }));
  return withoutRepeats(lines, raw)
    .map(({ message }) => `${file}: ${message}`)
    .join('\n');
}

/** One wrong name is two mistakes if it needs different corrections, as in two kinds of fault. */
function problemAndPlaces(misnomer: Misnomer): string {
  const owner = 'owner' in misnomer && misnomer.corrections.length === 0 ? misnomer.owner?.name : '';
  const places = misnomer.corrections.map(({ path, value, changes, isRevised }) => [
    dotted(path),
    isRevised && flowOf(changes ?? shortened(value)),
  ]);
  return [wordProblem(misnomer), ...places.flat(), owner].join(': ');
}

function wordMisnomer(misnomer: Misnomer, override: Override | undefined): string {
  const { corrections, remark } = misnomer;
  const isSure = !isGuess(misnomer);
  const offers = corrections.map((each) =>
    withMeaning({
      name: (override?.origin === '--set' && asOption(each)) || asYaml(each, groupOf(misnomer)),
      meaning: isSure && each.match === 'name' ? '' : meaningOfValue(each),
    }),
  );
  const offer = `${isSure ? 'write' : 'you may mean'} ${offers.join(', or ')}`;
  const advice = offers.length > 0 ? [offer, remark] : wordAlternatives(misnomer);
  const source = override === undefined || override.origin === 'study' ? '' : `${override.origin}: `;
  return source + [wordProblem(misnomer), ...advice].filter(Boolean).join('; ');
}

/** A setting with a few fixed values may explain each in a clause of its own. */
function meaningOfValue({ meaning = '', value }: Correction): string {
  return meaning.split('; ').find((clause) => typeof value === 'string' && clause.startsWith(`${value}: `)) ?? meaning;
}

function groupOf(misnomer: Misnomer): Path {
  return ('group' in misnomer && misnomer.group) || misnomer.path.slice(0, -1);
}

function wordProblem(misnomer: Misnomer): string {
  const { path } = misnomer;
  switch (misnomer.kind) {
    case 'unknown-field':
      return `${dotted(groupOf(misnomer)) || 'scenario'}: unknown field ${dotted(path.slice(groupOf(misnomer).length))}`;
    case 'unknown-choice':
      return `${dotted(path)}: unknown ${subjectAt(path)} ${show(misnomer.found)}`;
    case 'misplaced-choice':
      return `${dotted(path)}: ${show(misnomer.found)} is a ${HOMES[misnomer.home] ?? misnomer.home}`;
    case 'wrong-form':
      return `${dotted(path)}: found ${Array.isArray(misnomer.found) ? 'a list' : show(misnomer.found)}`;
  }
}

/** What is left to say where no correction is known. */
function wordAlternatives(misnomer: Misnomer): (string | undefined)[] {
  if (!('accepted' in misnomer)) return [];
  const { kind, nearest = [], accepted, remark } = misnomer;
  const isListed = accepted.length > 0 && accepted.length <= MAX_LISTED;
  const list = isListed ? accepted.join(', ') : referenceFor(misnomer);
  const offers = nearest.map(withMeaning).join(', ');
  if (kind === 'unknown-choice') return [isListed || offers === '' ? `accepted: ${list}` : `nearest: ${offers}`];
  const verdict = remark ?? (misnomer.isNamed ? undefined : 'evenkeel has no setting of that name');
  if (misnomer.owner !== undefined) return [verdict, `accepted by ${withMeaning(misnomer.owner)}: ${list}`];
  if (offers === '') return [verdict, `accepted: ${list}`];
  if (isVariant(groupOf(misnomer))) return [verdict, `nearest, as paths under set: ${offers}`];
  return [verdict, isListed && !misnomer.isNamed ? `accepted: ${list}` : undefined, `nearest: ${offers}`];
}

function referenceFor({ kind, path }: Misnomer): string {
  if (kind === 'unknown-field') return `those of \`${commandLine('list settings')}\``;
  if (subjectAt(path) === 'fault kind')
    return 'crash, slow-disk, isolate and the others in sim/docs/reference/faults.md';
  return `a file of your own, or one of \`${commandLine('list algorithms')}\``;
}

function subjectAt(path: Path): string {
  const setting = settingAt(path);
  return /^faults\.\d+$/.test(setting)
    ? 'fault kind'
    : (/\b(balancer|placement|rebalancer)$/.exec(setting)?.[0] ?? 'kind');
}

function withMeaning({ name, meaning, fields = [] }: Neighbour): string {
  const title = fields.length === 0 ? name : `${name}: { ${fields.slice(0, MAX_LISTED).join(', ')} }`;
  const [gist = ''] = meaning.split(/; |\.( |$)/);
  return gist === '' ? title : `${title} (${gist.replace(/^[A-Z](?=[a-z]* )/, (letter) => letter.toLowerCase())})`;
}

/** Undefined for a value that a shell would need in quotes. */
function asOption({ path, value, changes }: Correction): string | undefined {
  // A group would replace the scenario's own, so its fields are set one by one, unless it names a new kind.
  const group = changes ?? (isObject(value) && !('kind' in value) ? value : {});
  const fields = Object.entries(group).map(([name, inner]) => ({ path: dotted([...path, name]), value: inner }));
  const settings = fields.length > 0 ? fields : [{ path: dotted(path), value }];
  const options = settings.map((setting) => `--set ${settingText(setting)}`).join(' ');
  return settings.every((setting) => /^[\w.=:/+{}-]+$/.test(settingText(setting))) ? `\`${options}\`` : undefined;
}

/** The correction as YAML within the mistake's group, or else with the group in which it belongs. */
function asYaml({ path, value, changes }: Correction, group: Path): string {
  const withoutBraces = (fields: unknown) => `\`${flowOf(fields).slice(2, -2)}\``;
  if (changes !== undefined) return withoutBraces(changes);
  // Every scenario has these two, and YAML refuses a key that comes twice.
  const existing = Math.max(sharedSteps(path, group), ['cluster', 'traffic'].includes(path[0] ?? '') ? 1 : 0);
  const home = path.slice(0, Math.min(existing, path.length - 1));
  const nest = (inner: unknown, step: string) => (/^\d+$/.test(step) ? [inner] : { [step]: inner });
  const yaml = withoutBraces(path.slice(home.length).reduceRight(nest, shortened(value)));
  if (dotted(home) === dotted(group)) return yaml;
  return `${yaml} ${home.length === 0 ? 'at the top' : `under ${dotted(home)}`} instead`;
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
