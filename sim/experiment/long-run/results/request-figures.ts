import { itemAt, mapValues } from '../../../collections.ts';
import { absent, type FigureValue } from '../../../record/figure-value.ts';
import { roundTime, roundValue } from '../../../record/round.ts';
import { type Figure, isAbout, isLatency, type LongRunRecord, qualifiedFigureName } from '../../../record/schema.ts';
import type { MomentTracker } from '../observers/moments.ts';
import type { Measurement, RunWindows } from '../windows/measurements.ts';
import type { PlayedWindow } from '../windows/window-player.ts';
import { countRequests, lowestAvailability, meanAvailability, type SuccessAt } from './availability.ts';

type Values = Record<string, FigureValue & Pick<Figure, 'afterMoves'>>;

/** The figures of requests that differ from those of the judged window, and when they were measured. */
export function summariseRequests({ levels }: MomentTracker, measuredMs: number, windows: RunWindows) {
  const { measurements, judged, before, after } = windows;
  const loads = judged.plan.course.loads.map(({ name }) => name);
  const successAt: SuccessAt = (moment) => measurements.standingFor(moment).success;
  const played = measurements.all.map(({ moment }) => ({ moment, worst: { atMs: moment.atMs, servable: 1 } }));
  const lowest = lowestAvailability([...played, ...levels], successAt);
  const availability = { ...meanAvailability(levels, 'inRun', loads, successAt), worstAvailability: lowest.share };
  const sources = mapValues(judged.figures, (figure, name) =>
    isLatency(name) || figure.value === null ? worstIn(name, [judged, ...measurements.all]) : judged,
  );
  const values: Values = {
    ...mapValues(sources, (window, name) =>
      // Counts and times of harm would be those of the window's few seconds, and grow with its length.
      isAbout(name, 'harm') ? absent('a long run plays requests only in short windows') : readingIn(window, name),
    ),
    ...mapValues(availability, (value) => ({ value })),
    getP99BeforeMs: readingIn(before, 'getP99Ms'),
    getP99AfterMs: readingIn(after, 'getP99Ms'),
    putP99BeforeMs: readingIn(before, 'putP99Ms'),
    putP99AfterMs: readingIn(after, 'putP99Ms'),
    peakToMeanAfter: readingIn(after, 'peakToMean'),
  };
  // Under changing traffic, a window's goodput would only be the rate of its hour.
  if (!judged.plan.course.isSteady && !judged.plan.isClosed)
    for (const { name, served } of countRequests(levels, 'inRun', loads, successAt))
      values[qualifiedFigureName(name, 'goodputPerS')] = { value: roundValue((1_000 * served) / measuredMs) };
  for (const [name, afterMoves] of Object.entries(valuesAfterHeatMoves(levels, loads, windows)))
    values[name] = { value: null, ...values[name], afterMoves };
  const measured = Object.keys(sources).filter((name) => isLatency(name) && values[name]?.value !== null);
  const section: Partial<LongRunRecord> = {
    availabilityAfter: meanAvailability(levels, 'afterwards', loads, successAt),
    ...(lowest.share < 1 && { leastAvailableAtMs: roundTime(lowest.atMs) }),
    windowAtMs: roundTime(judged.moment.atMs),
    windows: measurements.all
      .map((window) => ({
        atMs: roundTime(window.moment.atMs),
        requestsPerS: requestRateIn(window),
        isCopying: window.snapshot.transfers.length > 0,
        worstIn: measured.filter((name) => sources[name] === window),
      }))
      .sort((a, b) => a.atMs - b.atMs),
  };
  return { values, section };
}

export function requestRateIn({ plan, moment, figures }: Measurement): number {
  if (plan.isClosed) return figures['goodputPerS']?.value ?? roundValue(moment.intensity.perS);
  return roundValue((1_000 * plan.expectedRequests) / plan.durationMs);
}

/** What the figures of requests would be if the heat rebalancer's work had been done from the start. */
function valuesAfterHeatMoves(
  levels: MomentTracker['levels'],
  loads: readonly string[],
  { judged, despiteHeatMoves: windows }: RunWindows,
): Record<string, number> {
  if (windows === undefined) return {};
  const successAt = () => loads.map((_, load) => Math.min(...windows.map(({ success }) => itemAt(success, load))));
  const ofWindows = Object.keys(judged.figures).flatMap((name) => {
    const value = isAbout(name, 'latency', 'load', 'goodput') ? worstIn(name, windows).figures[name]?.value : null;
    return value == null ? [] : [[name, value] as const];
  });
  return {
    ...Object.fromEntries(ofWindows),
    ...meanAvailability(levels, 'inRun', loads, successAt),
    worstAvailability: lowestAvailability(levels, successAt).share,
  };
}

/** The first of the windows with the worst value of a figure. */
function worstIn<Window extends Pick<PlayedWindow, 'figures'>>(name: string, windows: readonly Window[]): Window {
  const badnessIn = ({ figures }: Window) => {
    const { value = null, better } = figures[name] ?? {};
    return value === null ? -Infinity : better === 'higher' ? -value : value;
  };
  return windows.reduce((worst, window) => (badnessIn(window) > badnessIn(worst) ? window : worst));
}

function readingIn({ figures }: PlayedWindow, name: string): FigureValue {
  const figure = figures[name];
  if (figure === undefined) return absent('nothing was measured');
  const { label: _label, unit: _unit, better: _better, ...reading } = figure;
  return reading;
}
