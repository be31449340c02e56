import { basename } from 'node:path';
import { plot } from 'asciichart';
import { assembleAnswer, type FormattedAnswer } from '../../../reports/answer/answer.ts';
import { countWithNoun, formatBytes, formatMs, formatNumber, formatPercent } from '../../../reports/answer/format.ts';
import { line } from '../../../reports/answer/lines.ts';
import { formatNotice } from '../../../reports/answer/notices.ts';
import { ruledTable } from '../../../reports/export/terminal.ts';
import { withoutControlCharacters } from '../../base/control-characters.ts';
import type { TraceDescription } from '../../traffic/trace/describe-trace.ts';
import type { FileOrigin } from '../../traffic/trace/scan-trace.ts';
import { ratesPerBin } from '../../traffic/trace/tally.ts';
import { answerText } from './answer.ts';

/** The width of the rate chart, which together with its axis fits into 80 columns. */
export const CHART_WIDTH = 64;
const CHART_HEIGHT = 8;
const BRIEF_KEYS = 5;
const KEY_WIDTH = 50;
const KEY_MAP_HINT = '--out DIR draws the keys, and finds hot prefixes and sequential writes.';

/** A table style without lines between the rows. */
const LAYOUT = { chars: { mid: '', 'left-mid': '', 'mid-mid': '', 'right-mid': '' } };

/** Summarises a trace: its size and rate in the headline, then its typical request, hottest key and peak rate. */
export function traceAnswer(trace: TraceDescription): FormattedAnswer {
  const { requests, durationMs, keys, mix, objectBytes, hottest, rate, origin } = trace;
  const perS = (1_000 * requests) / durationMs;
  const [[op, most] = ['', 0]] = Object.entries(mix).sort(([, a], [, b]) => b - a);
  const peakPerS = Math.max(perS, (1_000 * Math.max(...rate.requests)) / rate.binMs);
  const usual = `${formatPercent(most / requests)} are ${op}s, and the median object has ${formatBytes(objectBytes.median)}`;
  const peak = `the busiest ${formatMs(rate.binMs)} had ${formatNumber(peakPerS)} requests a second`;
  return assembleAnswer({
    headline:
      `${countWithNoun(requests, 'request')} in ${formatMs(durationMs)} (${formatNumber(perS)}/s), ` +
      `for ${countWithNoun(keys, 'key')}`,
    lines: [
      line('result', usual),
      ...hottest
        .slice(0, 1)
        .map((top) => line('where', `the hottest key draws ${formatPercent(top.requests / requests)}, and ${peak}`)),
    ],
    notices: origin.notices,
  });
}

/** Formats a trace for the terminal: the summary, a table of figures, the hottest keys, and the rate over time. */
export function formatTraceDescription(trace: TraceDescription, verbose: boolean): string {
  const keys = trace.hottest
    .slice(0, verbose ? undefined : BRIEF_KEYS)
    .map(({ key, requests, sizeBytes }) => [
      printableText(key),
      formatCount(requests),
      formatPercent(requests / trace.requests),
      formatBytes(sizeBytes),
    ]);
  const hottest = ruledTable(['hottest keys', 'requests', 'share', 'size'], keys, LAYOUT);
  const table = `${ruledTable([], traceFigureRows(trace), LAYOUT)}\n${hottest}\n${rateChart(trace)}`;
  return answerText(traceAnswer(trace), { table, paths: [KEY_MAP_HINT] }, verbose);
}

/** Converts the facts about a trace's file for `--json`, with the notices as plain texts in `notes`. */
export function originAsJson<Origin extends FileOrigin>({ notices, ...origin }: Origin) {
  return { ...origin, notes: notices.map(formatNotice) };
}

function traceFigureRows(trace: TraceDescription): readonly (readonly [label: string, text: string])[] {
  const { origin, requests, durationMs, clients, keys, onceShare, zipf, mix, objectBytes } = trace;
  const { badLines, otherLines, outOfOrder } = origin;
  const left = [
    ...(badLines > 0 ? [`${formatCount(badLines)} malformed and skipped`] : []),
    ...(otherLines > 0 ? [`${formatCount(otherLines)} without a request`] : []),
    ...(outOfOrder > 0 ? [`${formatCount(outOfOrder)} out of order`] : []),
  ];
  const sizes = [
    `median ${formatBytes(objectBytes.median)}, p99 ${formatBytes(objectBytes.p99)}`,
    `largest ${formatBytes(objectBytes.max)}, together ${formatBytes(objectBytes.sum)}`,
  ];
  const shares = Object.entries(mix).map(([op, count]) => `${op} ${formatPercent(count / requests)}`);
  return [
    ['file', printableText(basename(origin.path))],
    ['format', origin.format],
    ...(origin.date === undefined ? [] : [['recorded', origin.date] as const]),
    ['lines', [formatCount(origin.lines), ...left].join(', ')],
    [
      'requests',
      `${formatCount(requests)} in ${formatMs(durationMs)}: ${formatNumber((1_000 * requests) / durationMs)}/s`,
    ],
    ...(clients === 0 ? [] : [['clients', formatCount(clients)] as const]),
    ['keys', `${formatCount(keys)}, ${formatPercent(onceShare)} of them asked for once`],
    ['Zipf exponent', zipf === undefined ? 'fewer than two keys' : formatNumber(zipf)],
    ['operations', shares.join(', ')],
    ['object sizes', sizes.join('\n')],
  ];
}

function rateChart({ rate, durationMs }: TraceDescription): string {
  const perSecond = ratesPerBin(rate, durationMs);
  const title = `requests/s over time, one column is ${formatMs(rate.binMs)}`;
  const format = (value: number) => formatNumber(value).padStart(8);
  // Repeat a single value, since the plot needs two points to draw a line.
  const series = perSecond.length === 1 ? [...perSecond, ...perSecond] : perSecond;
  return `${title}\n${plot(series, { height: CHART_HEIGHT, min: 0, format })}`;
}

/** Formats a count with all its digits. */
function formatCount(count: number): string {
  return formatNumber(count, 16);
}

function printableText(text: string): string {
  const safe = withoutControlCharacters(text, '\ufffd');
  return safe.length > KEY_WIDTH ? `${safe.slice(0, KEY_WIDTH - 1)}…` : safe;
}
