import { ln } from '../../../sim/math.ts';
import type { LiveComparison, LiveFigure } from '../../../sim/record/schema.ts';
import { formatMs, formatNumber, formatValue, inSentence, NO_SAMPLE } from '../../answer/format.ts';
import { type Estimate, meanWithInterval, pairedDifference } from '../statistics/paired.ts';

/** Compares simulated figures with those measured on real processes, in words for the terminal and the page. */

interface FigureFormat {
  readonly show: (value: number) => string;
  readonly isRelative?: true;
  /** The error is printed in this unit, after multiplying by `scale`. */
  readonly unit: string;
  readonly scale: number;
  /** The largest error that the simulator aims for, in `unit`. */
  readonly target?: number;
}

const FORMATS: Readonly<Record<LiveFigure['kind'], FigureFormat>> = {
  count: { show: formatNumber, isRelative: true, unit: '%', scale: 100 },
  fraction: { show: (share) => formatValue(share, 'fraction'), unit: 'pt', scale: 100 },
  median: { show: formatMs, isRelative: true, unit: '%', scale: 100, target: 10 },
  tail: { show: formatMs, isRelative: true, unit: '%', scale: 100, target: 25 },
  load: { show: (share) => `${(100 * share).toFixed(2)} %`, unit: 'pt', scale: 100, target: 1 },
  time: { show: (ms) => `${(ms / 1_000).toFixed(2)} s`, unit: 's', scale: 0.001, target: 0.5 },
};

export interface LiveRow {
  readonly label: string;
  readonly simulated: string;
  readonly live: string;
  /** The simulation's error: the simulated value minus the live value. */
  readonly error: string;
  /** The 95 % interval of the error over the rounds, or ''. */
  readonly interval: string;
  /** Whether the mean error is within its target; null if the figure is not judged. */
  readonly isWithin: boolean | null;
  readonly verdict: string;
}

export type LiveSummary = ReturnType<typeof liveSummary>;

export function liveSummary({ trials, unjudged, machine, warmUpMs }: LiveComparison) {
  const variants = [...new Set(trials.map(({ variant }) => variant))];
  const isJudged = unjudged.length === 0;
  const tables = variants.map((variant) => {
    const figures = trials.flatMap((trial) => (trial.variant === variant ? trial.figures : []));
    return { variant, rows: liveRows(figures, isJudged) };
  });
  const judged = tables.flatMap(({ rows }) => rows).filter(({ isWithin }) => isWithin !== null);
  const rounds = trials.length / variants.length;
  return {
    answer: isJudged
      ? `The simulation is within its target for ${judged.filter(({ isWithin }) => isWithin).length} of ${judged.length} figures measured on real processes`
      : `The simulation is not judged against the real processes: ${unjudged.join('; ')}`,
    /** Whether simulation and live runs rank the variants alike. */
    order: isJudged ? describeOrderAgreement(trials, variants) : null,
    tables,
    notes: [
      `${rounds === 1 ? 'One round' : `Means of ${rounds} rounds`} on ${machine}, after ${formatMs(warmUpMs)} of warm-up`,
      'The error is simulated minus live, with its 95 % interval over the rounds. A verdict is “uncertain” unless the whole interval supports it',
      ...describeSpeedDrift(trials),
      'No check of correctness ran on the real processes',
    ],
  };
}

function describeSpeedDrift(trials: LiveComparison['trials']): string[] {
  const drifts = trials.flatMap(({ drift }) => drift ?? []);
  if (drifts.length === 0) return [];
  const range = new Set([Math.min(...drifts), Math.max(...drifts)].map((drift) => drift.toFixed(2)));
  return [
    `Judged by a reference task and by steal time, work took ${[...range].join(' to ')} times as long as the machine file says. These tables simulate each trial at the speed that the machine had; the rest of the report uses the machine file as it is`,
  ];
}

/** One row for each figure. Of the nodes' loads, only the load with the largest error gets a row. */
function liveRows(figures: readonly LiveFigure[], isJudged: boolean): LiveRow[] {
  const distinct = [...new Map(figures.map((figure) => [figure.id, figure])).values()];
  const roundsOf = ({ id }: LiveFigure) => figures.filter((figure) => figure.id === id);
  const distance = (figure: LiveFigure) => Math.abs(simulationError(roundsOf(figure))?.absolute.value ?? 0);
  const [worst] = distinct.filter(({ kind }) => kind === 'load').sort((a, b) => distance(b) - distance(a));
  return distinct
    .filter((figure) => figure.kind !== 'load' || figure === worst)
    .map((figure) => ({
      label: figure === worst ? `${figure.label} (largest error)` : figure.label,
      ...liveCells(roundsOf(figure), FORMATS[figure.kind], isJudged),
    }));
}

