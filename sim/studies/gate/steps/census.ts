import { Session } from 'node:inspector';
import type { Census } from '../../../../reports/gate/judge/retained.ts';
import type { BundleSourceMap } from './bundle.ts';
import { scopesOf, variablesOf } from './closures.ts';
import { type FieldEntry, privateFields } from './private-fields.ts';

/** This many bytes or characters count as one entry. Names and ids are shorter, so their length does not matter. */
const ENTRY_BYTES = 64;

const OUTER_SCOPES = ['Module', 'Script', 'Global'];

const NO_FIELDS = { file: '', fields: [] };

type Tally = Census[string];

/**
 * Counts the objects and entries that the code of some files holds, by the nearest field or variable on the way to
 * them. Unlike a snapshot of the heap it sees small numbers in collections, and does not depend on the version of V8.
 */
export class CensusTaker {
  readonly #session = new Session();
  readonly #bundle: BundleSourceMap;
  readonly #exported: object;
  readonly #paths: RegExp;
  readonly #constants = new WeakMap<object, FieldEntry[]>();
  readonly #classFiles = new Map<unknown, string>();

  /** @param exported - Any function of the bundle: it leads to the variables at the top level. */
  constructor(bundle: BundleSourceMap, exported: object, paths: RegExp) {
    this.#bundle = bundle;
    this.#exported = exported;
    this.#session.connect();
    this.#paths = paths;
  }

  /** Objects of the bundle's other files are passed without counting: a timer may be all that holds an operation. */
  take(root: object): Census {
    const census: Census = {};
    const counted = new Set<object>();
    const opened = new Set<object>();
    const queue: [object, Tally | undefined][] = [];
    const reach = (value: unknown, tally: Tally | undefined) => {
      if (tally && typeof value === 'string') tally.count += Math.floor(value.length / ENTRY_BYTES);
      if (!isObject(value) || counted.has(value)) return;
      if (tally) {
        counted.add(value);
        tally.count++;
      }
      queue.push([value, tally]);
    };
    const hold = ([name, value]: FieldEntry, file: string) => {
      if (!isObject(value) && typeof value !== 'string') return;
      if (!this.#paths.test(file)) return reach(value, undefined);
      const place = `${name} in ${file}`;
      census[place] ??= { count: 0, holders: 0 };
      census[place].holders++;
      reach(value, census[place]);
    };

    for (const [field, file] of this.#topVariables()) hold(field, file);
    reach(root, undefined);
    for (const [object, tally] of queue) {
      const isNew = !opened.has(object);
      opened.add(object);
      if (isNew) {
        const { file, fields } = this.#fieldsOf(object);
        for (const field of fields) hold(field, file);
      }
      if (!isNew && !tally) continue;
      const { entries, values } = contentOf(object);
      if (tally) tally.count += entries;
      for (const value of values) reach(value, tally);
    }
    return census;
  }

  *#topVariables(): Generator<[FieldEntry, string]> {
    const top = scopesOf(this.#session, this.#exported).find(({ description }) => description === 'Module');
    if (top === undefined) throw new Error(`V8 gave no variables of ${this.#bundle.url}`);
    for (const field of variablesOf(top)) {
      const file = this.#bundle.variables.get(field[0]) ?? '';
      if (this.#paths.test(file)) yield [field, file];
    }
  }

  /** The fields of an instance, the static fields of a class, or the variables of a closure. */
  #fieldsOf(object: object): { file: string; fields: FieldEntry[] } {
    if (typeof object !== 'function') {
      const maker = Object.getPrototypeOf(object)?.constructor;
      if (typeof maker !== 'function') return NO_FIELDS;
      const file = this.#classFiles.getOrInsertComputed(maker, () => this.#bundle.fileOf(String(maker)));
      return { file, fields: file === '' ? [] : membersOf(object, maker.name) };
    }
    const code = String(object);
    // Only a function at the top level ends without indent, and it has no variables of its own.
    if (code.startsWith('function') && code.endsWith('\n}')) return NO_FIELDS;
    const file = this.#bundle.fileOf(code);
    if (!this.#paths.test(file)) return NO_FIELDS;
    return { file, fields: code.startsWith('class ') ? membersOf(object, object.name) : this.#captured(object, file) };
  }

  /** V8 takes milliseconds for each closure, so constants are read once. */
  #captured(closure: object, file: string): FieldEntry[] {
    const variables =
      this.#constants.get(closure) ??
      scopesOf(this.#session, closure)
        .filter(({ description }) => !OUTER_SCOPES.includes(description))
        .flatMap(variablesOf);
    if (!variables.some(([name]) => this.#bundle.mayChange(name, file))) this.#constants.set(closure, variables);
    return variables;
  }
}

function membersOf(object: object, className: string): FieldEntry[] {
  // esbuild adds to the name of a class that refers to itself, or that has a namesake.
  const written = className.replace(/^_|\d$/g, '');
  return [...plainFields(object), ...privateFields(object)].map(([name, value]) => [`${written}.${name}`, value]);
}

/** What a collection holds. A plain object may serve as one. */
function contentOf(object: object): { entries: number; values: readonly unknown[] } {
  if (object instanceof Map) return { entries: object.size, values: [...object.keys(), ...object.values()] };
  if (object instanceof Set) return { entries: object.size, values: [...object] };
  if (ArrayBuffer.isView(object)) return { entries: Math.floor(object.byteLength / ENTRY_BYTES), values: [] };
  if (Array.isArray(object)) return { entries: object.length, values: Object.values(object) };
  const isPlain = [Object.prototype, null].includes(Object.getPrototypeOf(object));
  const values = isPlain ? plainFields(object).map((field) => field[1]) : [];
  return { entries: values.length, values };
}

/** Calls no getter. */
function plainFields(object: object): FieldEntry[] {
  return Object.keys(object).map((name) => [name, Object.getOwnPropertyDescriptor(object, name)?.value]);
}

function isObject(value: unknown): value is object {
  return typeof value === 'function' || (typeof value === 'object' && value !== null);
}
