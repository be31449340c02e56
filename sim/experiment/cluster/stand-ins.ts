import type { Rewritten } from '../warning.ts';

/** The number of data nodes that a scenario generates, without standbys. */
export interface SyntheticNodes {
  readonly count: number;
  readonly standby: number;
}

/** Faults as a scenario's author writes them. */
type Faults = readonly Readonly<Record<string, unknown>>[];

/** Fields of a fault that name nodes. */
const GROUPS = ['target', 'other'];

/**
 * The faults of a scenario whose data nodes were replaced by a real cluster of `count` nodes. Standby nodes still come after all
 * others. If a fault names a node that the cluster lacks, the last node that no fault names takes its place, so that two faults
 * do not strike the same node.
 */
export function withStandIns(
  faults: Faults,
  before: SyntheticNodes,
  count: number,
): { faults: Faults } & Pick<Rewritten, 'warnings'> {
  const named = new Set(faults.flatMap((fault) => GROUPS.flatMap((group) => namesIn(fault[group]))));
  const free = Array.from({ length: count }, (_, i) => `data-${count - i}`);
  const unnamed = free.filter((name) => !named.has(name));
  const standIns = new Map<string, string>();
  for (const name of named) {
    const number = numberOf(name);
    if (number > before.count && number <= before.count + before.standby)
      standIns.set(name, `data-${count + number - before.count}`);
    else if (number > count && number <= before.count)
      standIns.set(name, unnamed.shift() ?? free[standIns.size % count] ?? name);
  }
  const warnings = faults.flatMap((fault, position) =>
    GROUPS.flatMap((group) =>
      namesIn(fault[group])
        .filter((name) => numberOf(name) <= before.count && standIns.has(name))
        .map((name) => ({
          path: `faults.${position}.${group}`,
          message: `the imported cluster has no ${name}; ${standIns.get(name)} stands in for it`,
        })),
    ),
  );
  const renamed = faults.map((fault) => ({
    ...fault,
    ...Object.fromEntries(
      GROUPS.filter((group) => group in fault).map((group) => [group, replaced(fault[group], standIns)]),
    ),
  }));
  return { faults: renamed, warnings };
}

function namesIn(selector: unknown): readonly string[] {
  if (typeof selector === 'string') return Number.isNaN(numberOf(selector)) ? [] : [selector];
  if (Array.isArray(selector)) return selector.flatMap(namesIn);
  return isDraw(selector) ? namesIn(selector.of) : [];
}

function replaced(selector: unknown, standIns: ReadonlyMap<string, string>): unknown {
  if (typeof selector === 'string') return standIns.get(selector) ?? selector;
  if (Array.isArray(selector)) return selector.map((part) => replaced(part, standIns));
  return isDraw(selector) ? { ...selector, of: replaced(selector.of, standIns) } : selector;
}

function isDraw(selector: unknown): selector is { readonly of: unknown } {
  return typeof selector === 'object' && selector !== null && 'of' in selector;
}

/** 8 for `data-8`; NaN for other selectors. */
function numberOf(name: string): number {
  return Number(/^data-(\d+)$/.exec(name)?.[1]);
}
