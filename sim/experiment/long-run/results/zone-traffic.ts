import { mean } from 'simple-statistics';
import { sumOf } from '../../../base/collections.ts';
import { absent, exact, type FigureValue } from '../../../record/figure-value.ts';
import { readBuiltInFigure } from '../../../record/schema.ts';
import type { Moment } from '../moment.ts';
import { haveLikeRequests, type Stretch, stretchKeyOf } from '../observers/stretches.ts';
import type { PlayedWindow } from '../windows/window-player.ts';

/** Windows whose values lie within this factor differ by little more than chance. */
const AGREEING = 1.1;
/** So many further windows are played at most, each for a stretch with at least this share of the run's requests. */
const MAX_FURTHER_WINDOWS = 6;
const MIN_SHARE = 0.01;
/** The figure is given only if less than this share of the requests is unlike those of every window. */
const MAX_UNKNOWN_SHARE = 0.1;

type Figures = PlayedWindow['figures'];

interface Window {
  readonly moment: Moment;
  readonly figures: Figures;
}

interface Windows {
  /** The windows on true moments of the run. Their drained nodes are only down. */
  readonly measured: readonly Window[];
  /** The first and the last layout, under the traffic of `moment`. */
  readonly ends: readonly Window[];
  /** Plays a moment without its drained nodes. */
  play(moment: Moment): Pick<Window, 'figures'>;
}

interface Sample {
  readonly moment: Moment;
  readonly value: number;
}

/**
 * The bytes between zones for each operation, as the mean over all requests of a long run. The other windows show the
 * hardest moments, which are seldom the usual ones, so a stretch gets a window of its own where that matters.
 */
export function bytesBetweenZonesPerOp(
  stretches: readonly Pick<Stretch, 'middle' | 'requests'>[],
  { measured, ends, play }: Windows,
): FigureValue {
  const samples = measured.filter(({ moment }) => drainedAt(moment) === 0).flatMap(sampleOf);
  const ofEnds = ends.flatMap(sampleOf);
  const all = sumOf(stretches, ({ requests }) => requests);
  let played = 0;
  const known = stretches
    .toSorted((a, b) => b.requests - a.requests)
    .flatMap(({ middle, requests }) => {
      const value = valueWithoutWindow(middle, samples, ofEnds);
      if (value !== undefined) return { requests, value };
      if (requests >= MIN_SHARE * all && played++ < MAX_FURTHER_WINDOWS)
        samples.push(...sampleOf({ moment: middle, figures: play(middle).figures }));
      return nearestTo(middle, samples).map((sample) => ({ requests, value: sample.value }));
    });
  const requests = sumOf(known, (each) => each.requests);
  return requests > (1 - MAX_UNKNOWN_SHARE) * all
    ? exact(sumOf(known, (each) => each.requests * each.value) / requests)
    : absent('the windows of the long run are unlike much of its traffic');
}

function sampleOf(window: Window): Sample[] {
  const value = readBuiltInFigure(window, 'bytesBetweenZonesPerOp')?.value;
  return value == null ? [] : [{ moment: window.moment, value }];
}

function drainedAt(moment: Moment): number {
  return moment.snapshot('with-drained').drained?.length ?? 0;
}

/** A stretch needs no window if it has one and no data moves in it, or if the layout has made no difference. */
function valueWithoutWindow(middle: Moment, samples: readonly Sample[], ofEnds: readonly Sample[]): number | undefined {
  if (drainedAt(middle) > 0) return undefined;
  const own = samples.filter(({ moment }) => stretchKeyOf(moment) === stretchKeyOf(middle));
  if (own.length > 0 && middle.copying.peakShare === 0) return mean(own.map(({ value }) => value));
  const isAlike = ({ moment }: Sample) => haveLikeRequests(moment, middle);
  if (!samples.some((sample) => isAlike(sample) && sample.moment.isDegraded === middle.isDegraded)) return undefined;
  const values = [...samples, ...ofEnds].filter(isAlike).map(({ value }) => value);
  return Math.max(...values) <= AGREEING * Math.min(...values) ? mean(values) : undefined;
}

/** Among the windows with such requests: one that lacks replicas if the moment does, and then the nearest in time. */
function nearestTo(middle: Moment, samples: readonly Sample[]): Sample[] {
  const differs = ({ moment }: Sample) => Number(moment.isDegraded !== middle.isDegraded);
  const apartMs = ({ moment }: Sample) => Math.abs(moment.atMs - middle.atMs);
  // The newest comes first among equals, since it may have been played for this very moment.
  return samples
    .filter(({ moment }) => haveLikeRequests(moment, middle))
    .reverse()
    .sort((a, b) => differs(a) - differs(b) || apartMs(a) - apartMs(b))
    .slice(0, 1);
}
