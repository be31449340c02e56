import { formatMs, formatNumber } from '../../answer/format.ts';

/** An event that a node reported during a trial. */
export interface LoggedEvent {
  /** Scenario time, which is negative while the store is filled. */
  readonly atMs: number;
  readonly node: string;
  readonly event: { readonly kind: string; readonly [field: string]: unknown };
}

export interface FirstDivergence {
  /** Describes the first event that differs, as in `at 1.2 s, gateway-1: attempt (backend data-3, was data-2)`. */
  readonly event: string;
  /** The first decision that differs, ignoring its time; '' if there is none. */
  readonly decision: string;
}

/** Compares two event logs of the same trial; undefined if they are equal. */
export function firstDivergenceOf(
  base: readonly LoggedEvent[],
  head: readonly LoggedEvent[],
): FirstDivergence | undefined {
  const event = firstDifference(base, head, (logged) => logged && { ...logged, event: compared(logged) });
  if (event === undefined) return undefined;
  const decisions = (log: readonly LoggedEvent[]) => log.filter(({ event: { kind } }) => kind === 'decision');
  // Times are ignored, because a slightly slower disk delays every decision.
  const decision = firstDifference(decisions(base), decisions(head), (logged) => logged && compared(logged));
  return { event: describeDifference(event), decision: decision === undefined ? '' : describeDifference(decision) };
}

/** A decision's other fields repeat its words as data, and are too long to print. */
function compared({ event }: LoggedEvent): LoggedEvent['event'] {
  const { kind, by, subject, chose, why, rejected } = event;
  return kind === 'decision' ? { kind, by, subject, chose, why, rejected } : event;
}

interface Difference {
  readonly before: LoggedEvent | undefined;
  readonly now: LoggedEvent | undefined;
}

export function firstDifference(
  base: readonly LoggedEvent[],
  head: readonly LoggedEvent[],
  part: (logged: LoggedEvent | undefined) => unknown,
): Difference | undefined {
  const length = Math.max(base.length, head.length);
  for (let i = 0; i < length; i++) {
    const before = base[i];
    const now = head[i];
    if (JSON.stringify(part(before)) !== JSON.stringify(part(now))) return { before, now };
  }
  return undefined;
}

function describeDifference({ before, now }: Difference): string {
  if (before === undefined || now === undefined || before.event.kind !== now.event.kind)
    return `${describeEvent(now, undefined)}, where there was ${describeEvent(before, undefined)}`;
  const late = now.atMs - before.atMs;
  const shift = late === 0 ? '' : `, ${formatMs(Math.abs(late))} ${late > 0 ? 'later' : 'earlier'} than it was`;
  return `${describeEvent(now, before)}${shift}`;
}

/**
 * Describes an event and how it differs from `before`. Fields that hold lists or maps are too long, and are left out.
 */
function describeEvent(now: LoggedEvent | undefined, before: LoggedEvent | undefined): string {
  if (now === undefined) return 'nothing more';
  const when = now.atMs < 0 ? `${formatMs(-now.atMs)} before the run` : `at ${formatMs(now.atMs)}`;
  const fields = Object.entries(now.event).flatMap(([name, value]) => {
    if (name === 'kind' || typeof value === 'object' || value === undefined || value === '') return [];
    const was = before === undefined ? value : before.event[name];
    return [`${name} ${formatField(value)}${was === value ? '' : `, was ${formatField(was)}`}`];
  });
  const elsewhere = before === undefined || before.node === now.node ? '' : `, was ${before.node}`;
  const where = now.node === '' ? '' : `${now.node}${elsewhere}: `;
  return `${when}, ${where}${now.event.kind}${fields.length === 0 ? '' : ` (${fields.join('; ')})`}`;
}

function formatField(value: unknown): string {
  return typeof value === 'number' ? formatNumber(value, 6) : String(value);
}
