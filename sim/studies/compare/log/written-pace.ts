import { UserError } from '../../../base/errors.ts';
import { readTracePacing } from '../../../experiment/demand/trace-pace.ts';
import { type Override, overrides } from '../../../experiment/scenario/file/override.ts';
import type { TrialScenario } from '../../../experiment/schema/scenario-schema.ts';
import type { TraceSpec } from '../../../traffic/schema.ts';
import type { Pace } from '../../../traffic/trace/pace.ts';

/** A log as one variant plays it. */
interface Replay {
  readonly scenario: TrialScenario;
  readonly load: TraceSpec;
}

/** The speed that the user gave, or else the recorded one. A log that would end early is repeated. */
export async function paceAsWritten(
  root: string,
  scenario: TrialScenario,
  trace: TraceSpec,
): Promise<Pace & Pick<TraceSpec, 'at'>> {
  const pacing = await readTracePacing(root, scenario, trace);
  const pace = pacing.at(trace.rate === undefined ? trace.timeScale : pacing.timeScaleFor(trace.rate));
  const delayMs = pacing.delayMs(pace.timeScale);
  return { ...pace, loops: Math.max(pace.loops, trace.loops), ...(delayMs > 0 && { at: (trace.at ?? 0) + delayMs }) };
}

/**
 * The settings that start a log at its hardest stretch in all variants. That is the stretch of the variant which plays
 * the least of the log, since the others play it too.
 *
 * @throws UserError if the variants play different logs, which have no stretch in common
 */
export async function commonStart(
  root: string,
  path: string,
  written: TraceSpec,
  replays: readonly Replay[],
): Promise<Override[]> {
  const paces = [];
  const distinct = new Map(
    replays.toReversed().map((each) => [JSON.stringify([each.load, each.scenario.duration]), each]),
  );
  for (const { scenario, load } of distinct.values()) {
    const pace = await paceAsWritten(root, scenario, load);
    const isOtherLog = load.trace !== written.trace;
    if (isOtherLog && pace.from > 0)
      throw new UserError(
        `variants: found one that plays another log, ${load.trace}, and your objectives would be judged on its ` +
          `first seconds; accepted: \`${path}.from: ${Math.floor(pace.from / 1_000)}s\` in that variant’s \`set\`, ` +
          'which is where its hardest stretch begins',
      );
    if (isOtherLog) continue;
    paces.push({ ...pace, spanMs: pace.timeScale * scenario.duration, warmupMs: pace.timeScale * scenario.warmup });
  }
  const [shortest] = paces.toSorted((a, b) => a.spanMs - b.spanMs);
  if (shortest === undefined) return [];
  // A faster variant needs more of the log for its warm-up.
  const from = Math.max(0, shortest.from + shortest.warmupMs - Math.max(...paces.map(({ warmupMs }) => warmupMs)));
  return overrides('study', {
    ...((from > 0 || written.rate !== undefined) && { [`${path}.from`]: from }),
    ...(shortest.at !== undefined && { [`${path}.at`]: shortest.at }),
  });
}
