import { sum } from 'simple-statistics';
import { itemAt, sumOf } from '../../../collections.ts';
import type { NodeId } from '../../../host.ts';
import { roundValue } from '../../../record/round.ts';
import { qualifiedFigureName, readBuiltInFigure } from '../../../record/schema.ts';
import { differenceOf } from '../../demand/window-length.ts';
import { simulatedTrafficSpan } from '../../real-size.ts';
import type { LongRunInput } from '../long-run.ts';
import { sampleRequests } from '../model/client-load.ts';
import { refuses, serviceOf } from '../model/outages.ts';
import { isAtLeast, type Moment, strainsOf } from '../moment.ts';
import type { Level, MomentTracker } from '../observers/moments.ts';
import type { PlayedWindow, WindowPlayer } from './window-player.ts';

/** A moment needs no window of its own unless it is this much harder than one that has a window. */
const MIN_EXTRA_STRAIN = 1.03;
/** From this utilisation on, a window without copying does not stand for a moment with copying. */
const BUSY = 0.5;
/** If requests fail, up to so many further windows find out at which load they begin to. */
const MAX_FURTHER_WINDOWS = 4;
/** That search ends once the requests are this near to a window on average. */
const NEAR = 0.02;
/** The distance between a moment with copying or missing replicas and one without. */
const DISTURBANCE = 0.1;
/** The report shows another window than that of the busiest copying only if its p99 is this much higher. */
const MIN_SLOWDOWN = 1.1;

/** A window on a true moment of the run. */
export interface Measurement extends PlayedWindow {
  readonly moment: Moment;
  /** For each load, the share that succeeds of the requests whose partitions can serve them. */
  readonly success: readonly number[];
}

/** All windows of a long run. */
export interface RunWindows {
  readonly measurements: Measurements;
  /** The window that the record shows. */
  readonly judged: Measurement;
  /** The first and the last layout, both under the traffic of `judged`. */
  readonly before: PlayedWindow;
  readonly after: PlayedWindow;
  /** The hardest windows that the work of a heat rebalancer does not excuse; undefined if none has worked. */
  readonly despiteHeatMoves: readonly Measurement[] | undefined;
  readonly grayReceivers: readonly NodeId[];
}

/** Chooses the moments of a long run that get a window, and says which window stands for any other moment. */
export class Measurements {
  readonly all: Measurement[] = [];
  readonly #player: WindowPlayer;
  readonly #input: LongRunInput;

  constructor(player: WindowPlayer, input: LongRunInput) {
    this.#player = player;
    this.#input = input;
  }

