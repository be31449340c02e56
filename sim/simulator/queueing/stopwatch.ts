import type { NodeId } from '../../host.ts';

/** The stage of a call or a disk operation. During `handler`, the server's code is working on the call. */
export type LapPhase =
  | 'link-queue'
  | 'network'
  | 'lost'
  | 'paused'
  | 'cpu-queue'
  | 'cpu'
  | 'handler'
  | 'disk-queue'
  | 'disk'
  | 'faulty-disk';

/** Laps shorter than this are rounding errors. */
export const LAP_EPSILON_MS = 1e-7;

export interface Lap {
  readonly phase: LapPhase;
  readonly fromMs: number;
  readonly node: NodeId;
}

/** Splits the time of one call or disk operation into waits and services. Each lap lasts until the next begins. */
export class Stopwatch {
  readonly laps: Lap[] = [];
  /** The node on which the next laps are spent. */
  node: NodeId;
  /** When the caller of a call stopped waiting. */
  closedMs = Infinity;

  constructor(node: NodeId) {
    this.node = node;
  }

  /** A lap may be entered ahead of its time. One that begins earlier, such as by a crash, then replaces it. */
  lap(phase: LapPhase, fromMs: number, node = this.node): void {
    while ((this.laps.at(-1)?.fromMs ?? -Infinity) >= fromMs) this.laps.pop();
    this.laps.push({ phase, fromMs, node });
    this.node = node;
  }

  /** Inserts a lap of another phase, after which the current phase resumes. */
  interrupt(by: LapPhase, fromMs: number, untilMs: number): void {
    if (untilMs - fromMs < LAP_EPSILON_MS) return;
    const phase = this.laps.at(-1)?.phase ?? by;
    this.lap(by, fromMs);
    this.lap(phase, untilMs);
  }
}

/** The next operation's stopwatch. It bypasses the ports, since the store must not know that it is timed. */
let next: Stopwatch | undefined;

/** Times the call or disk operation that starts next. */
export function timeNextOperation(stopwatch: Stopwatch | undefined): void {
  next = stopwatch;
}

export function takeStopwatch(): Stopwatch | undefined {
  const taken = next;
  next = undefined;
  return taken;
}
