import type { GateResult } from './result.ts';
import { describeFigure, describeTask, describeViolation, failing } from './words.ts';

/** GitHub shows this many errors for a step, and silently drops the rest. */
const MOST = 10;

/** Workflow commands that show the failures beside a pull request on GitHub, one a line; none where all is well. */
export function annotations(result: GateResult): readonly string[] {
  const slower = result.wallClock.filter(({ judgement }) => judgement === 'regressed');
  const all = [
    ...result.violated.map(describeViolation),
    ...failing(result).map(describeFigure),
    ...slower.map(describeTask),
  ];
  const shown =
    all.length > MOST ? [...all.slice(0, MOST - 1), `${all.length - MOST + 1} more; see the job's summary`] : all;
  return shown.map((message) => `::error title=evenkeel gate::${escaped(message)}`);
}

/** As GitHub's own toolkit escapes the data of a command. */
function escaped(message: string): string {
  return message.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
}