  measure(moment: Moment): Measurement {
    const window = this.#player.play(moment.snapshot(), this.#input.traffic.course, moment.trafficAtMs);
    const known = this.all.find(({ plan }) => plan === window.plan);
    if (known !== undefined) return known;
    const measurement = { ...window, moment, success: successIn(window, this.#input) };
    this.all.push(measurement);
    return measurement;
  }

  /** Plays the clients' hardest moments, and as many others as the mean availability needs. */
  cover({ levels, hardest, afterwards }: MomentTracker): void {
    // Under steady traffic these two are the windows before and after, which are played anyway.
    const first = levels[0]?.moment.isDisturbed ? undefined : levels[0]?.moment;
    for (const moment of [afterwards.hardest, first])
      if (moment && this.#input.traffic.course.isSteady) this.measure(moment);
    for (const moment of hardest) if (!this.all.some((window) => covers(window.moment, moment))) this.measure(moment);
    for (let i = 0; i < MAX_FURTHER_WINDOWS && this.all.some(hasFailures); i++) {
      const level = this.#leastKnown(levels);
      if (level !== undefined) this.measure(level.moment);
    }
    if (afterwards.hardest && hasFailures(this.standingFor(afterwards.hardest))) this.measure(afterwards.hardest);
  }

  /** The window in which clients fare worst: by failures first, and then by latency. */
  get worst(): Measurement {
    const p99Of = (window: Measurement) => readBuiltInFigure(window, 'allP99Ms')?.value ?? Number.NaN;
    return this.all.reduce((worst, window) => {
      const gap = meanSuccess(worst) - meanSuccess(window) || p99Of(window) - MIN_SLOWDOWN * p99Of(worst);
      return gap > 0 ? window : worst;
    });
  }

  /** A harder window in which no request failed, or else the most similar one. */
  standingFor(moment: Moment): Measurement {
    return this.#match(moment).window;
  }

  #match(moment: Moment): { readonly window: Measurement; readonly distance: number } {
    const nearest = this.all
      .map((window) => ({ window, distance: distanceOf(window.moment, moment) }))
      .reduce((a, b) => (b.distance < a.distance ? b : a));
    if (nearest.distance === 0) return nearest;
    const harder = this.all.find((window) => !hasFailures(window) && covers(window.moment, moment, 0));
    return harder ? { window: harder, distance: 0 } : nearest;
  }

  /** The level in the middle of those whose requests are far from any window. */
  #leastKnown(levels: readonly Level[]): Level | undefined {
    const open = levels
      .map((level) => ({ level, requests: sum(level.inRun.servable), ...this.#match(level.moment) }))
      .filter(({ distance, window }) => distance > 0 || hasFailures(window))
      .sort((a, b) => a.level.moment.utilisation - b.level.moment.utilisation);
    let doubt = sumOf(open, ({ requests, distance }) => requests * distance);
    if (doubt <= NEAR * sumOf(open, ({ requests }) => requests)) return undefined;
    return open.find(({ requests, distance }) => {
      doubt -= 2 * requests * distance;
      return doubt <= 0;
    })?.level;
  }
}

function covers(played: Moment, other: Moment, busy = BUSY): boolean {
  const needsDisturbance = other.isDisturbed && other.utilisation >= busy;
  return (played.isDisturbed || !needsDisturbance) && isAtLeast(strainsOf(played), strainsOf(other), MIN_EXTRA_STRAIN);
}

function distanceOf(a: Moment, b: Moment): number {
  const byDevices = Math.abs(a.utilisation - b.utilisation) / Math.max(a.utilisation, b.utilisation) || 0;
  const byRates = differenceOf(a.intensity, b.intensity) / Math.max(a.intensity.perS, b.intensity.perS);
  return Math.max(byDevices, byRates) + (a.isDisturbed === b.isDisturbed ? 0 : DISTURBANCE);
}

function hasFailures({ success }: Measurement): boolean {
  return success.some((share) => share < 1);
}

export function meanSuccess({ success, moment }: Pick<Measurement, 'success' | 'moment'>): number {
  const { byLoad, perS } = moment.intensity;
  return 1 - sum(success.map((share, load) => (1 - share) * itemAt(byLoad, load))) / perS;
}

/** The run counts the requests that lack a partition by itself, so they are left out here. */
export function successIn(window: PlayedWindow, { scenario, traffic, start }: LongRunInput): number[] {
  const { plan, snapshot } = window;
  const down = new Set(snapshot.down);
  const services = snapshot.owners.map((ids) => serviceOf(ids.filter((id) => !down.has(id)).length, start.settings));
  const sent = services.every((service) => service === 'all') ? [] : sampleRequests(plan, traffic.sampling);
  const { warmup } = simulatedTrafficSpan(scenario, plan.limitMs);
  return traffic.course.loads.map(({ name }, load) => {
    const all = sent[load] ?? [];
    const measured = all.some(({ atMs }) => atMs >= warmup) ? all.filter(({ atMs }) => atMs >= warmup) : all;
    const refused = measured.filter(({ op, blocks }) =>
      blocks.some(({ partition }) => refuses(itemAt(services, partition), op === 'put')),
    );
    const servable = roundValue(1 - refused.length / Math.max(1, measured.length));
    const availability = readBuiltInFigure(window, qualifiedFigureName(name, 'availability'))?.value ?? 1;
    return servable === 0 ? 1 : Math.min(1, availability / servable);
  });
}
