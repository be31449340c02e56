import {
  type CauseFinding,
  type CauseReplays,
  type Comparison,
  hasTag,
  isAbout,
  isDuration,
  type OmissionEffect,
  type ScriptEntry,
} from '../../../../sim/record/schema.ts';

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

/** Whether the harm of the replays is a figure's value. A long run counts no requests. */
export function isOfValues({ real }: CauseFinding): boolean {
  return real.excess !== undefined;
}

export function isOfMoves(figure: string): boolean {
  return isAbout(figure, 'moves', 'redundancy');
}

/**
 * The events that start the moves which a figure measures. They are no suspects: that a loss causes its own repair is
 * no finding. Only for an amount, such as the data moved, is it worth knowing which of several events adds most.
 */
export function eventsThatStartMoves<T extends ScriptEntry>(figure: string, entries: readonly T[]): T[] {
  if (!isOfMoves(figure)) return [];
  const events = entries.filter(({ kind }) => {
    if (figure === 'timeToDrainMs') return hasTag(kind, 'departs');
    return hasTag(kind, 'stops', 'restarts') || (isAbout(figure, 'moves') && hasTag(kind, 'rebalances'));
  });
  return isDuration(figure) || events.length === 1 ? events : [];
}

/**
 * The findings that are worth showing. Older comparisons also hold replays without the event that starts the moves,
 * which are left out here.
 */
export function tellingFindings({ findings, entries }: CauseReplays): CauseFinding[] {
  return findings.flatMap((finding) => {
    if (!isOfValues(finding)) return finding;
    const starts = eventsThatStartMoves(finding.figure, entries).map(({ path }) => path);
    const keepsStarts = ({ entries: omitted, dependents, alsoMuted = [] }: OmissionEffect) =>
      ![...omitted, ...dependents, ...alsoMuted].some((path) => starts.includes(path));
    if (finding.effects.every(keepsStarts)) return finding.effects.length > 0 ? finding : [];
    const { withoutAll: _withoutAll, ...rest } = finding;
    const effects = finding.effects.filter((effect) => keepsStarts(effect) && !effect.isAlone);
    return effects.some(({ role }) => role === 'cause') ? { ...rest, verdict: 'caused', effects } : [];
  });
}
