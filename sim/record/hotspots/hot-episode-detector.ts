import { sumSimple } from 'simple-statistics';
import { itemAt } from '../../base/collections.ts';

/** The rule by which a load counts as a hotspot. */
export interface HotspotRule {
  /** The ratio of load to fair share above which a window is hot. */
  readonly factor: number;
  /** The number of windows for which the load must stay hot. */
  readonly windows: number;
  readonly windowMs: number;
}

/** A hotspot episode that has not ended yet. Its load and fair share are sums over its windows. */
export interface OngoingHotEpisode {
  readonly startMs: number;
  /** The end of the latest hot window. */
  hotUntilMs: number;
  load: number;
  fair: number;
  peakFactor: number;
}

/**
 * The share of recent windows that must be hot for an episode to begin. Noise may push the others below the threshold.
 */
const MIN_HOT_WINDOW_SHARE = 0.75;
/** An episode lasts until the mean load falls to this share of the threshold. The hysteresis prevents flapping. */
const EXIT_RATIO = 0.85;
/** Standard deviations by which a load must exceed its fair share to be significant. */
const MIN_Z_SCORE = 4;

/**
 * True if chance does not explain the load. Counts of requests are Poisson; their square root has a standard deviation
 * of 1/2 for any mean (Bartlett 1936), which also works for small counts.
 */
function isSignificant(load: number, fair: number): boolean {
  return 2 * (Math.sqrt(load) - Math.sqrt(fair)) > MIN_Z_SCORE;
}

/**
 * Tracks the load of one subject over windows of equal length.
 *
 * An episode begins when, among the last `windows` windows, the oldest, the newest and three quarters of all are hot,
 * and their sum exceeds the threshold significantly. It ends when the load stays significantly below 0.85 of the
 * threshold (a cumulative sum test, Page 1954), or when the fair share is 0. With a weaker test for the end, a steady
 * load near the threshold would flicker.
 */
export class HotEpisodeDetector {
  readonly #rule: HotspotRule;
  readonly #loads: number[] = [];
  readonly #fairShares: number[] = [];
  #pendingLoad = 0;
  #pendingFair = 0;
  /**
   * Cumulative load and fair share since the load fell below the exit level. They are reset once the load has caught
   * up.
   */
  #dip = { load: 0, fair: 0 };
  #episode: OngoingHotEpisode | null = null;

  constructor(rule: HotspotRule) {
    this.#rule = rule;
  }

  get episode(): OngoingHotEpisode | null {
    return this.#episode;
  }

  /** True if no episode is open and no recent window is hot, so that the detector can be dropped. */
  get isIdle(): boolean {
    return this.#episode === null && !this.#loads.some((_, i) => this.#isHotAt(i));
  }

  /**
   * Whether the load has fallen significantly below the hotspot threshold, though perhaps not yet below the exit level.
   */
  get isCooling(): boolean {
    return isSignificant(this.#rule.factor * this.#dip.fair, this.#dip.load);
  }

  /** Adds a finished window. Returns the episode that ended with this window, if any. */
  push(load: number, fair: number, endMs: number): OngoingHotEpisode | null {
    this.#loads.push(load);
    this.#fairShares.push(fair);
    if (this.#loads.length > this.#rule.windows) {
      this.#loads.shift();
      this.#fairShares.shift();
    }
    if (this.#episode === null) {
      this.#beginEpisodeIfHot(endMs);
      return null;
    }
    return this.#continueEpisode(this.#episode, load, fair, endMs);
  }

  #beginEpisodeIfHot(endMs: number): void {
    const { windows, windowMs, factor } = this.#rule;
    if (this.#loads.length < windows || !this.#isHotAt(0) || !this.#isHotAt(windows - 1)) return;
    const load = sumSimple(this.#loads);
    const fair = sumSimple(this.#fairShares);
    const hotWindows = this.#loads.filter((_, i) => this.#isHotAt(i)).length;
    if (hotWindows < MIN_HOT_WINDOW_SHARE * windows || load <= factor * fair || !isSignificant(load, fair)) return;
    const peaks = this.#loads.map((each, i) => this.#significantFactor(each, itemAt(this.#fairShares, i)));
    this.#episode = {
      startMs: Math.max(0, endMs - windows * windowMs),
      hotUntilMs: endMs,
      load,
      fair,
      peakFactor: Math.max(load / fair, ...peaks),
    };
    this.#dip = { load: 0, fair: 0 };
    this.#pendingLoad = 0;
    this.#pendingFair = 0;
  }

  #continueEpisode(episode: OngoingHotEpisode, load: number, fair: number, endMs: number): OngoingHotEpisode | null {
    this.#pendingLoad += load;
    this.#pendingFair += fair;
    const exit = EXIT_RATIO * this.#rule.factor;
    const dip = { load: this.#dip.load + load, fair: this.#dip.fair + fair };
    const isInDip = dip.load < exit * dip.fair;
    this.#dip = isInDip ? dip : { load: 0, fair: 0 };
    if (!isInDip && this.#isHot(load, fair)) {
      episode.load += this.#pendingLoad;
      episode.fair += this.#pendingFair;
      episode.hotUntilMs = endMs;
      this.#pendingLoad = 0;
      this.#pendingFair = 0;
    }
    const recentLoad = sumSimple(this.#loads);
    const recentFair = sumSimple(this.#fairShares);
    if (recentFair > 0) {
      episode.peakFactor = Math.max(episode.peakFactor, recentLoad / recentFair, this.#significantFactor(load, fair));
    }
    const hasCooled = recentLoad < exit * recentFair && isSignificant(exit * dip.fair, dip.load);
    if (fair > 0 && !hasCooled) return null;
    this.#episode = null;
    return episode;
  }

  #isHotAt(i: number): boolean {
    return this.#isHot(itemAt(this.#loads, i), itemAt(this.#fairShares, i));
  }

  #isHot(load: number, fair: number): boolean {
    return fair > 0 && load > this.#rule.factor * fair;
  }

  /**
   * Returns a single window's ratio of load to fair share, or 0 if chance could explain it, so that noise sets no peak.
   */
  #significantFactor(load: number, fair: number): number {
    return fair > 0 && isSignificant(load, fair) ? load / fair : 0;
  }
}
