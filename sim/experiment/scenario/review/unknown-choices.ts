import { isObject } from '../../../input/fields.ts';
import { families } from '../../schema/scenario-schema.ts';
import { CHOICE_WORDS, usualWordsIn } from '../reference/usual-words.ts';
import { isSameName, misspelt, rankedByWords, wordsOf } from '../reference/words.ts';
import { MAX_OFFERS, type Search } from './field-search.ts';
import { fits } from './forms.ts';
import type { Correction, Misnomer } from './mistake.ts';
import {
  type Choice,
  childOf,
  choicesOf,
  fieldsOf,
  isWithin,
  nameOf,
  type Place,
  settingsBelow,
  topOf,
} from './outline.ts';

/** Words that only say what a fault strikes, as in `zone-outage`. Its target says that. */
const SUBJECTS = wordsOf(
  'node server machine host rack zone az osd data gateway metadata leader cluster network traffic load key',
);

/** A choice, with the fields that make it mean what the user wrote. */
type Meant = Choice & {
  readonly fields?: object | undefined;
  readonly remark?: string | undefined;
  readonly isOtherWord?: true;
};

/** Explains the name of an algorithm or a kind that its place does not have. */
export function unknownChoice(top: Place, place: Place, found: string): Misnomer {
  const { path, value } = place;
  const choices = choicesOf(place.schema);
  const correctionsAt = (to: Place, meant: readonly Meant[]) =>
    meant.map(({ tag, name, summary, fields, isOtherWord }): Correction => {
      const meaning = isOtherWord && summary;
      if (!isObject(value)) return { path: to.path, value: name, meaning };
      const changes = { [tag]: name, ...unwritten(fields, value) };
      return { path: to.path, value: { ...value, ...changes }, changes: to === place ? changes : undefined, meaning };
    });
  const about = { kind: 'unknown-choice', path, found, accepted: choices.map(({ name }) => name) } as const;
  const meant = meantChoices(found, choices);
  if (meant.length > 0) return { ...about, corrections: correctionsAt(place, meant), remark: meant[0]?.remark };
  for (const [home, other] of otherHomes(top, place)) {
    const there = correctionsAt(other, meantChoices(found, choicesOf(other.schema)));
    if (there.length > 0) return { kind: 'misplaced-choice', path, found, home, corrections: there };
  }
  const usual = usualWordsIn(found, CHOICE_WORDS).flatMap(({ means }) =>
    choices.filter(({ name }) => means.includes(name)),
  );
  const ranked = new Set([...rankedByWords(found, choices, ({ name, summary }) => [name, summary]), ...usual]);
  const nearest = [...ranked].slice(0, MAX_OFFERS).map(({ name, summary }) => ({ name, meaning: summary }));
  return { ...about, corrections: [], nearest };
}

function unwritten(fields: object = {}, written: object = {}): object {
  return Object.fromEntries(Object.entries(fields).filter(([name]) => !(name in written)));
}

/** The choices that a name surely means. */
export function meantChoices(found: string, choices: readonly Choice[]): Meant[] {
  const bare = wordsOf(found)
    .filter((word) => !SUBJECTS.includes(word))
    .join(' ');
  const usual = usualWordsIn(found, CHOICE_WORDS)
    .filter(({ rest }) => rest.every((word) => SUBJECTS.includes(word)))
    .map(({ means, fields, remark }) =>
      means
        .flatMap((name) => choices.filter((choice) => choice.name === name))
        .map((choice): Meant => ({ ...choice, fields, remark, isOtherWord: true })),
    );
  const likeliestFirst = [
    choices.filter(({ name }) => isSameName(found, name)),
    ...usual,
    choices.filter(({ name }) => isSameName(bare, name)),
    misspelt(found, choices, ({ name }) => name),
  ];
  return likeliestFirst.find((meant) => meant.length > 0) ?? [];
}

/** Reads a field as a kind or an algorithm, as in `zipf: 1.2`. Returns the free settings that have it, filled in. */
export function choicesNamedBy({ name, value, group, settings }: Search): Place[] {
  const free = settings.filter((place) => place.value === undefined && isWithin(place.path, group));
  return free.flatMap((place) =>
    meantChoices(name, choicesOf(place.schema)).flatMap((choice) => {
      const bare = { [choice.tag]: choice.name };
      const fields = fieldsOf({ ...place, value: bare }).filter((field) => nameOf(field) !== choice.tag);
      const chosen = { ...bare, ...asFields(value, fields) };
      const isComplete = (choice.form.required ?? []).every((field) => field in chosen);
      const isUsed = value === true || Object.keys(chosen).length > 1;
      return isComplete && isUsed ? { ...place, value: chosen } : [];
    }),
  );
}

/** A bare value can only mean a choice's single field. */
function asFields(value: unknown, [only, ...others]: readonly Place[]): object {
  if (isObject(value)) return value;
  return only !== undefined && others.length === 0 && fits({ ...only, value }) ? { [nameOf(only)]: value } : {};
}

/** Where else such a name may belong: an entry among the faults or the phases, an algorithm in another family. */
function otherHomes(top: Place, { path }: Place): (readonly [home: string, place: Place])[] {
  const isFamily = (name: string) => families.some((family) => family === name);
  return settingsBelow(top).flatMap((setting) => {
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
