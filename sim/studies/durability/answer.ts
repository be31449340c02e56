import type { TopLevelSpec } from 'vega-lite';
import {
  counted,
  formatBytes,
  formatList,
  formatMs,
  formatNumber,
  formatPercent,
  shorten,
} from '../../../reports/compare/format.ts';
import type { Study } from '../../../reports/page/study.ts';

/** A design and its probability to lose data within a year. */
interface Row {
  readonly replicas: number;
  readonly placement: string;
  readonly repairMs: number;
  readonly repairBytesPerS: number | null;
  readonly zones: number;
  readonly ageYears: number | null;
  readonly afr: number;
  readonly replicaSets: number;
  /** Null, like `low`, where only an upper bound is known. */
  readonly probability: number | null;
  readonly low: number | null;
  readonly high: number;
  readonly cause: string;
}

interface Log extends Numbers<'outages' | 'destructive' | 'machines' | 'periodMs' | 'perMachineYear' | 'burstMs'> {
  readonly machinesFrom: keyof typeof MACHINES_FROM;
  readonly unit: string;
  readonly hasEnds: boolean;
  readonly share: number;
  readonly isShareAssumed: boolean;
  readonly isRateReplaced: boolean;
  readonly byRule: readonly { readonly rule: string; readonly count: number }[];
  readonly guessedCauses: readonly { readonly cause: string; readonly count: number }[];
  readonly bursts: readonly Numbers<'size' | 'count'>[];
  readonly closePairs: Numbers<'seen' | 'expected'> & { readonly isTooMany: boolean };
}

interface Assumptions {
  readonly cluster: Numbers<'nodes' | 'hosts' | 'racks' | 'partitions'> & { readonly warnings: readonly string[] };
  readonly copying: Numbers<'bytes' | 'detectionMs'> | null;
  readonly drives: { readonly perYear: number; readonly source: string | null } | null;
  readonly survival: { readonly source: string; readonly shape: number; readonly hazard: Numbers<'middle'> } | null;
  readonly outages: {
    readonly kinds: readonly (Numbers<'perYear' | 'share'> & { readonly scope: string })[];
    readonly source: string | null;
  };
  readonly log: Log | null;
  readonly years: number;
}

interface DurabilityResult {
  /** The base design, then those that differ from it in one respect. */
  readonly durability: readonly [Row, ...Row[]];
  /** Why designs were left out. */
  readonly refused: readonly string[];
  readonly assumptions: Assumptions;
}

type Numbers<Name extends string> = Readonly<Record<Name, number>>;

const DAY_MS = 86_400_000;

const MACHINES_FROM = {
  option: 'as given',
  cluster: 'those of the cluster',
  log: 'those that it names; if others never failed, the rate is too high',
};

/** @param replay - The command that plays one loss. */
export function durabilityStudy(
  { durability, refused, assumptions }: DurabilityResult,
  command: string,
  replay: string,
): Study {
  const [base] = durability;
  const { log, survival, years } = assumptions;
  const rows = durability.map((row) => ({ ...row, name: nameOf(row, base) }));
  return {
    question: 'How likely is a loss of data within a year?',
    sentence: sentenceOf(base, assumptions),
    table: {
      head: ['design', 'loss in a year', '95 % interval', 'replica sets', 'main cause'],
      rows: rows.map((row) => [row.name, estimateOf(row), intervalOf(row), whole(row.replicaSets), row.cause]),
    },
    picture: {
      title: 'What each change does to the risk',
      caption:
        'Further left is safer. A dot is an estimate, a bar its 95 % interval, a triangle an upper bound. The dashed line marks the base design.',
      spec: (widthPx) => pictureOf(rows, widthPx),
    },
    notes: [
      ...(log ? logNotes(log) : []),
      ...(survival ? [ageNote(survival, durability)] : []),
      ...modelNotes(base, assumptions),
      ...refused.map((reason) => `Left out: ${reason}.`),
      `The interval covers the sampling error of about ${whole(years)} simulated years a design (--years; fewer where failures are frequent, importance sampling where losses are rare)${log ? ' and the chance in the log’s counts' : ''}${survival ? ' and the interval of the drives’ survival' : ''}. It does not cover wrong assumptions: twice the failure rates give up to ${1 << base.replicas} times the risk.`,
      `Not modelled: unreadable sectors, bad batches,${survival ? '' : ' ageing (see --age),'} repairs delayed by outages or lack of space, loss of metadata, software defects and operator errors. Each adds risk.`,
      `To replay one loss in the real store: ${replay}`,
    ],
    command,
  };
}

