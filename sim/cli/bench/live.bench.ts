import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { labelInSentence } from '../../../reports/answer/format.ts';
import {
  formatWinningMargin,
  type LiveSummary,
  liveSummary,
  type SimVersusLiveRow,
} from '../../../reports/compare/answer.ts';
import { markdownTable } from '../../../reports/export/markdown.ts';
import { itemAt } from '../../base/collections.ts';
import { HOME } from '../../installation.ts';
import { readComparisonWithRecords } from '../../record/comparison-file.ts';
import type { RealProcessComparison } from '../../record/schema.ts';
import { MACHINE_FILE } from '../commands/calibrate.ts';

/** The scenarios in `sim/testdata/choices`. All have as many processes, so the first one calibrates for all. */
const SCENARIOS = ['loss', 'slow', 'pause', 'hedge', 'hot', 'join', 'repair'];
const OUT = 'reports/out/live';

const HEAD = [
  'scenario, variant',
  'wins on: simulated lead, live lead, rounds that agree',
  'get median',
  'get p99',
  'data moved',
  'median and p99 without the correction for drift',
];

/** Runs each scenario in the simulator and on real processes, and returns the manual's table of errors. */
export function runLiveBench(): Promise<string> {
  for (const [i, name] of SCENARIOS.entries()) {
    process.stderr.write(`\n${name} (${i + 1} of ${SCENARIOS.length})\n`);
    const machine = i === 0 ? [] : ['--machine', join(OUT, MACHINE_FILE)];
    const words = ['sim/cli/start.mjs', 'live', `sim/testdata/choices/${name}.yaml`, '--out', OUT, ...machine];
    const { status } = spawnSync(process.execPath, words, { cwd: HOME, stdio: ['ignore', process.stderr, 'inherit'] });
    if (status !== 0) throw new Error(`live ${name} ended with exit code ${status}`);
  }
  return tabulateLiveResults(join(HOME, OUT));
}

/** One row for each variant: its errors, and the figures on which it wins in either world. */
export async function tabulateLiveResults(folder: string): Promise<string> {
  const rows: string[][] = [];
  for (const name of SCENARIOS) {
    const { live } = (await readComparisonWithRecords(join(folder, name))).comparison;
    if (live === undefined) throw new Error(`${name}: found no results of real processes`);
    const { tables, choices } = liveSummary(live);
    const forecast = liveSummary(withoutDriftCorrection(live)).tables;
    for (const [i, { variant, rows: figures }] of tables.entries()) {
      const errors = ['getP50Ms', 'getP99Ms', 'bytesMoved'].map((id) => errorOf(figures, id, true));
      const uncorrected = ['getP50Ms', 'getP99Ms'].map((id) => errorOf(itemAt(forecast, i).rows, id, false));
      const wins = live.unjudged.length > 0 ? live.unjudged : choices.flatMap((each) => describeWin(each, variant));
      rows.push([`${name}, ${variant}`, wins.join('; '), ...errors, uncorrected.join(', ')]);
    }
  }
  return markdownTable(HEAD, rows);
}

function withoutDriftCorrection(live: RealProcessComparison): RealProcessComparison {
  const trials = live.trials.map((trial) => ({
    ...trial,
    figures: trial.figures.map((figure) => ({ ...figure, simulated: figure.withoutDrift ?? figure.simulated })),
  }));
  return { ...live, trials };
}

function errorOf(rows: readonly SimVersusLiveRow[], figure: string, withInterval: boolean): string {
  const { error = '', interval = '' } = rows.find(({ id }) => id === figure) ?? {};
  return withInterval ? `${error} ${interval}`.trim() : error;
}

function describeWin(choice: LiveSummary['choices'][number], variant: string): string[] {
  const { label, unit, simulated, live, agreeingRounds, rounds } = choice;
  const worlds = [simulated, live];
  if (!worlds.some(({ isTie, winners }) => !isTie && winners.includes(variant))) return [];
  const leads = worlds.map(({ isTie, winners, lead }) =>
    isTie ? 'tie' : winners.includes(variant) ? formatWinningMargin(lead, unit) : 'loses',
  );
  return [`${labelInSentence(label)}: ${leads.join(', ')}, ${agreeingRounds} of ${rounds}`];
}
