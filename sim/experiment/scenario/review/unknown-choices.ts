import { isObject } from '../../../input/fields.ts';
import { families } from '../../schema/scenario-schema.ts';
import { CHOICE_WORDS, usualWordsIn } from '../reference/usual-words.ts';
import { hasAll, isSameName, misspelt, rankedByWords, wordsOf } from '../reference/words.ts';
import { settingAt } from './draft.ts';
import { matchOf, type Search, type SettingMatch } from './field-search.ts';
import { fits } from './forms.ts';
import type { Correction, Match, NameIssue } from './issue.ts';
import {
  type Choice,
  childOf,
  choicesOf,
  dotted,
  fieldsOf,
  isWithin,
  meaningOf,
  nameOf,
  type Place,
  settingsBelow,
  type Top,
  topOf,
  valuesNamed,
} from './outline.ts';

/** Words that only say what a fault strikes, as in `zone-outage`. Its target says that. */
const SUBJECTS = wordsOf(
  'node server machine host rack zone az osd data gateway metadata leader cluster traffic load key',
);
/** This subject may change what a word means: `network-down` is no crash. */
const NETWORK = 'network';

/** A choice, with the fields that make it mean what the user wrote. */
type Meant = Choice & {
  readonly fields?: object | undefined;
  readonly remark?: string | undefined;
  readonly match: Match;
};

/** Explains the name of an algorithm or a kind that its place does not have. */
export function unknownChoice(top: Top, place: Place, found: string): NameIssue {
  const { path, value } = place;
  const choices = choicesOf(place.schema);
  const settings = settingsBelow(top);
  top.budget.spend('visit a value', settings.length);
  const correctionsAt = (to: Place, meant = meantChoices(found, choicesOf(to.schema))) =>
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
      .filter(({ name }) => hasAll(wordsOf(name), wordsOf(found)))
      .map((choice): Meant => ({ ...choice, match: 'similar' }));
    const corrections = [...elsewhere.corrections, ...correctionsAt(place, longer)];
    return { kind: 'misplaced-choice', path, found, home: elsewhere.home, corrections };
  }
  // A word that the schema has elsewhere comes before what other systems mean by it.
  const namesakes = [
    ...valuesBeside(settings, place, found),
    ...homes.flatMap(({ corrections }) => corrections).filter(({ match }) => match === 'name'),
  ];
  const corrections =
    here[0]?.match === 'name' || namesakes.length === 0
      ? here
      : [...namesakes, ...here.map((each) => ({ ...each, changes: undefined }))];
  if (corrections.length > 0) return { ...about, corrections, remark: here[0]?.remark };
  const usual = usualWordsIn(found, CHOICE_WORDS).flatMap(({ means }) =>
    choices.filter(({ name }) => means.includes(name)),
  );
  const ranked = new Set([...rankedByWords(found, choices, ({ name, summary }) => [name, summary]), ...usual]);
  const nearest = [...ranked].map(({ name, summary }) => ({ name, meaning: summary }));
  return { ...about, corrections: [], nearest };
}

function unwritten(fields: object = {}, written: object = {}): object {
  return Object.fromEntries(Object.entries(fields).filter(([name]) => !(name in written)));
}

/** The settings of the same group that take this word as their value. */
function valuesBeside(settings: readonly Place[], { path }: Place, found: string): Correction[] {
  const groupOf = (setting: string) => setting.replace(/[^.]*$/, '');
  return settings
    .filter((setting) => groupOf(dotted(setting.path)) === groupOf(settingAt(path)))
    .flatMap((setting) =>
      valuesNamed(setting, found).map(
        (value): Correction => ({
          path: path[0] === 'variants' ? [...path.slice(0, 2), 'set', dotted(setting.path)] : setting.path,
          value,
          meaning: meaningOf(setting),
          match: 'similar',
        }),
      ),
    );
}

/** The choices that a name may mean. */
export function meantChoices(found: string, choices: readonly Choice[]): Meant[] {
  const bare = wordsOf(found)
    .filter((word) => ![...SUBJECTS, NETWORK].includes(word))
    .join(' ');
  const named = (some: readonly Choice[], match: Match = 'name') => some.map((choice): Meant => ({ ...choice, match }));
  const usual = usualWordsIn(found, CHOICE_WORDS)
    .filter(({ rest }) => rest.every((word) => SUBJECTS.includes(word)))
    .map((entry) =>
      entry.means
        .flatMap((name) => choices.filter((choice) => choice.name === name))
        .map((choice): Meant => ({ ...choice, fields: entry.fields, remark: entry.remark, match: matchOf(entry) })),
    );
  const likeliestFirst = [
    named(choices.filter(({ name }) => isSameName(found, name))),
    ...usual,
    named(
      choices.filter(({ name }) => isSameName(bare, name)),
      wordsOf(found).includes(NETWORK) ? 'similar' : 'name',
    ),
    named(misspelt(found, choices, ({ name }) => name)),
  ];
  return likeliestFirst.find((meant) => meant.length > 0) ?? [];
}

/** Reads a field as a kind or an algorithm, as in `zipf: 1.2`. Returns the free settings that have it, filled in. */
export function choicesNamedBy({ name, value, group, settings }: Search): SettingMatch[] {
  const free = settings.filter((place) => place.value === undefined && isWithin(place.path, group));
  return free.flatMap((place) =>
    meantChoices(name, choicesOf(place.schema))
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

/** A bare value can only mean a choice's single field. */
function asFields(value: unknown, [only, ...others]: readonly Place[]): object {
  if (isObject(value)) return value;
  return only !== undefined && others.length === 0 && fits({ ...only, value }) ? { [nameOf(only)]: value } : {};
}

/** Where else such a name may belong: an entry among the faults or the phases, an algorithm in another family. */
function otherHomes(settings: readonly Place[], { path }: Place): (readonly [home: string, place: Place])[] {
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
export function findChoices(name: string): (Meant & { readonly path: string })[] {
  return settingsBelow(topOf({})).flatMap((setting) =>
    meantChoices(name, choicesOf((childOf(setting, '0') ?? setting).schema)).map((choice) => ({
      ...choice,
      path: setting.path.join('.'),
    })),
  );
}
