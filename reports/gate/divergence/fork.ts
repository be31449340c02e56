import { formatCallTime } from '../../../sim/base/units.ts';
import { firstDifference, type LoggedEvent } from './divergence.ts';

/** The first point at which two revisions behave differently, with a short description for each revision. */
export interface Fork {
  /** The time of the earlier of the two events. Until then, both revisions gave their algorithms the same input. */
  readonly atMs: number;
  readonly before: string;
  readonly now: string;
  /** The kind of algorithm whose choice differs; undefined if the event is not an algorithm's choice. */
  readonly family: 'balancer' | 'placement' | 'rebalancer' | undefined;
}

const MAX_ROW_LENGTH = 90;
/** The fields that identify an event. They are printed even if both revisions agree on them. */
const SUBJECT_FIELDS = ['subject', 'chose', 'op', 'key', 'partition', 'backend'];

/** Finds the first difference between two event logs. Undefined if the logs are equal. */
export function findFork(base: readonly LoggedEvent[], head: readonly LoggedEvent[]): Fork | undefined {
  const first = firstDifference(base, head, (logged) => logged);
  if (first === undefined) return undefined;
  const firstMs = Math.min(first.before?.atMs ?? Infinity, first.now?.atMs ?? Infinity);
  const sent = firstDifference(balancerPicks(base), balancerPicks(head), (logged) => logged);
  const isPick = sent?.now !== undefined && sent.now.atMs === sent.before?.atMs && sent.now.atMs < firstMs;
  const { before, now } = isPick ? sent : first;
  return {
    atMs: isPick ? sent.now.atMs : firstMs,
    before: formatEventRow(before, now),
    now: formatEventRow(now, before),
    family: isPick ? 'balancer' : (algorithmFamilyOf(now) ?? algorithmFamilyOf(before)),
  };
}

/**
 * Reconstructs when the balancer picked each backend. A pick is logged only when its attempt ends, and by then other
 * events already differ.
 */
function balancerPicks(log: readonly LoggedEvent[]): LoggedEvent[] {
  return log
    .filter(({ event }) => event.kind === 'attempt')
    .map(({ atMs, node, event: { latencyMs, partition, backend } }) => ({
      atMs: Number((atMs - Number(latencyMs)).toFixed(6)),
      node,
      event: { kind: 'pick', partition, backend: String(backend) },
    }))
    .sort((a, b) => a.atMs - b.atMs || (a.event.backend < b.event.backend ? -1 : 1));
}

function algorithmFamilyOf(logged: LoggedEvent | undefined): Fork['family'] {
  if (logged?.event['by'] === 'rebalance') return 'rebalancer';
  return logged?.event['by'] === 'placement' || (logged?.event.kind === 'epoch' && logged.atMs < 0)
    ? 'placement'
    : undefined;
}

/** Prints an event's identifying fields. If these equal the other event's, it adds the first field that differs. */
function formatEventRow(logged: LoggedEvent | undefined, other: LoggedEvent | undefined): string {
  if (logged === undefined) return 'nothing more';
  const { atMs, node, event } = logged;
  const isAlike = other?.event.kind === event.kind && SUBJECT_FIELDS.every((name) => event[name] === other.event[name]);
  const fields = SUBJECT_FIELDS.flatMap((name) =>
    event[name] === undefined ? [] : `${name === 'subject' ? '' : `${name} `}${event[name]}`,
  );
  const differing = isAlike ? differingField(event, other.event, []) : undefined;
  const what = (differing ? [...fields.slice(0, 1), differing] : fields).join(', ');
  const time = `${atMs < 0 ? '−' : ''}${formatCallTime(Math.abs(atMs), ' ')}`;
  const row = `${time}, ${node} ${event.kind}${what && `: ${what}`}`;
  return row.length > MAX_ROW_LENGTH ? `${row.slice(0, MAX_ROW_LENGTH - 1)}…` : row;
}

function differingField(ours: unknown, theirs: unknown, path: readonly string[]): string | undefined {
  if (ours === theirs) return undefined;
  if (typeof ours !== 'object' || typeof theirs !== 'object' || ours === null || theirs === null)
    return `${path.join('.')} ${formatDifferingValue(ours, theirs)}`;
  for (const name of Object.keys({ ...ours, ...theirs })) {
    const found = differingField(Reflect.get(ours, name), Reflect.get(theirs, name), [...path, name]);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Formats a field's value. A long text is cut to start three words before its first difference. */
function formatDifferingValue(ours: unknown, theirs: unknown): string {
  if (typeof ours !== 'string') return JSON.stringify(ours) ?? 'none';
  const words = ours.split(' ');
  const others = String(theirs).split(' ');
  const from = [...words, ''].findIndex((word, i) => word !== others[i]) - 3;
  return from > 0 ? `… ${words.slice(from).join(' ')}` : ours;
}
