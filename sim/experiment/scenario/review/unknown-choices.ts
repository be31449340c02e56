import { isObject } from '../../../input/fields.ts';
import { families } from '../../schema/scenario-schema.ts';
import { ALGORITHM_AND_KIND_SYNONYMS, synonymsInName } from '../reference/synonyms.ts';
import {
  bestMatchesByWords,
  containsAllWords,
  findNearSpellings,
  hasSameWords,
  normalisedWordsOf,
} from '../reference/words.ts';
import { pathAfterVariantApplied } from './draft.ts';
import { classifySynonymMatch, type SettingMatch, type UnknownFieldQuery } from './field-search.ts';
import { fitsSchemaAfterCoercion } from './forms.ts';
import type { Correction, MatchKind, NameOrShapeIssue } from './issue.ts';
import {
  childOf,
  descriptionOf,
  fieldsOf,
  isWithin,
  matchingEnumValues,
  nameOf,
  rootNodeOf,
  type SettingNode,
  settingsBelow,
  type TaggedUnionMember,
  taggedUnionMembers,
  toDottedPath,
  type ValidationRootNode,
} from './schema-nodes.ts';

/** Words that only name what a fault hits, as in `zone-outage`. They are ignored, since `target` expresses that. */
const SUBJECTS = normalisedWordsOf(
  'node server machine host rack zone az osd data gateway metadata leader cluster traffic load key',
);
/** The word "network" is not simply ignored, because it may change the meaning: `network-down` is not a crash. */
const NETWORK = 'network';

/** A suggested algorithm or kind, with the extra fields that it needs to mean what the user wrote. */
type Meant = TaggedUnionMember & {
  readonly fields?: object | undefined;
  readonly remark?: string | undefined;
  readonly match: MatchKind;
};

/** Explains the name of an algorithm or a kind that the setting does not accept. */
export function explainUnknownChoice(root: ValidationRootNode, place: SettingNode, found: string): NameOrShapeIssue {
  const { path, value } = place;
  const choices = taggedUnionMembers(place.schema);
  const settings = settingsBelow(root);
  root.budget.spend('visit a value', settings.length);
  const correctionsAt = (to: SettingNode, meant = suggestChoices(found, taggedUnionMembers(to.schema))) =>
    meant.map(({ tag, name, summary, fields, match, remark }) => {
      const about = { path: to.path, meaning: summary, match, remark };
      if (!isObject(value)) return { ...about, value: name };
      const changes = { [tag]: name, ...unwritten(fields, value) };
      return { ...about, value: { ...value, ...changes }, changes: to === place ? changes : undefined };
    });
  const about = { kind: 'unknown-choice', path, found, accepted: choices.map(({ name }) => name) } as const;
  const here = correctionsAt(place);
  const homes = otherHomes(settings, place).map(([home, other]) => ({ home, corrections: correctionsAt(other) }));
  const elsewhere = homes.find(({ corrections }) => corrections.length > 0);
  if (here.length === 0 && elsewhere !== undefined) {
    // `ring` is a placement, but as a balancer it may well mean `ring-hash`.
    const longer = choices
      .filter(({ name }) => containsAllWords(normalisedWordsOf(name), normalisedWordsOf(found)))
      .map((choice): Meant => ({ ...choice, match: 'similar' }));
    const corrections = [...elsewhere.corrections, ...correctionsAt(place, longer)];
    return { kind: 'misplaced-choice', path, found, home: elsewhere.home, corrections };
  }
  // A value of the same name elsewhere in the schema takes precedence over a synonym.
  const namesakes = [
    ...valuesBeside(settings, place, found),
    ...homes.flatMap(({ corrections }) => corrections).filter(({ match }) => match === 'name'),
  ];
  const corrections =
    here[0]?.match === 'name' || namesakes.length === 0
      ? here
      : [...namesakes, ...here.map((each) => ({ ...each, changes: undefined }))];
  if (corrections.length > 0) return { ...about, corrections, remark: here[0]?.remark };
  const usual = synonymsInName(found, ALGORITHM_AND_KIND_SYNONYMS).flatMap(({ means }) =>
    choices.filter(({ name }) => means.includes(name)),
  );
  const ranked = new Set([...bestMatchesByWords(found, choices, ({ name, summary }) => [name, summary]), ...usual]);
  const nearest = [...ranked].map(({ name, summary }) => ({ name, meaning: summary }));
  return { ...about, corrections: [], nearest };
}

function unwritten(fields: object = {}, written: object = {}): object {
  return Object.fromEntries(Object.entries(fields).filter(([name]) => !(name in written)));
}

