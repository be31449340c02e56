import type { NodeId } from '../../../host.ts';

const maxDoublings = 6;

/** The hold-down time after `times` occurrences: it doubles with each repeat, up to 64 times the base. */
export function holdDownMs(baseMs: number, times: number): number {
  return baseMs * (1 << Math.max(0, Math.min(times - 1, maxDoublings)));
}

interface Finding {
  times: number;
  sinceMs: number;
}

/**
 * The minimum time for which a node stays suspect or gray. It grows with each early relapse, so a node that comes and
 * goes causes few changes: as routers damp flapping routes (RFC 2439), and Envoy ejects outliers.
 */
export class HoldDown {
  readonly #baseMs: number;
  readonly #forgetMs: number;
  readonly #findings = new Map<NodeId, Finding>();

  /** @param forgetMs - The count is reset after this long without a finding. */
  constructor(baseMs: number, forgetMs: number) {
    this.#baseMs = baseMs;
    this.#forgetMs = forgetMs;
  }

  begin(node: NodeId, nowMs: number): void {
    const finding = this.#findings.get(node);
    const isRepeat = finding !== undefined && nowMs - finding.sinceMs <= this.#forgetMs;
    this.#findings.set(node, { times: isRepeat ? finding.times + 1 : 1, sinceMs: nowMs });
  }

  /** The remaining hold-down time; 0 if the finding may be cleared. */
  leftMs(node: NodeId, nowMs: number): number {
    const finding = this.#findings.get(node);
    if (finding === undefined) return 0;
    return Math.max(0, finding.sinceMs + holdDownMs(this.#baseMs, finding.times) - nowMs);
  }
}
