import type { RunRecord } from '../../sim/record/schema.ts';
import { formatBytes, formatNumber, formatPercent, shorten } from '../compare/format.ts';

/** Something that happened in a run, in words. */
export interface RunEvent {
  /** When it began, ms. */
  readonly atMs: number;
  readonly kind: 'fault' | 'move' | 'hotspot' | 'decision' | 'epoch' | 'redundancy' | 'violation';
  readonly nodes: readonly string[];
  readonly text: string;
}

/** Everything that happened, in order of time: at most `most`, and how many more there are in the record. */
export function eventsOf(record: RunRecord, most: number): { events: RunEvent[]; omitted: number } {
  const ids = new Set(record.nodes.map(({ id }) => id));
  const named = (...names: readonly string[]): string[] => names.filter((name) => ids.has(name));
  const event = (atMs: number, kind: RunEvent['kind'], nodes: readonly string[], text: string): RunEvent => ({
    ...{ atMs: Math.round(atMs), kind, nodes },
    text: shorten(text, 240),
  });
  const all = [
    ...record.faults.map(({ startMs, targets, line }) => event(startMs, 'fault', named(...targets), line)),
    ...record.checks.flatMap(({ id, verdict, witness, detail }) =>
      verdict === 'violated' && witness
        ? [event(Math.max(0, witness.timeMs ?? 0), 'violation', named(witness.node), `${id}: ${detail}`)]
        : [],
    ),
    ...record.hotspots.map(({ startMs, subject, id, peakFactor, keys }) =>
      event(
        startMs,
        'hotspot',
        named(id),
        `${subject} ${id} at ${formatNumber(peakFactor)} × its share${keys.map(({ key, share }) => `, ${key} ${formatPercent(share)}`).join('')}`,
      ),
    ),
    ...record.durability.spans.map(({ startMs, level, peakPartitions }) =>
      event(startMs, 'redundancy', [], `${peakPartitions} partition${peakPartitions === 1 ? '' : 's'} ${level}`),
    ),
    ...record.epochs.map(({ atMs, epoch, why }) => event(atMs, 'epoch', [], `epoch ${epoch}: ${why}`)),
    ...record.decisions.entries.map(({ atMs, by, subject, chose, why }) =>
      event(
        atMs,
        'decision',
        named(subject, chose),
        `${by}${subject === 'balance' ? '' : `, ${subject}`}: ${chose}; ${why}`,
      ),
    ),
    ...record.ledger.entries.map(({ startMs, cause, partition, from, to, bytes, outcome, why }) =>
      event(
        startMs,
        'move',
        named(from, to),
        `partition ${partition}, ${formatBytes(bytes)} from ${from} to ${to} for ${cause}, ${outcome}: ${why}`,
      ),
    ),
  ];
  const left = record.decisions.omitted + record.ledger.omitted;
  // If there are too many events, rare kinds are kept first.
  return {
    events: all.slice(0, most).sort((a, b) => a.atMs - b.atMs),
    omitted: left + Math.max(0, all.length - most),
  };
}

/**
 * Selects the events that a reader's words pick: `node:data-7`, or `node:7` for short, `kind:move`, and any other word or "quoted
 * words" that the text must contain.
 */
export function eventFilter(words: string): (event: RunEvent) => boolean {
  const tests = (words.match(/"[^"]*"|\S+/g) ?? []).map((word) => {
    const [, field, value = ''] = /^(node|kind):(.*)$/i.exec(word) ?? [];
    const wanted = (field === undefined ? word.replaceAll('"', '') : value).toLowerCase();
    return ({ kind, nodes, text }: RunEvent): boolean => {
      if (field === undefined) return text.toLowerCase().includes(wanted);
      if (field.toLowerCase() === 'kind') return kind.startsWith(wanted);
      return nodes.some((node) => node.toLowerCase() === wanted || node.toLowerCase().endsWith(`-${wanted}`));
    };
  });
  return (event) => tests.every((test) => test(event));
}
