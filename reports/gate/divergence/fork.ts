import { momentWord } from '../../../sim/units.ts';
import { firstDifference, type LoggedEvent } from './divergence.ts';

/** Where two revisions part, as one short row for each. */
export interface Fork {
  /** The earlier of both events. Up to it both revisions gave their algorithms the same input. */
  readonly atMs: number;
  readonly before: string;
  readonly now: string;
  /** The algorithm that made the choice, if one did. */
  readonly family: 'balancer' | 'placement' | 'rebalancer' | undefined;
}

const MAX_ROW_LENGTH = 90;
/** They say what an event is about, also where they are equal. */
const SUBJECT_FIELDS = ['subject', 'chose', 'op', 'key', 'partition', 'backend'];

/** Undefined if the logs are equal. */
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

/** A pick leaves no event until its attempt ends, when other events have long differed. */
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

/** Its subject, and the first field in which it differs from the other, unless the subject shows a difference. */
function formatEventRow(logged: LoggedEvent | undefined, other: LoggedEvent | undefined): string {
  if (logged === undefined) return 'nothing more';
  const { atMs, node, event } = logged;
  const isAlike = other?.event.kind === event.kind && SUBJECT_FIELDS.every((name) => event[name] === other.event[name]);
  const fields = SUBJECT_FIELDS.flatMap((name) =>
    event[name] === undefined ? [] : `${name === 'subject' ? '' : `${name} `}${event[name]}`,
  );
  const differing = isAlike ? differingField(event, other.event, []) : undefined;
  const what = (differing ? [...fields.slice(0, 1), differing] : fields).join(', ');
  const row = `${atMs < 0 ? '−' : ''}${momentWord(Math.abs(atMs), ' ')}, ${node} ${event.kind}${what && `: ${what}`}`;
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

/** A long text starts a few words before its first difference. */
function formatDifferingValue(ours: unknown, theirs: unknown): string {
  if (typeof ours !== 'string') return JSON.stringify(ours) ?? 'none';
  const words = ours.split(' ');
  const others = String(theirs).split(' ');
  const from = [...words, ''].findIndex((word, i) => word !== others[i]) - 3;
  return from > 0 ? `… ${words.slice(from).join(' ')}` : ours;
}
