import { sumOf } from '../../../sim/base/collections.ts';
import { coarseQuantileMs, countLatencies } from '../../../sim/record/schema.ts';
import { formatMs, formatNumber, formatPeriodOn, NO_SAMPLE, shorten } from '../../answer/format.ts';
import { chosenWindow, type PageData, type VariantData, type ViewSelection } from '../../charts/data/model.ts';
import { TABLE_QUANTILES } from '../../charts/data/requests.ts';
import { type Html, html } from '../html.ts';
import {
  labelledCell,
  numericColumnHeadings,
  rowHeading,
  scrollingTable,
  tableRow,
  textColumnHeadings,
  timedRow,
} from './table.ts';

const PERCENTILES = TABLE_QUANTILES.map((quantile) => `p${formatNumber(100 * quantile)}`);

/**
 * The requests, failures and latency percentiles of each variant, as load testers print them. In a time window of an
 * ordinary run they are sums of its bins. A long run has them only for its worst window.
 */
export function latencyTable(page: PageData, op: string, choice: ViewSelection): Html {
  const bins = page.time.clock === 'run' ? undefined : binsInWindow(page, choice);
  const titles = bins ? PERCENTILES : ['Mean', ...PERCENTILES, 'Longest'];
  const rows = page.variants.map((variant) => {
    // A record has no entry for an operation that had no requests.
    const {
      requests = 0,
      failed = 0,
      latenciesMs = [],
    } = (bins ? sumBins(variant, op, bins) : variant.totals[op]) ?? {};
    const lack = requests > failed ? 'too few requests' : NO_SAMPLE;
    const cells = [
      rowHeading(shorten(variant.name, 40)),
      labelledCell('Requests', formatNumber(requests, 9)),
      labelledCell('Failed', formatNumber(failed, 9), failed > 0 && 'bad'),
      titles.map((title, i) => labelledCell(title, latenciesMs[i] == null ? lack : formatMs(latenciesMs[i]))),
    ];
    const { windowAtMs } = variant;
    return windowAtMs === null ? tableRow(cells) : timedRow(windowAtMs, windowAtMs, cells);
  });
  const afterWarmup = !bins && page.time.warmup > 0 ? ', after warm-up' : '';
  const head = [
    textColumnHeadings(`${op === 'all' ? 'All operations' : op} (seed ${page.seed}${afterWarmup})`),
    numericColumnHeadings('Requests', 'Failed', ...titles),
  ];
  const warmup = bins?.hasWarmup && ', including warm-up';
  const how = page.isBySending
    ? html`Requests sent from ${bins?.period}${warmup}. Percentiles are approximate.`
    : html`Requests answered from ${bins?.period}${warmup}. This older record has percentiles only for the whole run.`;
  return html`${bins && html`<p class="look">${how}</p>`}${scrollingTable(`Latencies, ${op}`, head, rows, 'tiles')}`;
}

/** The time bins whose edges lie nearest to those of the chosen window; undefined while the whole run is shown. */
function binsInWindow(page: PageData, choice: ViewSelection) {
  if (chosenWindow(page, choice) === undefined) return undefined;
  const { starts, width, end, warmup, clock, msPerUnit } = page.time;
  const first = Math.min(starts.length - 1, Math.round(choice.from / width));
  const after = choice.to >= end ? starts.length : Math.max(first + 1, Math.round(choice.to / width));
  const period = formatPeriodOn(clock, first * width * msPerUnit, Math.min(end, after * width) * msPerUnit);
  return { first, after, period, hasWarmup: (starts[first] ?? 0) < warmup };
}

function sumBins({ binned, totals }: VariantData, op: string, window: NonNullable<ReturnType<typeof binsInWindow>>) {
  const bins = binned.flatMap((each) =>
    op === 'all' || each.op === op ? each.bins.slice(window.first, window.after) : [],
  );
  const histograms = bins.map(([, , ...histogram]) => histogram);
  const answered = sumOf(histograms, (histogram) => countLatencies(histogram));
  // Interpolation within a bin of the histogram could pass the longest latency.
  const longestMs = (window.hasWarmup ? totals[op]?.longestEverMs : totals[op]?.latenciesMs.at(-1)) ?? Infinity;
  return {
    requests: sumOf(bins, ([requests]) => requests),
    failed: sumOf(bins, ([, failed]) => failed),
    latenciesMs: TABLE_QUANTILES.map((quantile) => {
      const ms = answered >= Math.round(1 / (1 - quantile)) ? coarseQuantileMs(histograms, quantile) : null;
      return ms && Math.min(longestMs, Number(ms.toPrecision(2)));
    }),
  };
}