function sentenceOf(base: Row, { cluster, log }: Assumptions): string {
  const design = `${counted(cluster.nodes, 'node')} in ${counted(base.zones, 'zone')} with ${counted(base.replicas, 'replica')}, ${base.ageYears === null ? '' : `${ageOf(base.ageYears)}, `}${base.placement} and repair in ${formatMs(base.repairMs)}`;
  const answer = `A cluster of ${design} loses data within a year with a probability of ${estimateOf(base)}`;
  const fleet =
    log?.machinesFrom === 'log'
      ? `. This assumes that you have only the ${counted(log.machines, 'machine')} named in the log; if others never failed, the failure rate is too high: set --machines`
      : '';
  if (base.probability === null)
    return `${answer}; no outage in the log counts as destroying data, so this is an upper bound${fleet}`;
  const premise =
    log && !log.isRateReplaced
      ? `if ${log.share < 1 ? `about ${formatNumber(log.share * log.destructive, 2)}` : whole(log.destructive)} of the log’s ${counted(log.outages, 'outage')} destroyed data`
      : 'if the assumed failure rates hold';
  const caveat = log?.closePairs.isTooMany
    ? '; the log’s failures cluster more than the model’s, so plan with the upper end'
    : '';
  return `${answer} (${intervalOf(base)}), ${premise}${caveat}${fleet}`;
}

/** What a design changes. */
function nameOf(row: Row, base: Row): string {
  const traits = ({ replicas, placement, zones, repairBytesPerS, repairMs, ageYears }: Row) => [
    ageOf(ageYears ?? 0),
    counted(replicas, 'replica'),
    placement,
    counted(zones, 'zone'),
    `${formatBytes(repairBytesPerS ?? 0)}/s`,
    `repair in ${formatMs(repairMs)}`,
  ];
  return (
    traits(row)
      .filter((trait) => !traits(base).includes(trait))
      .join(', ') || 'base'
  );
}

function ageOf(years: number): string {
  return years === 0 ? 'new drives' : `drives ${counted(years, 'year')} old`;
}

function ageNote({ source, shape, hazard }: NonNullable<Assumptions['survival']>, rows: readonly Row[]): string {
  const rates = new Set(rows.map(({ afr, ageYears }) => `${formatPercent(afr, 3)} for ${ageOf(ageYears ?? 0)}`));
  const beyond = rows.some(({ ageYears }) => (ageYears ?? 0) > 4)
    ? ' The curve is extrapolated beyond five years.'
    : '';
  return `Each node is one drive on the survival curve of ${source} (--survival, --model): Weibull with shape ${formatNumber(shape)}, and ${formatPercent(Math.exp(-hazard.middle), 3)} left after five years. The annual failure rate is ${formatList([...rates])} (--age).${beyond}`;
}

function logNotes(log: Log): readonly string[] {
  const { bursts, closePairs } = log;
  const rules = log.byRule.map(({ rule, count }) => `${rule}: ${whole(count)}`).join(', ');
  const rate = log.isRateReplaced
    ? `Its annual failure rate of ${formatPercent(log.perMachineYear, 3)} is replaced by that of --afr or --age, so that no drive counts twice; only its bursts are added`
    : log.destructive === 0
      ? 'The rate is taken as the highest that such a log allows'
      : `That gives an annual failure rate of ${formatPercent(log.perMachineYear, 3)}`;
  const within = `within ${formatMs(log.burstMs)}`;
  const burstCount = bursts.reduce((sum, { count }) => sum + count, 0);
  return [
    ...(log.hasEnds || log.share < 1
      ? []
      : [
          'Warning: no outage in the log has an end. If the log just omits the returns, the risk is far too high: say by --share how many outages destroy data.',
        ]),
    ...guessWarning(log),
    `Of ${counted(log.outages, 'outage')} in the log, ${whole(log.destructive)} count as destroying all data of a ${log.unit} (--each), by their end, duration or cause (--destroys; ${rules}). The others are ignored.`,
    ...(log.share < 1
      ? [
          `Each of those destroys data only with a chance of ${formatPercent(log.share, 3)} (--share).${log.isShareAssumed ? ' The log omits the returns, so this is assumed: it is the share of removals that were final in Google’s cluster trace of 2011.' : ''}`,
        ]
      : []),
    `The log is taken to cover ${counted(log.machines, 'machine')} (--machines: ${MACHINES_FROM[log.machinesFrom]}), all in service for ${formatNumber(log.periodMs / DAY_MS, 4)} days (--period). ${rate}.`,
    burstCount === 0
      ? `The log has no burst of destructive outages ${within}. Bursts too rare to show in it are not in the interval.`
      : `The log has ${counted(burstCount, 'burst')} of up to ${bursts.at(-1)?.size} such outages ${within}. Bursts strike machines at random, across racks and zones. Bursts too rare to show in the log are not in the interval.`,
    ...(closePairs.isTooMany
      ? [
          `Warning: the log has ${counted(closePairs.seen, 'pair')} of such outages within one repair time, and the model expects ${formatNumber(closePairs.expected)}. So the estimate is probably too low; the upper end of the interval counts them as simultaneous.`,
        ]
      : []),
  ];
}

