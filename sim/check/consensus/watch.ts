import { seconds } from '../../base/units.ts';
import type { NodeId } from '../../host.ts';
import { IntervalUnion, type TimeInterval } from '../../record/moves/spans.ts';
import { Check } from '../check.ts';
import type { FaultExcuses } from '../excuses.ts';

/** The number of recent epochs whose time of installation is remembered. */
const REMEMBERED = 4_096;
/** Maximum number of late map deliveries that are kept to be judged at the end, when all faults are known. */
const MAX_DELAYS = 1_024;

/** A process received an epoch late, or never. */
interface Delay {
  readonly node: NodeId;
  readonly epoch: number;
  readonly installedMs: number;
  /** The time at which the process received the epoch; infinity if it never did. */
  readonly seenMs: number;
}

interface Watcher {
  /** The epoch of the newest map that this process has; 0 if it has none. */
  epoch: number;
  /** The newest epoch that this node has ever had, across restarts. */
  newest: number;
  running: boolean;
  /** The time since which the process has run without interruption. */
  sinceMs: number;
}

/**
 * Checks invariant I14, the guarantees of a watch on the cluster map, as in etcd: events are ordered, unique and
 * reliable (only events that a later one supersedes are skipped), atomic (each is the whole map of its epoch), and the
 * watch resumes where it was after a restart.
 */
export class MapWatchCheck extends Check {
  readonly id = 'I14';
  readonly statement: string;
  readonly #withinMs: number;
  readonly #watchers = new Map<NodeId, Watcher>();
  /** Maps each epoch to the time at which metadata installed it, oldest first. */
  readonly #installed = new Map<number, number>();
  readonly #delays: Delay[] = [];
  #newest = 0;
  #departed: readonly NodeId[] = [];
  #lateByOverload = 0;

  /** @param withinMs - How long a running, reachable process may take to receive a new map. */
  constructor(withinMs: number) {
    super();
    this.#withinMs = withinMs;
    this.statement = `Each process sees the epochs of the map in order, each once and whole, none older than before a restart, and within ${seconds(withinMs)} one no older than any that was installed.`;
  }

  /** @param departed - The nodes that have left. They do not register again, so no deadline applies to them. */
  onInstalled(epoch: number, nowMs: number, departed: readonly NodeId[] = []): void {
    if (epoch <= this.#newest) return;
    this.#newest = epoch;
    this.#departed = departed;
    this.#installed.set(epoch, nowMs);
    // Epochs are consecutive, so this drops the oldest one.
    this.#installed.delete(epoch - REMEMBERED);
  }

  /** Checks a map that a process received. `isWhole` says whether it equals metadata's map of that epoch. */
  onSeen(node: NodeId, epoch: number, nowMs: number, isWhole = true): void {
    const watcher = this.#watcherOf(node);
    const witness = { timeMs: nowMs, node, event: 'map-seen' };
    const { epoch: before, newest } = watcher;
    if (!isWhole) this.tally.failAt(witness, `${node} installed another map than that of epoch ${epoch}`);
    if (before > 0 && epoch <= before) {
      const how = epoch === before ? 'again' : `after epoch ${before}`;
      this.tally.failAt(witness, `${node} was given the map of epoch ${epoch} ${how}`);
    } else if (epoch < newest) {
      this.tally.failAt(witness, `${node} starts with epoch ${epoch}; before its restart it had seen ${newest}`);
    } else {
      this.tally.pass();
    }
    if (before > 0 && watcher.running) this.#noteDelay(node, watcher, nowMs);
    watcher.epoch = Math.max(before, epoch);
    watcher.newest = Math.max(newest, epoch);
  }

  /** Records that a process started, resumed, was paused or ended. A restarted process begins without a map. */
  onProcess(node: NodeId, state: 'up' | 'paused' | 'down' | 'absent', nowMs: number): void {
    const watcher = this.#watchers.get(node);
    if (watcher === undefined) return;
    if (state === 'up') watcher.sinceMs = nowMs;
    watcher.running = state === 'up';
    if (state === 'down' || state === 'absent') watcher.epoch = 0;
  }

  /**
   * Judges the late map deliveries. The deadline starts anew after a fault that can delay the map, and after an
   * overload, in which requests for the map may time out while they are queued.
   *
   * @param overloadsFor - Returns the periods in which the CPU of a process or of a metadata node was overloaded.
   */
  close(excuses: FaultExcuses, nowMs: number, overloadsFor: (node: NodeId) => readonly TimeInterval[]): void {
    for (const [node, watcher] of this.#watchers) {
      if (watcher.running && watcher.epoch > 0 && watcher.epoch < this.#newest)
        this.#noteDelay(node, watcher, nowMs, true);
    }
    for (const { node, epoch, installedMs, seenMs } of this.#delays) {
      const delay = { startMs: installedMs, endMs: Math.min(seenMs, nowMs) };
      // After a fault, metadata may first have to elect a leader.
      const faults = excuses
        .forLateMap(node, delay)
        .map(({ startMs, endMs }) => ({ startMs, endMs: endMs + this.#withinMs }));
      if (!this.#hadTime(delay, faults)) continue;
      if (!this.#hadTime(delay, [...faults, ...overloadsFor(node)])) {
        this.#lateByOverload++;
        continue;
      }
      const seen = seenMs === Number.POSITIVE_INFINITY ? 'never' : `only ${seconds(seenMs - installedMs)} later`;
      this.tally.failAt(
        { timeMs: installedMs, node, event: 'epoch' },
        `${node} received epoch ${epoch} ${seen}; ${seconds(this.#withinMs)} are accepted`,
      );
    }
  }

  protected details(): [string, string] {
    const late =
      this.#lateByOverload > 0 ? `; an overloaded CPU delayed ${this.#lateByOverload} past the deadline` : '';
    return [`${this.tally.evaluated} maps at ${this.#watchers.size} processes${late}`, 'no process reported its maps'];
  }

  /** Whether a delay includes a stretch without an excuse that is longer than the deadline. */
  #hadTime(delay: TimeInterval, excused: readonly TimeInterval[]): boolean {
    const union = new IntervalUnion();
    for (const { startMs, endMs } of excused.toSorted((a, b) => a.endMs - b.endMs)) union.add(startMs, endMs);
    return union.gapsIn(delay).some(({ startMs, endMs }) => endMs - startMs > this.#withinMs);
  }

  #watcherOf(node: NodeId): Watcher {
    let watcher = this.#watchers.get(node);
    if (watcher === undefined) {
      watcher = { epoch: 0, newest: 0, running: true, sinceMs: Number.NEGATIVE_INFINITY };
      this.#watchers.set(node, watcher);
    }
    return watcher;
  }

  /** Records a late delivery if the first epoch that the process has not seen was installed too long ago. */
  #noteDelay(node: NodeId, { epoch, sinceMs }: Watcher, nowMs: number, never = false): void {
    const installedMs = this.#installed.get(epoch + 1);
    if (installedMs === undefined || this.#delays.length >= MAX_DELAYS) return;
    const fromMs = Math.max(installedMs, sinceMs);
    if (nowMs - fromMs <= this.#withinMs || this.#departed.includes(node)) return;
    this.#delays.push({
      node,
      epoch: epoch + 1,
      installedMs: fromMs,
      seenMs: never ? Number.POSITIVE_INFINITY : nowMs,
    });
  }
}
