import { sumSimple } from 'simple-statistics';

/** When a load counts as a hotspot. */
export interface HotRule {
  /** Load over fair share. */
  readonly factor: number;
  /** How many windows make up the time for which it must last. */
  readonly windows: number;
  readonly windowMs: number;
}

/** An open episode. Loads and fair shares are sums over its windows. */
export interface Episode {
  readonly startMs: number;
  /** End of the last window above the factor. */
  hotUntilMs: number;
  load: number;
  fair: number;
  peakFactor: number;
}

/** The share of windows that must exceed the factor for an episode to begin; noise may hide the others. */
const MIN_HOT_WINDOW_SHARE = 0.75;
/** Once hot, it stays so until its mean falls to this share of the factor: the hysteresis against flapping. */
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
 * Tracks the load of one subject over windows of equal length. An episode begins when over the last `windows` of
 * them the oldest, the newest and three quarters of all exceed the factor, their sum does too, and it is
 * significant. Its end needs as much evidence, or a steady load near the factor would flicker: the load must stay
 * significantly below 0.85 of the factor (a cumulative sum, Page 1954). It also ends when the fair share is 0.
 */
export class HotTrack {
  readonly #rule: HotRule;
  readonly #loads: number[] = [];
  readonly #fairShares: number[] = [];
  #pendingLoad = 0;
  #pendingFair = 0;
  /** Sums since the load fell below the exit level without making up for it. */
  #dip = { load: 0, fair: 0 };
  #episode: Episode | null = null;

  constructor(rule: HotRule) {
    this.#rule = rule;
  }

  get episode(): Episode | null {
    return this.#episode;
  }

  /** True if neither the episode nor any recent window is hot: the track can be dropped. */
  get isIdle(): boolean {
    return this.#episode === null && !this.#loads.some((load, i) => this.#isHot(load, this.#fairShares[i] ?? 0));
  }

  /** Whether the load has been clearly below the factor, if not yet clearly below the exit level. */
  get isCooling(): boolean {
    return isSignificant(this.#rule.factor * this.#dip.fair, this.#dip.load);
  }

  /** One more window has ended. Returns the episode that ended with it. */
  push(load: number, fair: number, endMs: number): Episode | null {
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
    const peaks = this.#loads.map((each, i) => this.#significantFactor(each, this.#fairShares[i] ?? 0));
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

  #continueEpisode(episode: Episode, load: number, fair: number, endMs: number): Episode | null {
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
    return this.#isHot(this.#loads[i] ?? 0, this.#fairShares[i] ?? 0);
  }

  #isHot(load: number, fair: number): boolean {
    return fair > 0 && load > this.#rule.factor * fair;
  }

  /** The factor of a single window counts as a peak only if it is significant by itself. */
  #significantFactor(load: number, fair: number): number {
    return fair > 0 && isSignificant(load, fair) ? load / fair : 0;
  }
}
