import { propertiesOf } from '../../../base/collections.ts';
import { isObject } from '../../../input/fields.ts';
import { isWithin, type Path, toDottedPath } from './schema-nodes.ts';

const DATA = { count: 64 };
const LOAD = String.raw`traffic(\.loads\.[^.]+)?`;

/** Valid placeholders for required settings, and for list items whose removal would shift later indices. */
const STAND_INS: readonly (readonly [path: string, value: unknown])[] = [
  ['duration', '1d'],
  ['cluster', { data: DATA }],
  ['cluster.data', DATA],
  ['cluster.data.count', DATA.count],
  ['cluster.(replication|writeQuorum)', 1],
  [LOAD, { rate: 100 }],
  [String.raw`${LOAD}.phases.\d+`, { kind: 'hot-key', at: 0, share: 0 }],
  [String.raw`faults.\d+.at`, 0],
  [String.raw`faults.\d+.target`, 'data-1'],
];

/**
 * A working copy of an invalid scenario. Each error is corrected or set aside in it, so that it hides no other error.
 */
export class ScenarioWorkingCopy {
  #value: unknown;
  readonly #moves: { readonly from: Path; readonly to: Path }[] = [];
  readonly #setAside: Path[] = [];

  constructor(value: unknown) {
    this.#value = value;
  }

  get value(): unknown {
    return this.#value;
  }

  at(path: Path): unknown {
    return path.reduce<unknown>(
      (node, step) => (Object.hasOwn(propertiesOf(node), step) ? propertiesOf(node)[step] : undefined),
      this.#value,
    );
  }

  /** The original path of the value that corrections have moved to this path. */
  originOf(path: Path): Path {
    return this.#moves.reduceRight(
      (now, { from, to }) => (isWithin(now, to) ? [...from, ...now.slice(to.length)] : now),
      path,
    );
  }

  /**
   * Replaces the value at `from` with `value` at `to`. If a group already exists at `to`, the fields are merged into
   * it.
   */
  correct(from: Path, to: Path, value: unknown): void {
    if (from.length === to.length && isWithin(from, to)) {
      this.#trackNamedItems(from, value);
      this.#put(to, value);
      return;
    }
    this.#put(from, Array.isArray(this.at(from.slice(0, -1))) ? standInFor(from, {}) : undefined);
    const present = this.at(to);
    const isMerged = isObject(present) && isObject(value);
    const parts = isMerged ? Object.keys(value).map((name) => [name]) : [[]];
    for (const part of parts) this.#moves.push({ from: [...from, ...part], to: [...to, ...part] });
    this.#put(to, isMerged ? { ...present, ...value } : value);
  }

  /**
   * Removes a value or replaces it with a placeholder. If that was already tried or is impossible, the parent group is
   * set aside instead.
   */
  setAside(path: Path): void {
    if (path.length === 0) return;
    const group = path.slice(0, -1);
    const standIn = standInFor(path, this.at(path));
    const isRemovable = this.at(path) !== undefined && !Array.isArray(this.at(group));
    if (
      this.#setAside.some((each) => toDottedPath(each) === toDottedPath(path)) ||
      (standIn === undefined && !isRemovable)
    ) {
      this.setAside(group);
      return;
    }
    this.#setAside.push(path);
    this.#put(path, standIn);
  }

  /** Removes a group that corrections have emptied, unless the scenario requires it. */
  prune(path: Path): void {
    const value = this.at(path);
    const isNeeded = path[0] === 'variants' ? isVariantRootPath(path) : standInFor(path, value) !== undefined;
    if (path.length === 0 || isNeeded || !isObject(value) || Object.keys(value).length > 0) return;
    this.#put(path, undefined);
    this.prune(path.slice(0, -1));
  }

  /** The paths of the values that were removed or replaced with placeholders. */
  get gaps(): readonly Path[] {
    return this.#setAside;
  }

  /**
   * Records the new paths of variants and loads when a list or a bare group of them is converted to a group by name.
   */
  #trackNamedItems(path: Path, group: unknown): void {
    const items = this.at(path);
    if (!isObject(group) || !(Array.isArray(items) || 'loads' in group)) return;
    const holder = 'loads' in group ? [...path, 'loads'] : path;
    for (const [key, item] of Object.entries(propertiesOf(items))) {
      const name = Array.isArray(items) ? String(propertiesOf(item)['name']) : key;
      this.#moves.push({ from: [...path, key], to: [...holder, name] });
    }
  }

  #put(path: Path, value: unknown): void {
    this.#value = withValue(this.#value, path, value);
  }
}

/** The path that a value has once its variant is applied. */
export function pathAfterVariantApplied(path: Path): string {
  if (path[0] !== 'variants' || path.length < 3) return toDottedPath(path);
  return toDottedPath(path[2] === 'set' ? path.slice(3) : ['cluster', ...path.slice(2)]);
}

export function isVariantRootPath(path: Path): boolean {
  return path[0] === 'variants' && path.length === 2;
}

function standInFor(path: Path, written: unknown): unknown {
  if (isVariantRootPath(path)) return {};
  const setting = pathAfterVariantApplied(path);
  if (!/^faults\.\d+$/.test(setting))
    return STAND_INS.find(([pattern]) => new RegExp(`^${pattern}$`).test(setting))?.[1];
  // A fault's time and target can be checked whatever else is wrong with it.
  const { at = 0, target = 'data-1' } = isObject(written) ? written : {};
  return { kind: 'crash', at, target };
}

/** A copy with one value replaced, or removed if it is undefined. */
export function withValue(node: unknown, [step, ...rest]: Path, value: unknown): unknown {
  if (step === undefined) return value;
  const inner = withValue(propertiesOf(node)[step], rest, value);
  if (Array.isArray(node) || (node === undefined && step === '0'))
    return Object.assign([...(node ?? [])], { [step]: inner });
  const fields = Object.entries({ ...(isObject(node) && node), [step]: inner });
  return Object.fromEntries(fields.filter(([, each]) => each !== undefined));
}
