import type { CauseFinding, Comparison, EntryEffect, Replays } from '../../../../sim/record/schema.ts';

/** An entry that makes a latency this many times as long does harm, even if no more requests are slow. */
const MIN_HARMFUL_RATIO = 1.25;

/** An entry of the script that a replay has shown to harm requests. */
export interface MeasuredCause {
  /** The entry's path as written, such as `faults[0]` or `traffic.phases[0]`. */
  readonly entry: string;
  /** Present if the budget of replays ended at a group: the cause is among these entries, and may be another. */
  readonly group?: readonly string[];
  readonly variant: string;
  readonly seed: number;
  readonly figure: string;
  /** The figure with the entry, and without it. Null if the run has too few samples for it. */
  readonly with: number | null;
  readonly without: number | null;
}

/** The causes that replays found. Empty if no entry is a cause; null without replays, or if they proved nothing. */
export function listCauses({ causes: replays }: Pick<Comparison, 'causes'>): MeasuredCause[] | null {
  if (replays === undefined || replays.findings.every(({ verdict }) => verdict === 'unproven')) return null;
  const { variant, seed, findings } = replays;
  return findings.flatMap(({ figure, effects }) =>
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
}

/** Older comparisons say only by their verdict that entries were played alone. */
export function isPlayedAlone({ isAlone, alsoMuted }: EntryEffect, { verdict }: CauseFinding): boolean {
  return isAlone ?? (verdict === 'each-alone' && alsoMuted === undefined);
}

export function causesOf({ effects }: CauseFinding): string[] {
  return effects.flatMap(({ role, entries }) => (role === 'cause' ? entries : []));
}

/** Whether entries did no harm to any figure. One that turns slow requests into lost ones only looks so in one. */
export function areHarmless({ entries }: EntryEffect, { findings }: Replays): boolean {
  return findings.every(({ effects, limitMs }) =>
    effects
      .filter((effect) => effect.entries.some((path) => entries.includes(path)))
      .every((effect) => effect.role === 'harmless' && (limitMs === null || !raisesLatency(effect, limitMs))),
  );
}

function raisesLatency(effect: EntryEffect, limitMs: number): boolean {
  return (effect.with?.value ?? 0) > Math.max(limitMs, MIN_HARMFUL_RATIO * (effect.without?.value ?? Infinity));
}
