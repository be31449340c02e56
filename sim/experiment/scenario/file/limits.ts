import { isDefinition } from '../../../algorithms/algorithm.ts';
import { FieldError } from '../../../base/errors.ts';
import { parseByteSize, parseDuration } from '../../../base/units.ts';
import { show } from '../../../input/fields.ts';
import { MAX_CORES, MAX_DISK_QUEUE_DEPTH } from '../../../simulator/spec.ts';
import { MAX_OBJECT_BYTES } from '../../../store/client/validate.ts';
import { MAX_DISKS } from '../../../topology/too-large.ts';

/** Limits on the sizes in a scenario. They are checked on the raw scenario, before anything of that size is built. */

/** Each variant is validated as a whole scenario, so this many take a few seconds. */
const MAX_VARIANTS = 2_000;
export const MAX_SCENARIO_SEEDS = 100_000;
export const MAX_NESTING = 100;
const MAX_YEARS = 10;
const YEAR_MS = 365 * 86_400_000;

const inEachLoad = (path: string) => [`traffic.${path}`, `traffic.loads.*.${path}`];
const inEachNode = (path: string) => [
  `cluster.*.${path}`,
  `cluster.data.overrides.*.${path}`,
  `cluster.data.groups.*.${path}`,
];
const OBJECT_SIZES = ['bytes', 'minBytes', 'medianBytes', 'smallBytes', 'largeBytes'].map((name) => `sizes.${name}`);

/** The maximum of a number, or the maximum length of a list, by path. `*` stands for any name or position. */
const MAX_COUNTS: readonly (readonly [most: number, ...paths: string[]])[] = [
  [MAX_DISKS, 'cluster.data.count', 'cluster.data.standby', 'cluster.zones'],
  [10_000, 'cluster.gateways.count'],
  [100_000, 'cluster.clients.count'],
  [1_000, 'cluster.metadata.standby'],
  [MAX_CORES, ...inEachNode('cpu.cores')],
  [MAX_DISK_QUEUE_DEPTH, ...inEachNode('disk.queueDepth')],
  [MAX_SCENARIO_SEEDS, 'seeds'],
  [MAX_VARIANTS, 'variants'],
  [10_000, 'traffic.loads', ...inEachLoad('phases')],
  [10_000_000, ...inEachLoad('arrivals.users')],
  [1_000_000, 'faults'],
];

/**
 * Checks a raw scenario's sizes. Values of a wrong type are left to the schema.
 *
 * @throws FieldError for the first size beyond its limit
 */
export function checkSizeLimits(file: string, raw: unknown): void {
  const refuse = (path: string, found: unknown, most: unknown) => {
    throw new FieldError([{ file, path, found: show(found), accepted: `at most ${most}` }]);
  };
  for (const [most, ...paths] of MAX_COUNTS) {
    for (const [path, value] of valuesAt(raw, paths)) {
      const count = isNested(value) ? Object.keys(value).length : value;
      if (typeof count === 'number' && count > most) refuse(path, count, most);
    }
  }
  const sweptVariants = valuesAt(raw, ['variants.*']).length * valuesAt(raw, ['sweep.*.*']).length;
  if (sweptVariants > MAX_VARIANTS) refuse('variants × values of the sweep', sweptVariants, MAX_VARIANTS);
  for (const [path, value] of valuesAt(raw, ['duration', 'checks.rest'])) {
    const ms = typeof value === 'string' ? parseDuration(value) : value;
    if (typeof ms === 'number' && ms > MAX_YEARS * YEAR_MS) refuse(path, value, `${MAX_YEARS} years`);
  }
  for (const [path, value] of valuesAt(raw, OBJECT_SIZES.flatMap(inEachLoad))) {
    const bytes = typeof value === 'string' ? parseByteSize(value) : value;
    if (typeof bytes === 'number' && bytes > MAX_OBJECT_BYTES) refuse(path, value, `${MAX_OBJECT_BYTES} bytes`);
  }
}

/**
 * Refuses a value that is nested too deeply or contains itself. A key such as `a.b` counts as two levels.
 *
 * @throws FieldError
 */
export function checkNesting(file: string, value: unknown, above: readonly string[] = []): void {
  if (above.length > MAX_NESTING) throw nestingDepthError(file, above.slice(0, 3).join('.'));
  if (!isNested(value) || isDefinition(value)) return;
  for (const [key, inner] of Object.entries(value)) checkNesting(file, inner, above.concat(key.split('.')));
}

export function nestingDepthError(file: string, path = ''): FieldError {
  const found = `more than ${MAX_NESTING} levels of nesting`;
  return new FieldError([{ file, path, found, accepted: `at most ${MAX_NESTING}` }]);
}

function valuesAt(root: unknown, paths: readonly string[]): (readonly [path: string, value: unknown])[] {
  const below = (value: unknown, [step, ...rest]: readonly string[], taken: string[]): ReturnType<typeof valuesAt> => {
    if (step === undefined) return [[taken.join('.'), value]];
    if (!isNested(value)) return [];
    return (step === '*' ? Object.keys(value) : [step]).flatMap((key) => below(value[key], rest, [...taken, key]));
  };
  return paths.flatMap((path) => below(root, path.split('.'), []));
}

export function isNested(value: unknown): value is Readonly<Record<string, unknown>> {
  if (typeof value !== 'object' || value === null) return false;
  return Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype;
}