function guessWarning({ guessedCauses }: Log): readonly string[] {
  if (guessedCauses.length === 0) return [];
  const named = guessedCauses.slice(0, 5).map(({ cause, count }) => `“${shorten(cause, 40)}” (${whole(count)})`);
  if (guessedCauses.length > named.length) named.push(counted(guessedCauses.length - named.length, 'other cause'));
  return [
    `Warning: some outages shorter than a day count as destroying data only because their cause names a disk: ${named.join(', ')}. If the data survived, use --destroys no-end,24h.`,
  ];
}

function modelNotes(base: Row, { cluster, copying, drives, outages, log }: Assumptions): readonly string[] {
  const kinds = outages.kinds.map(
    ({ scope, perYear, share }) =>
      `each ${scope} has ${formatNumber(perYear)} a year, destroying a host’s data with a chance of ${formatPercent(share, 3)}`,
  );
  const repair = copying
    ? `Repair begins after ${formatMs(copying.detectionMs)}; then all peers of a node copy its ${formatBytes(copying.bytes)} at ${formatBytes(base.repairBytesPerS ?? 0)}/s each`
    : `Repair takes ${formatMs(base.repairMs)} (--repair-time) with any placement, which favours those with few replica sets (see --repair-speed)`;
  return [
    ...(drives
      ? [
          `Each node is one drive with an annual failure rate of ${formatPercent(drives.perYear, 3)} (--afr${drives.source ? `; ${drives.source}` : ''}).`,
        ]
      : []),
    kinds.length === 0
      ? 'No outages of whole racks or zones are assumed (--outages).'
      : `Correlated outages${log ? ', in addition to the log' : ''} (--outages): ${kinds.join('; ')}. Domains fail independently.${outages.source ? ` ${outages.source}.` : ''}`,
    `The base design has ${formatList([counted(cluster.hosts, 'host'), counted(cluster.racks, 'rack'), counted(cluster.partitions, 'partition')])} (--cluster, --nodes, --partitions). Each other row changes one thing.`,
    ...cluster.warnings.map((warning) => `Warning: ${warning}.`),
    `Data is lost when all replicas of a partition are destroyed within one repair time. ${repair}. Fewer replica sets make a loss rarer but larger.`,
  ];
}

function estimateOf({ probability, low, high }: Row): string {
  if (probability === null || low === null) return `at most ${chance(high, Math.ceil)}`;
  return probability > 0.999 ? `above ${chance(low, Math.floor)}` : chance(probability, Math.round, low);
}

function intervalOf({ low, high }: Row): string {
  return `${low === null ? 'up' : chance(low, Math.floor)} to ${chance(high, Math.ceil, low ?? high)}`;
}

/** `0.15 %` or `2.3e-7`, by the least figure of its row: in "2e-6 to 0.6 %" both would read as percentages. */
function chance(probability: number, round: (value: number) => number, least = probability): string {
  const decimals = probability > 0.9 ? 2 : 1;
  const [mantissa, exponent] = probability.toExponential(9).split('e');
  const rounded = Number(`${round(Number(`${mantissa}e${decimals}`))}e${Number(exponent) - decimals}`);
  return least >= 0.001 ? formatPercent(rounded, 3) : rounded.toExponential(1);
}

function whole(count: number): string {
  return formatNumber(count, 12);
}

function pictureOf(rows: readonly (Row & { readonly name: string })[], widthPx: number): TopLevelSpec {
  const values = rows.map(({ name, probability, low, high }) => ({
    name,
    value: probability ?? high,
    low: low ?? high,
    high,
  }));
  const top = Math.ceil(Math.log10(Math.max(...values.map(({ high }) => high))));
  const decades = Math.max(1, top - Math.floor(Math.log10(Math.min(...values.map(({ low }) => low)))));
  const step = Math.ceil(decades / Math.floor(widthPx / 80));
  const ticks = Array.from({ length: Math.ceil(decades / step) + 1 }, (_, i) =>
    Number(`1e${top - i * step}`),
  ).reverse();
  const x = {
    field: 'value',
    type: 'quantitative' as const,
    title: 'probability of a loss in a year',
    scale: { type: 'log' as const, domain: [Math.min(...ticks), Math.max(...ticks)] },
    axis: { values: ticks, labelExpr: "datum.value == 1 ? '1' : format(datum.value, '.0e')", grid: true },
  };
  const y = {
    field: 'name',
    type: 'nominal',
    title: null,
    scale: { domain: values.map(({ name }) => name) },
    axis: { labelLimit: 0.4 * widthPx },
  } as const;
  const shape = rows[0]?.probability === null ? 'triangle-left' : 'circle';
  return {
    height: 32 * rows.length,
    data: { values },
    layer: [
      {
        data: { values: values.slice(0, 1) },
        mark: { type: 'rule', stroke: 'var(--muted)', strokeDash: [4, 4] },
        encoding: { x },
      },
      {
        mark: { type: 'rule', stroke: 'var(--v0)', strokeWidth: 3 },
        encoding: { x: { ...x, field: 'low' }, x2: { field: 'high' }, y },
      },
      { mark: { type: 'point', shape, filled: true, fill: 'var(--v0)', size: 90, opacity: 1 }, encoding: { x, y } },
    ],
  };
}
