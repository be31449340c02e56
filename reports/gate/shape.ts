import { z } from 'zod';
import { formatList } from '../answer/format.ts';

/** A scenario's shape: every setting that affects its runs, keyed by a path such as `traffic.rate` or `faults.0.at`. */
export const shapeSchema = z.record(z.string(), z.union([z.string(), z.number(), z.boolean(), z.null()]));
type Shape = z.infer<typeof shapeSchema>;

/** Flattens a JSON value into a map from dotted paths to primitive values. */
export function flattenJson(value: unknown, path = ''): Shape {
  if (typeof value === 'object' && value !== null)
    return Object.assign(
      {},
      ...Object.entries(value).map(([name, part]) => flattenJson(part, path === '' ? name : `${path}.${name}`)),
    );
  const leaf = shapeSchema.valueType.safeParse(value);
  return leaf.success ? { [path]: leaf.data } : {};
}

/** The digest that follows the name of a custom algorithm. */
const FILE_DIGEST = /, sha256 [0-9a-f]{16}(?=\))/;

/**
 * Whether two scenarios differ in the files of their custom algorithms, and in nothing else. Such a change is what the
 * gate is meant to judge, so it leaves the runs comparable.
 */
export function differOnlyInAlgorithms(base: Shape | undefined, head: Shape | undefined): boolean {
  if (base === undefined || head === undefined) return false;
  const plain = (value: Shape[string] | undefined) =>
    typeof value === 'string' ? value.replace(FILE_DIGEST, '') : value;
  const paths = Object.keys({ ...base, ...head }).filter((path) => base[path] !== head[path]);
  return paths.length > 0 && paths.every((path) => plain(base[path]) === plain(head[path]));
}

/** The number of changes that a message lists. */
const MAX_LISTED = 4;

/** Describes the settings that differ between two scenarios; '' if none do. */
export function describeChanges(base: Shape, head: Shape): string {
  const paths = [...new Set([...Object.keys(base), ...Object.keys(head)])].filter((path) => base[path] !== head[path]);
  const phrases = paths.slice(0, MAX_LISTED).map((path) => {
    const before = base[path];
    const now = head[path];
    if (before === undefined) return `${path} ${now}, which was not there`;
    return now === undefined ? `${path} ${before} is gone` : `${path} ${before} → ${now}`;
  });
  return formatList(paths.length > MAX_LISTED ? [...phrases, `${paths.length - MAX_LISTED} more`] : phrases);
}
