import type { CauseFinding, CauseReplays, Comparison, OmissionEffect } from '../../../../sim/record/schema.ts';

/** A fault or phase that multiplies a latency by this factor is harmful, even if it adds no slow requests. */
const MIN_HARMFUL_RATIO = 1.25;

/** A fault or traffic phase that a replay has shown to harm requests. */
export interface MeasuredCause {
  /** The entry's path as written, such as `faults[0]` or `traffic.phases[0]`. */
  readonly entry: string;
  /**
   * Set if too few replays were left to split a group of entries. The cause is one of them, not necessarily `entry`.
   */
  readonly group?: readonly string[];
  readonly variant: string;
  readonly seed: number;
  readonly figure: string;
  /** `with` and `without` are the figure's values with and without the fault or phase; null with too few samples. */
  readonly with: number | null;
  readonly without: number | null;
}

/** The causes that replays found. Empty if no entry is a cause; null without replays, or if they proved nothing. */
export function listCauses({ causes: replays }: Pick<Comparison, 'causes'>): MeasuredCause[] | null {
  if (replays === undefined || replays.findings.every(({ verdict }) => verdict === 'unproven')) return null;
  const { variant, seed, findings } = replays;
  const causes = findings.flatMap(({ figure, effects }) =>
    effects
      .filter(({ role }) => role === 'cause')
      .flatMap((effect) =>
        effect.entries.map((entry) => ({
          entry,
          ...(effect.entries.length > 1 && { group: effect.entries }),
          variant,
          seed,
          figure,
          with: effect.with?.value ?? null,
          without: effect.without?.value ?? null,
        })),
      ),
  );
  // Availability may be explained twice: for the reads of one time, and for all requests.
  return causes.filter(
    (cause) => cause === causes.find(({ entry, figure }) => entry === cause.entry && figure === cause.figure),
  );
}

/** Whether a fault or phase was replayed without any other. Older comparisons show that only through their verdict. */
export function wasReplayedAlone({ isAlone, alsoMuted }: OmissionEffect, { verdict }: CauseFinding): boolean {
  return isAlone ?? (verdict === 'each-alone' && alsoMuted === undefined);
}

export function causeEntryPaths({ effects }: CauseFinding): string[] {
  return effects.flatMap(({ role, entries }) => (role === 'cause' ? entries : []));
}

/** Whether faults or phases harmed no figure. One that turns slow requests into lost ones looks harmless in latency. */
export function areHarmless({ entries }: OmissionEffect, { findings }: CauseReplays): boolean {
  return findings.every(({ effects, limitMs }) =>
    effects
      .filter((effect) => effect.entries.some((path) => entries.includes(path)))
      .every((effect) => effect.role === 'harmless' && (limitMs === null || !raisesLatency(effect, limitMs))),
  );
}

function raisesLatency(effect: OmissionEffect, limitMs: number): boolean {
  return (effect.with?.value ?? 0) > Math.max(limitMs, MIN_HARMFUL_RATIO * (effect.without?.value ?? Infinity));
}

/** Whether the replays are of a long run, whose harm is a figure's value and no count of requests. */
export function isOfLongRun({ real }: CauseFinding): boolean {
  return real.excess !== undefined;
}
