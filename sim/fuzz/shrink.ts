/** One step of shrinking: a smaller value, and the change that produced it. */
export interface ShrinkStep<T> {
  /** Identifies the change. The same change has the same id, whichever value it is applied to. */
  readonly change: string;
  readonly value: T;
}

/** One way to make a value smaller. */
export interface Reducer<T> {
  readonly name: string;
  /** Yields smaller values, the largest reduction first. It must be deterministic. */
  steps(value: T): Iterable<ShrinkStep<T>>;
}

export interface Shrunk<T> {
  readonly value: T;
  /** The number of times that the test ran. */
  readonly runs: number;
  /**
   * True if no single step of any reducer leads to a smaller value that still fails; false if the budget ran out first.
   */
  readonly minimal: boolean;
}

export interface ShrinkLimits {
  /** How often the test may run. */
  readonly budget: number;
  /** How many tests may run in parallel. The result does not depend on it. */
  readonly jobs?: number;
}

/**
 * Shrinks a failing value: takes the first step that still fails, and repeats until none does. With the parts of a list
 * as steps this is delta debugging (Zeller and Hildebrandt, "Simplifying and isolating failure-inducing input", IEEE
 * TSE 2002): the result is 1-minimal. A rejected change is retried only when no other succeeds, since retries seldom
 * help and would take most runs. Deterministic if `fails` is.
 *
 * @param identity - Returns the same text for equal values, so that no value is tested twice.
 */
export async function shrink<T>(
  value: T,
  reducers: readonly Reducer<T>[],
  identity: (value: T) => string,
  fails: (candidate: T) => Promise<boolean>,
  { budget, jobs = 1 }: ShrinkLimits,
): Promise<Shrunk<T>> {
  const test = memoizeTest(identity, fails);
  const tested = new Set([identity(value)]);
  const futile = new Set<string>();
  let smallest = value;
  for (;;) {
    const before = smallest;
    for (const { name, steps } of reducers) {
      for (let from: T | undefined; from !== smallest;) {
        from = smallest;
        const open = [...steps(from)].filter(
          (step) => !futile.has(`${name} ${step.change}`) && !tested.has(identity(step.value)),
        );
        for (const [position, step] of open.entries()) {
          if (tested.size > budget) return { value: smallest, runs: budget, minimal: false };
          tested.add(identity(step.value));
          for (const next of open.slice(position, position + jobs)) test(next.value);
          if (await test(step.value)) {
            smallest = step.value;
            break;
          }
          futile.add(`${name} ${step.change}`);
        }
      }
    }
    if (smallest !== before) continue;
    if (futile.size === 0) return { value: smallest, runs: tested.size - 1, minimal: true };
    futile.clear();
  }
}

/** Memoizes the test, so that values can be tested ahead of need and none runs twice. */
function memoizeTest<T>(
  identity: (value: T) => string,
  fails: (candidate: T) => Promise<boolean>,
): (candidate: T) => Promise<boolean> {
  const results = new Map<string, Promise<boolean>>();
  return (candidate) => {
    const id = identity(candidate);
    const known = results.get(id);
    if (known !== undefined) return known;
    const result = fails(candidate);
    // A test that ran ahead may reject without ever being awaited.
    result.catch(() => {});
    results.set(id, result);
    return result;
  };
}

/**
 * Yields each way to remove a chunk from a list, with the removed chunk: the whole list first, then halves, down to
 * single items.
 */
export function* chunkRemovals<T>(list: readonly T[]): Generator<readonly [fewer: T[], without: readonly T[]]> {
  for (let size = list.length; size >= 1; size = size > 1 ? Math.ceil(size / 2) : 0) {
    for (let from = 0; from < list.length; from += size)
      yield [[...list.slice(0, from), ...list.slice(from + size)], list.slice(from, from + size)];
  }
}

/**
 * Yields integers below `found`. It starts at `least` and halves the distance to `found` each time, ending at
 * `found − 1`.
 */
export function* smallerNumbers(found: number, least: number): Generator<number> {
  for (let gap = found - least; gap >= 1; gap = Math.floor(gap / 2)) yield found - gap;
}