function simulationError(rounds: readonly LiveFigure[]) {
  return pairedDifference(
    rounds.map(({ live }) => live),
    rounds.map(({ simulated }) => simulated),
  );
}

function liveCells(rounds: readonly LiveFigure[], kind: FigureFormat, isJudged: boolean): Omit<LiveRow, 'label'> {
  const { show, isRelative, unit, scale, target } = kind;
  const mean = (world: 'simulated' | 'live') => {
    const values = rounds.flatMap((round) => round[world] ?? []);
    return values.length === 0 ? NO_SAMPLE : show(meanWithInterval(values).value);
  };
  const cells = {
    simulated: mean('simulated'),
    live: mean('live'),
    error: '',
    interval: '',
    isWithin: null,
    verdict: '',
  };
  const difference = simulationError(rounds);
  const unpaired = rounds.length - (difference?.pairs ?? 0);
  // A figure that only the simulation or only the live run has, such as a repair's end, counts as a disagreement.
  if (unpaired > 0)
    return {
      ...cells,
      isWithin: isJudged ? false : null,
      verdict: `in one world only, in ${unpaired} of ${rounds.length}`,
    };
  const error = isRelative ? difference?.relative : difference?.absolute;
  if (!error) return cells;
  const signed = (value: number) => {
    const rounded = Number((value * scale).toFixed(isRelative ? 0 : 2));
    return `${rounded > 0 ? '+' : ''}${formatNumber(rounded, 6)}`;
  };
  return {
    ...cells,
    error: `${signed(error.value)} ${unit}`,
    interval: error.low === null || error.high === null ? '' : `[${signed(error.low)}, ${signed(error.high)}]`,
    ...(isJudged && target !== undefined ? judgeError(error, target / scale, `${target} ${unit}`) : {}),
  };
}

function judgeError(
  { value, low, high }: Estimate,
  limit: number,
  target: string,
): Pick<LiveRow, 'isWithin' | 'verdict'> {
  const isWithin = Math.abs(value) <= limit;
  const isSure =
    low !== null && high !== null && (isWithin ? Math.max(-low, high) <= limit : Math.max(low, -high) > limit);
  return { isWithin, verdict: `${isWithin ? 'within' : 'outside'} ${target}${isSure ? '' : ', uncertain'}` };
}

/** Says whether simulation and live runs rank the variants alike, by the first latency figure that all trials have. */
function describeOrderAgreement(trials: LiveComparison['trials'], variants: readonly string[]): string | null {
  const found = ['getP99Ms', 'putP99Ms', 'getP50Ms', 'putP50Ms']
    .map((wanted) =>
      trials.flatMap(({ variant, seed, figures }) =>
        figures.flatMap(({ id, label, simulated, withoutDrift, live }) =>
          id === wanted && simulated !== null && live !== null
            ? [{ variant, seed, label, simulated, withoutDrift: withoutDrift ?? simulated, live }]
            : [],
        ),
      ),
    )
    .find((values) => values.length === trials.length);
  if (found?.[0] === undefined || variants.length < 2) return null;
  const subject = `The order by ${inSentence(found[0].label)}`;
  const total = (name: string, world: 'simulated' | 'withoutDrift' | 'live', values = found) =>
    values.reduce((sum, each) => (each.variant === name ? sum + each[world] : sum), 0);
  const isSetByDrift = (one: string, other: string) => {
    const lead = (world: 'simulated' | 'withoutDrift') => ln(total(one, world) / total(other, world));
    return Math.abs(lead('simulated') - lead('withoutDrift')) > Math.abs(lead('withoutDrift'));
  };
  const ranked = (world: 'simulated' | 'live', values = found) =>
    variants.toSorted((a, b) => total(a, world, values) - total(b, world, values)).join(', then ');
  const rounds = [...new Set(found.map(({ seed }) => seed))].map((seed) => found.filter((each) => each.seed === seed));
  const alike = rounds.filter((round) => ranked('simulated', round) === ranked('live', round)).length;
  const simulated = ranked('simulated');
  const live = ranked('live');
  // The simulation follows the machine's speed drift, so it would agree with the live runs on an order caused by drift
  // alone.
  if (simulated === live && variants.some((one) => variants.some((other) => isSetByDrift(one, other))))
    return `${subject} is not judged: this machine's changing speed moved the figure by more than two simulated variants differ`;
  const order = simulated === live ? `agrees: ${live}` : `differs: simulated ${simulated}; live ${live}`;
  return `${subject} ${order}. It is the same in both worlds in ${alike} of ${rounds.length} rounds`;
}
