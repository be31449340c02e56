import { formatNumber, formatPercent } from '../../answer/format.ts';
import { markdownTable } from '../../export/markdown.ts';
import { ruledTable } from '../../export/terminal.ts';
import { describeWorse, scenarioAndVariant } from '../words.ts';
import type { GatePower } from './power.ts';
import { type FigureRates, type HitRate, REGRESSION_SIZE } from './rates.ts';

interface TitledTable {
  /** A sentence that says what the table's numbers are and how they were obtained. */
  readonly title: string;
  readonly head: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/** The gate's error rates as terminal tables, with a row for every figure of every scenario and variant. */
export function powerForTerminal(power: GatePower): string {
  const sheets = [falseAlarmTable(power), detectionTable(power, pairedFigures(power)), plantedRegressionTable(power)];
  return `${sheets.map((sheet) => `${sheet.title}\n${ruledTable(sheet.head, sheet.rows)}`).join('\n\n')}\n`;
}

/** The gate's error rates as short Markdown tables. Each figure appears once, with its lowest detection rate. */
export function powerForReadme(power: GatePower): string {
  const sheets = [
    falseAlarmTable(power),
    detectionTable(power, lowestDetectionRates(pairedFigures(power))),
    plantedRegressionTable(power),
  ];
  return sheets.map((sheet) => `${sheet.title}\n\n${markdownTable(sheet.head, sheet.rows)}`).join('\n\n');
}

function falseAlarmTable({ wholeRuns, wholeRunsWithSecondLook: twice, drawn }: GatePower): TitledTable {
  return {
    title:
      `Harmless changes: ${twice.alarms} of ${twice.runs} whole runs raised a false alarm, of each change against ` +
      `each other, and ${twice.secondLooks} took a second look. That holds for the plain gate and for \`--against\`. ` +
      `With baselines that allow only one look, ${wholeRuns.alarms} raised one, and ${wholeRuns.undecided} could not ` +
      'be judged. More runs are drawn from the same trials, on each seed two changes by chance:',
    head: [`of ${drawn[0]?.alarms.runs} drawn runs`, ...modeHeadings({ drawn })],
    rows: [
      ['false alarms', ...drawn.map(({ alarms }) => describeRate(alarms))],
      ['second looks', ...drawn.map(({ looksAgain, secondLooks }) => describeRate(looksAgain ? secondLooks : null))],
    ],
  };
}

function detectionTable({ drawn }: GatePower, figures: readonly FigureRates[]): TitledTable {
  return {
    title: `A figure that is ${formatPercent(REGRESSION_SIZE)} worse: how often that fails the gate. All are drawn runs, with the figure raised by as much:`,
    head: ['figure', 'where', 'seeds', ...modeHeadings({ drawn })],
    rows: figures.map((figure) => [
      figure.label,
      scenarioAndVariant(figure),
      String(figure.seeds),
      ...drawn.map((rates) => describeRate(rates.figures.find((each) => isSameFigure(each, figure))?.seen ?? null)),
    ]),
  };
}

function plantedRegressionTable({ drawn, planted: regressions }: GatePower): TitledTable {
  return {
    title: 'Real regressions, planted in the code: size and verdict are those of one whole run, the rest is drawn:',
    head: ['planted', 'figure', 'worse by', 'whole run', ...modeHeadings({ drawn })],
    rows: regressions.map(({ description, judged, seen: rates }) => [
      description,
      `${judged.label}, ${scenarioAndVariant(judged)}`,
      describeWorse(judged),
      judged.judgement,
      ...rates.map(describeRate),
    ]),
  };
}

function modeHeadings({ drawn }: Pick<GatePower, 'drawn'>): readonly string[] {
  return drawn.map(
    ({ share, looksAgain }) =>
      (share === 1 ? 'all seeds' : `${formatPercent(share)} of the seeds`) + (looksAgain ? '' : ', one look'),
  );
}

function pairedFigures({ drawn }: GatePower): readonly FigureRates[] {
  return (drawn.at(-1)?.figures ?? []).filter((figure) => figure.seen !== null);
}

function isSameFigure(one: FigureRates, other: FigureRates): boolean {
  return one.scenario === other.scenario && one.variant === other.variant && one.figure === other.figure;
}

/** Each figure once, for the scenario and variant with the lowest detection rate. */
function lowestDetectionRates(rates: readonly FigureRates[]): readonly FigureRates[] {
  const hits = ({ seen }: FigureRates) => seen?.hits ?? 0;
  const groups = [...Map.groupBy(rates, ({ figure }) => figure).values()];
  return groups.map((group) => group.reduce((least, each) => (hits(each) < hits(least) ? each : least)));
}

/** Formats a rate with its confidence interval, as in `99.8 % [98.6, 100]`. */
function describeRate(rate: HitRate | null): string {
  if (rate === null) return '';
  const { hits, runs, interval } = rate;
  const [low, high] = interval.map((end) => formatNumber(end * 100));
  return `${formatNumber((100 * hits) / runs)} % [${low}, ${high}]`;
}
