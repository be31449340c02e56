import { sumOf } from '../../base/collections.ts';
import { FieldError, type FieldIssue } from '../../base/errors.ts';
import { show } from '../../input/fields.ts';
import type { FaultSpec } from '../../simulator/faults/fault.ts';
import { MAX_DISKS } from '../../topology/too-large.ts';
import { addedCountSchema, addsByCount } from '../cluster/added-nodes.ts';
import { targetsIn } from '../cluster/fault-targets.ts';
import { validationOnlyFaultRegistry } from './faults.ts';

/** Limits on what faults add up to when they repeat. */

type Fault = Readonly<Record<string, unknown>>;

/** Each repeat is a fault of its own in every variant and record. */
const MAX_REPEATS_IN_ALL = 100_000;
const MAX_TARGETS = 1_000_000;
const MAX_DAMAGES = 10_000_000;
const MAX_CYCLES = 10_000_000;

export interface RepeatedFault {
  readonly fault: Fault;
  /** How often it strikes, the first time included. */
  readonly times: number;
}

interface Total {
  /** The field of a fault that an error points to. */
  readonly field: string;
  readonly noun: string;
  readonly most: number;
  /** What the scenario has without any fault. */
  readonly start?: number;
  /** What one strike adds. Values of a wrong type count as nothing, and are left to the schema. */
  amountOf(fault: Fault): number;
}

const numberOrZero = (value: unknown) => (typeof value === 'number' && value > 0 ? value : 0);

function totalsOf(dataNodes: number): Total[] {
  return [
    {
      field: 'count',
      noun: 'data nodes',
      most: MAX_DISKS,
      start: dataNodes,
      amountOf: (fault) => (addsByCount(fault) ? (addedCountSchema.safeParse(fault['count']).data ?? 0) : 0),
    },
    { field: 'target', noun: 'named targets', most: MAX_TARGETS, amountOf: (fault) => targetsIn([fault]).length },
    { field: 'flips', noun: 'flips', most: MAX_DAMAGES, amountOf: ({ flips }) => numberOrZero(flips) },
    { field: 'writes', noun: 'writes', most: MAX_DAMAGES, amountOf: ({ writes }) => numberOrZero(writes) },
  ];
}

/**
 * Checks the written faults, before any repeat or node is built.
 *
 * @param dataNodes - Those of the cluster, before any are added.
 * @throws UserError that names the fault with the largest part in a total beyond its limit
 */
export function checkFaultTotals(faults: readonly RepeatedFault[], dataNodes: number, file: string): void {
  const repeating = faults.filter(({ times }) => times > 1);
  const strikes = sumOf(repeating, ({ times }) => times);
  if (strikes > MAX_REPEATS_IN_ALL)
    throw new FieldError([
      {
        file,
        path: 'faults',
        found: `${repeating.length} faults with \`every\`, which strike ${strikes} times within \`duration\``,
        accepted: `at most ${MAX_REPEATS_IN_ALL} times in all`,
      },
    ]);
  for (const { field, noun, most, start = 0, amountOf } of totalsOf(dataNodes)) {
    const parts = faults.map(({ fault, times }, position) => ({ fault, times, position, amount: amountOf(fault) }));
    const total = start + sumOf(parts, ({ amount, times }) => amount * times);
    // A cluster that is too large by itself has its own error.
    if (total <= most || start > most) continue;
    const { fault, times, position, amount } = parts.reduce((a, b) =>
      b.amount * b.times > a.amount * a.times ? b : a,
    );
    const repeats = times === 1 ? '' : `, ${times} times within \`duration\` (every: ${String(fault['every'])})`;
    const others = [
      ...(start > 0 ? [`the ${start} of the cluster`] : []),
      ...(total > start + amount * times ? ['the other faults'] : []),
    ];
    const beside = others.length === 0 ? '' : ` with ${others.join(' and ')}`;
    throw new FieldError([
      {
        file,
        path: `faults.${position}.${field}`,
        found: `${show(fault[field])}${repeats}, which makes ${total} ${noun}${beside}`,
        accepted: `at most ${most} in all`,
      },
    ]);
  }
}

/** Finds the faults, such as `flap`, whose own interval is so short that a trial which ends at `endMs` would hang. */
export function cycleIssuesOf(faults: readonly FaultSpec[], endMs: number): FieldIssue[] {
  const kinds = validationOnlyFaultRegistry().kinds();
  const activeMs = new Map<number, number>();
  for (const [position, { repeatOf = position, atMs, durationMs = Infinity }] of faults.entries())
    activeMs.set(repeatOf, (activeMs.get(repeatOf) ?? 0) + Math.max(0, Math.min(durationMs, endMs - atMs)));
  return faults.flatMap((fault, position) => {
    const fields = kinds.find(({ kind }) => kind === fault.kind)?.cycleFields ?? [];
    const cycleMs = sumOf(fields, (field) => numberOrZero(fault[field]));
    const cycles = cycleMs > 0 ? Math.round((activeMs.get(position) ?? 0) / cycleMs) : 0;
    if (cycles <= MAX_CYCLES) return [];
    const found = fields.map((field) => `${field}: ${show(fault[field])}`).join(' and ');
    return {
      path: `faults.${position}`,
      found: `${found}, which makes ${cycles} cycles while it lasts`,
      accepted: `at most ${MAX_CYCLES}`,
    };
  });
}
