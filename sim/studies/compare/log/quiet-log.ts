import { SECOND_MS } from '../../../base/units.ts';
import { readTracePacing } from '../../../experiment/demand/trace-pace.ts';
import { isLongRun } from '../../../experiment/real-size.ts';
import type { TrialScenario } from '../../../experiment/schema/scenario-schema.ts';
import { type Warning, warning } from '../../../experiment/warning.ts';
import { samplesNeededFor } from '../../../record/figures.ts';
import { definitionOf } from '../../../record/schema.ts';
import type { TraceSpec } from '../../../traffic/schema.ts';
import type { TracePacing } from '../../../traffic/trace/pace.ts';

/** The advice asks for more requests than are needed, since the count is an estimate and some requests may fail. */
const MARGIN = 1.25;
const MAX_STEPS = 40;

const COLUMNS = { get: 'gets', put: 'puts', all: 'requests' } as const;

interface Need {
  readonly op: keyof typeof COLUMNS;
  readonly needed: number;
}

/**
 * Warns if a replay has too few requests for an objective on a percentile, with a duration and a rate that suffice for
 * all such objectives. A long run repeats its windows instead.
 *
 * @param trace - As the user gave it, before a stretch was chosen.
 * @param figures - Those that have an objective.
 */
export async function warnOfQuietLog(
  root: string,
  scenario: TrialScenario,
  trace: TraceSpec,
  figures: readonly string[],
): Promise<Warning[]> {
  if (isLongRun(scenario)) return [];
  const pacing = await readTracePacing(root, scenario, trace);
  const timeScale = trace.rate === undefined ? trace.timeScale : pacing.timeScaleFor(trace.rate);
  const measured = (played: TracePacing, scale: number, duration: number, { op }: Need) => {
    const { at = 0, sample } = trace;
    const ms = Math.min(duration, at + (trace.duration ?? duration)) - Math.max(at, scenario.warmup);
    return (sample * played.perS(scale) * played.shareOf(COLUMNS[op], scale) * ms) / SECOND_MS;
  };
  // No duration helps if the log has no such request.
  const needs = needsOf(figures).filter(({ op }) => pacing.shareOf(COLUMNS[op], pacing.once) > 0);
  const lack = needs.find((need) => measured(pacing, timeScale, scenario.duration, need) < need.needed);
  if (lack === undefined) return [];
  const shortfall = (played: TracePacing, scale: number, duration: number) =>
    Math.max(...needs.map((need) => (MARGIN * need.needed) / measured(played, scale, duration, need)));

  const rate = await raiseUntilEnough(pacing.perS(timeScale), async (perS) =>
    shortfall(pacing, pacing.timeScaleFor(perS), scenario.duration),
  );
  const shortfallIn = async (seconds: number) => {
    const duration = SECOND_MS * seconds;
    const longer = await readTracePacing(root, { ...scenario, duration }, trace);
    return shortfall(longer, trace.rate === undefined ? timeScale : longer.timeScaleFor(trace.rate), duration);
  };
  const durationMs =
    trace.duration === undefined
      ? SECOND_MS * (await raiseUntilEnough(scenario.duration / SECOND_MS, shortfallIn))
      : null;
  const requests = Math.round(measured(pacing, timeScale, scenario.duration, lack));
  return [warning('traffic', 'log-too-quiet', { ...lack, requests, durationMs, rate })];
}

function needsOf(figures: readonly string[]): Need[] {
  return figures.flatMap((figure) => {
    const { op = 'all', quantile } = definitionOf(figure);
    return quantile === undefined ? [] : { op, needed: samplesNeededFor(quantile) };
  });
}

/**
 * Raises a value to a round number that suffices.
 *
 * @param shortfallAt - By what factor the requests fall short at a value; at most 1 if they suffice.
 */
async function raiseUntilEnough(from: number, shortfallAt: (value: number) => Promise<number>): Promise<number> {
  let value = Math.max(1, Math.ceil(from));
  for (let step = 0; step < MAX_STEPS; step++) {
    const shortfall = await shortfallAt(value);
    if (shortfall <= 1) break;
    // A stretch without such requests says nothing about how far off they are.
    value = Math.ceil(Number((value * Math.min(2, Math.max(1.1, shortfall))).toPrecision(2)));
  }
  return value;
}
