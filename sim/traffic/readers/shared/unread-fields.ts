import { isObject } from './json-line.ts';
import { isIrrelevant } from './vocabulary.ts';

/** Matches the paths under which servers log HTTP headers. */
const HEADER = /^(?:.*[hH]eaders?\.|(?:request|downstream|origin)_(?=[A-Z]))/;
/** The few headers that say which bytes a request touches, or where they are stored. */
const RELEVANT_HEADER = /cache(?:-status)?$|copy-source|storage-class|content-encoding|upload-offset|sampl/i;
/** A limit on distinct paths, since clients can choose any names for headers. */
const MAX_PATHS = 1_000;
const MAX_DEPTH = 3;

/** The fields that have been classified. A nested object whose fields matter has a map of its own. */
type Seen = Map<string, Seen | 'judged'>;

/** Collects the fields of a server's JSON lines that hold a value, and are neither read nor known to be irrelevant. */
export class UnreadFields {
  readonly paths: string[] = [];
  readonly #known: ReadonlySet<string>;
  readonly #seen: Seen = new Map();
  #count = 0;

  /** @param known - Paths such as `api.name`, each with all that is below it. */
  constructor(known: readonly string[]) {
    this.#known = new Set(known.map((path) => path.replace(/\.0$/, '')));
  }

  add(object: Readonly<Record<string, unknown>>, seen = this.#seen, above: readonly string[] = []): void {
    for (const name in object) {
      const value = object[name];
      if (value && !seen.has(name) && this.#count++ < MAX_PATHS)
        seen.set(name, this.#classify([...above, name], value));
      const inner = seen.get(name);
      if (inner instanceof Map && isObject(value)) this.add(value, inner, [...above, name]);
    }
  }

  #classify(names: readonly string[], value: unknown): Seen | 'judged' {
    const path = names.join('.');
    if (this.#known.has(path)) return 'judged';
    if (HEADER.test(path) ? !RELEVANT_HEADER.test(path) : isIrrelevant(names.at(-1) ?? '')) return 'judged';
    if (isObject(value) && !Array.isArray(value) && names.length < MAX_DEPTH) return new Map();
    this.paths.push(path);
    return 'judged';
  }
}
