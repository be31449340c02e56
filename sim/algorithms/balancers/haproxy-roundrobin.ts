import { z } from 'zod';
import type { NodeId } from '../../host.ts';
import type { Backend, Balancer, BalancerDefinition } from './balancer.ts';
import { firstOf, wholeWeights } from './shared/eligible.ts';

/** HAProxy gives a unit of weight this many turns of a window. */
const SCALE = 16;

/** Position of a backend in the order of turns. */
interface Schedule {
  /** The weight as given, and in turns per window (0 for a new backend). */
  given: number;
  weight: number;
  /** The window in which it is due. One more if it has used up that window; an old window if it has had no turn yet. */
  window: number;
  /** The backend's next turn, and its last one. */
  due: number;
  last: number;
  /** The remainder when turns were divided by its weight. */
  rest: number;
  /** When it was last queued: among equals, the earliest is first. */
  queued: number;
}

/**
 * Time runs in windows of as many turns as the weights sum up to. A backend that had a turn in this window is due again
 * `total / weight` turns later. While no backend is due, those without a turn in this window begin, the heaviest first.
 * A backend that has had all its turns waits for the next window. HAProxy begins that when all backends are through,
 * and this one when all eligible ones are.
 *
 * A scan of the eligible backends replaces HAProxy's trees.
 */
class HaproxyRoundrobin implements Balancer {
  #byId = new Map<NodeId, Schedule>();
  /** Each backend's schedule, by table index. */
  #schedules: readonly Schedule[] = [];
  /** An odd number. */
  #window = 1;
  /** Turns in this window, and in those that begin from now on. */
  #length = 0;
  #nextLength = 0;
  /** Counted from `#length` to twice that within a window. */
  #turn = 0;
  #lines = 0;

  update(backends: readonly Backend[]): void {
    const before = this.#byId;
    const inOrder = [...backends].sort((a, b) => a.index - b.index);
    this.#byId = new Map(inOrder.map(({ id }) => [id, before.get(id) ?? initialSchedule()]));
    this.#schedules = [...this.#byId.values()];
    const weights = wholeWeights(inOrder).map((weight) => weight * SCALE);
    const changed = this.#schedules.flatMap((schedule, place) => {
      const given = inOrder[place]?.weight ?? schedule.given;
      const isSame = schedule.given === given;
      schedule.given = given;
      if (!isSame) return { schedule, weight: weights[place] ?? SCALE };
      // Rescaling may change the units without changing relative weights.
      schedule.weight = weights[place] ?? SCALE;
      return [];
    });
    this.#nextLength = this.#schedules.reduce((sum, { weight }) => sum + weight, 0);
    // One after the other, as if each had changed by itself.
    for (const { schedule, weight } of changed) this.#reweigh(schedule, weight);
    if (before.size === 0) this.#beginWindow();
  }

  pick(eligible: readonly Backend[]): Backend {
    let picked = this.#next(eligible);
    if (picked === undefined) {
      this.#beginWindow();
      picked = this.#next(eligible) ?? firstOf(eligible);
    }
    const schedule = this.#schedules[picked.index];
    if (schedule !== undefined) this.#take(schedule);
    return picked;
  }

  onDone(): void {}

  #beginWindow(): void {
    this.#window += 2;
    this.#length = this.#nextLength;
    this.#turn = this.#length;
  }

  /** The backend that is due; undefined if all have used up this window. */
  #next(eligible: readonly Backend[]): Backend | undefined {
    let due: Backend | undefined;
    let fresh: Backend | undefined;
    let first: Schedule | undefined;
    let heaviest: Schedule | undefined;
    for (const backend of eligible) {
      const schedule = this.#schedules[backend.index];
      if (schedule === undefined || schedule.window > this.#window) continue;
      if (schedule.window < this.#window) {
        if (heaviest !== undefined && !isHeavier(schedule, heaviest)) continue;
        fresh = backend;
        heaviest = schedule;
      } else if (first === undefined || isBefore(schedule, first)) {
        due = backend;
        first = schedule;
      }
    }
    return first !== undefined && (heaviest === undefined || first.due <= this.#turn) ? due : fresh;
  }

  #take(schedule: Schedule): void {
    const { weight } = schedule;
    const hasBegun = schedule.window === this.#window;
    const rest = (hasBegun ? schedule.rest : 0) + (this.#nextLength % weight);
    schedule.last = hasBegun ? schedule.due : this.#turn;
    schedule.rest = rest >= weight ? rest - weight : rest;
    this.#turn++;
    this.#enqueue(schedule, schedule.last + Math.floor(this.#nextLength / weight) + (rest >= weight ? 1 : 0));
  }

  /**
   * A new backend gets its share of the rest of the window. For others, a new weight can only bring the next turn
   * forward.
   */
  #reweigh(schedule: Schedule, weight: number): void {
    const isNew = schedule.weight === 0;
    this.#nextLength += weight - schedule.weight;
    schedule.weight = weight;
    if (isNew && this.#length > 0) {
      const left = this.#nextLength + this.#length - this.#turn;
      this.#enqueue(schedule, this.#turn + Math.floor(left / weight));
    } else if (schedule.window < this.#window) schedule.queued = ++this.#lines;
    else {
      const pause = Math.floor(this.#nextLength / weight);
      const due = schedule.due + (schedule.window > this.#window ? this.#length : 0);
      const sooner = Math.min(due, schedule.last + pause);
      schedule.rest = 0;
      // But no turn is due at once.
      this.#enqueue(schedule, sooner < this.#turn + 2 ? this.#turn + pause : sooner);
    }
  }

  /** Puts a backend in line for a turn of this window, or for the next window if it comes too late. */
  #enqueue(schedule: Schedule, due: number): void {
    const isLate = due >= 2 * this.#length || due >= this.#length + this.#nextLength;
    schedule.window = isLate ? this.#window + 1 : this.#window;
    schedule.due = isLate ? due - this.#length : due;
    schedule.queued = ++this.#lines;
  }
}

function initialSchedule(): Schedule {
  return { given: 0, weight: 0, window: 0, due: 0, last: 0, rest: 0, queued: 0 };
}

/** Ties go to the highest weight minus remainder. */
function isBefore(one: Schedule, other: Schedule): boolean {
  const later = one.due - other.due || lightness(one) - lightness(other);
  return later < 0 || (later === 0 && one.queued < other.queued);
}

function lightness({ rest, weight }: Schedule): number {
  return Math.floor((rest - weight) / SCALE);
}

function isHeavier(one: Schedule, other: Schedule): boolean {
  return one.weight > other.weight || (one.weight === other.weight && one.queued < other.queued);
}

export const haproxyRoundrobin: BalancerDefinition<unknown> = {
  name: 'haproxy-roundrobin',
  summary: 'Takes turns in proportion to weight, as HAProxy spreads them: each backend is due again at even distances.',
  source: 'HAProxy 2.6, lb_fwrr.c, `balance roundrobin`; bit-exact for whole weights up to 256.',
  complexity: 'Pick O(eligible), where HAProxy has O(log backends) over a set that is fixed; memory O(backends).',
  weakness:
    'Counts requests, not work. Where each request has replicas of its own, one busy set of them begins new windows for all, and shares are only roughly proportional.',
  options: z.strictObject({}),
  create: () => new HaproxyRoundrobin(),
};
