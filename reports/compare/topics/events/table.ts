import { definitionOf, faultKindRow, wholeRunQuantileLevelOf } from '../../../../sim/record/schema.ts';
import { nameTrial } from '../../../answer/findings.ts';
import {
  countWithNoun,
  formatBytes,
  formatList,
  formatMs,
  formatPercent,
  formatRunClock,
  formatValue,
  labelInSentence,
  shorten,
} from '../../../answer/format.ts';
import { line } from '../../../answer/lines.ts';
import { findLongRunFailure, MIN_NOTABLE_PEAK } from '../../statistics/long-run-ending.ts';
import { longRunRecords, pickWorstRun } from '../../statistics/long-runs.ts';
import type { Scorecard } from '../../statistics/scorecard.ts';
import type { DecidedComparison } from '../topic.ts';
import { chooseRows, type EventRow, type EventTable, type RunEvent, tabulateEvents } from './rows.ts';

/** The terminal and the first screen show this many rows. */
const MAX_ROWS = 6;
const MAX_EVENT_LENGTH = 80;
/** A row names this many of the events that overlap in it. */
const MAX_NAMED = 2;

type Column = [title: string, cellOf: (row: EventRow) => string];

/** The events of a variant's long runs; null for ordinary trials, and for a single event. */
export function eventsOfVariant(variant: string, { records, scorecard }: DecidedComparison): EventTable | null {
  const seeds = longRunRecords(records).filter((record) => record.variant.name === variant);
  const [fullest] = seeds.toSorted((a, b) => (b.longRun.peak?.fill ?? 0) - (a.longRun.peak?.fill ?? 0));
  const featured = pickWorstRun(seeds, [variant]);
  const worst = featured && findLongRunFailure(featured, seeds) ? featured : fullest;
  return worst ? tabulateEvents(worst, seeds, latenciesToShow(variant, scorecard)) : null;
}

/** The events of the variant that the answer recommends or finds ahead, or else of the one that it describes. */
export function eventsOfAnswer(compared: DecidedComparison): EventTable | null {
  const { decision, featuredLongRun } = compared;
  const variant = decision.best[0] ?? decision.front?.leaders[0] ?? featuredLongRun?.variant.name;
  return variant === undefined ? null : eventsOfVariant(variant, compared);
}

/** The percentile of a missed objective, or else of any objective, and p99 of the main operation. */
function latenciesToShow(variant: string, { slos, operation }: Scorecard): string[] {
  const asked = slos.filter((slo) => slo.variant === variant && wholeRunQuantileLevelOf(slo.figure));
  const [first] = [...asked.filter(({ failedSeeds }) => failedSeeds.length > 0), ...asked];
  return [...new Set([first?.figure ?? [], operation === 'put' ? 'putP99Ms' : 'getP99Ms'].flat())];
}

/** The table of events as text. A column without any value is left out. */
export function formatEventTable(table: EventTable, { variants, rows: figures }: Scorecard, maxRows = MAX_ROWS) {
  const rows = chooseRows(table, maxRows);
  const latencyColumn = (name: string): Column => [
    labelInSentence(figures.find(({ figure }) => figure === name)?.label ?? definitionOf(name).label ?? name),
    ({ latencies: { [name]: ms } }) => (ms === undefined ? '' : formatMs(ms)),
  ];
  const hasFailures = rows.some(({ worstAvailability }) => worstAvailability < 1);
  const all: Column[] = [
    ['when', ({ atMs, times }) => `${times > 1 ? 'from ' : ''}${formatRunClock(atMs)}`],
    ['event', (row) => nameEvents(row, 'with-length')],
    ['moved', ({ movedBytes }) => (movedBytes > 0 ? formatBytes(movedBytes) : '')],
    ['took', (row) => (row.isUnfinished ? 'did not finish' : formatTimeOfMoves(row))],
    ...table.latencies.map(latencyColumn),
    ['worst availability', (row) => (hasFailures ? formatValue(row.worstAvailability, 'fraction') : '')],
    ['fullest disk', formatFill],
  ];
  const columns = all.filter(([, cellOf]) => rows.some((row) => cellOf(row) !== ''));
  const omitted = table.rows.length - rows.length;
  const remarks = [
    nameTrial({ variant: variants.length > 1 ? table.variant : null, seed: table.seed }),
    omitted > 0 && `${countWithNoun(omitted, 'more row')} in the report`,
  ].filter(Boolean);
  return {
    head: columns.map(([title]) => title),
    rows: rows.map((row) => columns.map(([, cellOf]) => cellOf(row))),
    /** Says whose events these are, and what is left out; '' if that is plain. */
    caption: remarks.length === 0 ? '' : line('result', `Events (${remarks.join('; ')})`).text,
  };
}

/** Names the events of a row: `data-2 lost and data-7 slow for 6 h`. */
export function nameEvents({ events, times }: EventRow, form?: 'with-length'): string {
  const nameOf = ({ what, kind, forMs }: RunEvent) => {
    const span = faultKindRow(kind)?.longRun?.verbs?.span ?? 'for';
    return `${shorten(what, MAX_EVENT_LENGTH)}${form && forMs ? ` ${span} ${formatMs(forMs)}` : ''}`;
  };
  const named = events.length > MAX_NAMED ? events.slice(0, 1) : events;
  const others = named.length < events.length ? [`${events.length - named.length} more`] : [];
  const repeats = times > 1 ? [`${times - 1} like it`] : [];
  return formatList([...named.map(nameOf), ...others, ...repeats]);
}

export function formatTimeOfMoves({ tookMs, times }: EventRow): string {
  return tookMs === null ? '' : `${times > 1 ? 'up to ' : ''}${formatMs(tookMs)}`;
}

function formatFill({ fill }: EventRow): string {
  const texts = fill === null ? [] : [fill.peak, fill.after].map((share) => formatPercent(share, 3));
  return fill && fill.peak - fill.after >= MIN_NOTABLE_PEAK ? texts.join(' → ') : (texts[0] ?? '');
}