/** The settings of the same group that take this word as their value. */
function valuesBeside(settings: readonly SettingNode[], { path }: SettingNode, found: string): Correction[] {
  const groupOf = (setting: string) => setting.replace(/[^.]*$/, '');
  return settings
    .filter((setting) => groupOf(toDottedPath(setting.path)) === groupOf(pathAfterVariantApplied(path)))
    .flatMap((setting) =>
      matchingEnumValues(setting, found).map(
        (value): Correction => ({
          path: path[0] === 'variants' ? [...path.slice(0, 2), 'set', toDottedPath(setting.path)] : setting.path,
          value,
          meaning: descriptionOf(setting),
          match: 'similar',
        }),
      ),
    );
}

/** The algorithms or kinds that an unknown name may mean. */
export function suggestChoices(found: string, choices: readonly TaggedUnionMember[]): Meant[] {
  const bare = normalisedWordsOf(found)
    .filter((word) => ![...SUBJECTS, NETWORK].includes(word))
    .join(' ');
  const named = (some: readonly TaggedUnionMember[], match: MatchKind = 'name') =>
    some.map((choice): Meant => ({ ...choice, match }));
  const usual = synonymsInName(found, ALGORITHM_AND_KIND_SYNONYMS)
    .filter(({ rest }) => rest.every((word) => SUBJECTS.includes(word)))
    .map((entry) =>
      entry.means
        .flatMap((name) => choices.filter((choice) => choice.name === name))
        .map(
          (choice): Meant => ({
            ...choice,
            fields: entry.fields,
            remark: entry.remark,
            match: classifySynonymMatch(entry),
          }),
        ),
    );
  const likeliestFirst = [
    named(choices.filter(({ name }) => hasSameWords(found, name))),
    ...usual,
    named(
      choices.filter(({ name }) => hasSameWords(bare, name)),
      normalisedWordsOf(found).includes(NETWORK) ? 'similar' : 'name',
    ),
    named(findNearSpellings(found, choices, ({ name }) => name)),
  ];
  return likeliestFirst.find((meant) => meant.length > 0) ?? [];
}

/**
 * Interprets an unknown field as a kind or an algorithm, as in `zipf: 1.2`. Returns the unset settings that accept it,
 * each with its new value.
 */
export function interpretFieldAsChoice({ name, value, group, settings }: UnknownFieldQuery): SettingMatch[] {
  const free = settings.filter((place) => place.value === undefined && isWithin(place.path, group));
  return free.flatMap((place) =>
    suggestChoices(name, taggedUnionMembers(place.schema))
      .filter(({ match }) => match !== 'similar')
      .flatMap((choice) => {
        const bare = { [choice.tag]: choice.name };
        const fields = fieldsOf({ ...place, value: bare }).filter((field) => nameOf(field) !== choice.tag);
        const chosen = { ...bare, ...asFields(value, fields) };
        const isComplete = (choice.form.required ?? []).every((field) => field in chosen);
        const isUsed = value === true || Object.keys(chosen).length > 1;
        return isComplete && isUsed ? { ...place, value: chosen, match: choice.match } : [];
      }),
  );
}

/** Converts a value to the fields of a kind or an algorithm. A scalar is converted only if there is a single field. */
function asFields(value: unknown, [only, ...others]: readonly SettingNode[]): object {
  if (isObject(value)) return value;
  return only !== undefined && others.length === 0 && fitsSchemaAfterCoercion({ ...only, value })
    ? { [nameOf(only)]: value }
    : {};
}

/** The other settings where a misplaced name may belong: the faults or the phases, or another family of algorithms. */
function otherHomes(
  settings: readonly SettingNode[],
  { path }: SettingNode,
): (readonly [home: string, place: SettingNode])[] {
  const isFamily = (name: string) => families.some((family) => family === name);
  return settings.flatMap((setting) => {
    const home = nameOf(setting);
    if (isFamily(nameOf({ path })))
      return isFamily(home) ? [[home, { ...setting, path: [...path.slice(0, -1), home] }] as const] : [];
    if (!['faults', 'phases'].includes(home) || !/^\d+$/.test(nameOf({ path }))) return [];
    const next = childOf(setting, String(Array.isArray(setting.value) ? setting.value.length : 0));
    if (next === undefined) return [];
    const inVariant = [...path.slice(0, 2), 'set', setting.path.join('.'), '0'];
    return [[home, path[0] === 'variants' ? { ...next, path: inVariant } : next] as const];
  });
}

/** The algorithms and kinds that a name stands for, each with the setting that takes it. */
export function findAlgorithmsAndKinds(name: string): (Meant & { readonly path: string })[] {
  return settingsBelow(rootNodeOf({})).flatMap((setting) =>
    suggestChoices(name, taggedUnionMembers((childOf(setting, '0') ?? setting).schema)).map((choice) => ({
      ...choice,
      path: setting.path.join('.'),
    })),
  );
}
