import { curveOf, plottedMetricForCause } from '../../../reports/charts/data/curves.ts';
import {
  availabilityFigureOf,
  chooseHarmedTrial,
  failedReadsIn,
  type HarmedTrial,
  harmedRequests,
} from '../../../reports/compare/answer.ts';
import { buildScorecard } from '../../../reports/compare/statistics/scorecard.ts';
import { messageOf } from '../../base/errors.ts';
import type { LongRunFocus } from '../../experiment/ablation.ts';
import type { ProbeRecord } from '../../experiment/observation/probe.ts';
import type { BatchPlan, BatchScenario } from '../../experiment/runner/batch-plan.ts';
import { type RunProbes, withTrialRunner } from '../../experiment/runner/trial-runner.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import { roundValue } from '../../record/round.ts';
import {
  type CauseFinding,
  type CauseReplays,
  type Comparison,
  type MeasuredHarm,
  type MidRunLoadEffect,
  type RunRecord,
  suspectsAmong,
} from '../../record/schema.ts';
import { explainLongRun, suspectsFor } from './long-runs.ts';
import { measureHarm } from './measured-harm.ts';
import { judgeMidRunLoad } from './mid-run-loads.ts';
import { replayWithoutSafeguards, suspectedSafeguards } from './safeguards.ts';
import { hasUnrecordedTargets, type OmittableEntry, omittableEntriesOf, recordedFaultTargets } from './script.ts';
import { attributeHarm } from './search.ts';

/** A comparison whose trials have run. */
export interface FinishedComparison {
  readonly comparison: Comparison;
  readonly records: readonly RunRecord[];
}

/** The scenario that a comparison ran, and the limits of its replays. */
export type ReplayContext = Pick<BatchPlan, 'root' | 'reference' | 'loaded' | 'jobs' | 'cache'>;

/** Replays the trial without the faults, phases and loads at these scenario paths. */
type Replay = (omitted: readonly string[], focus?: LongRunFocus) => Promise<ProbeRecord | { readonly failure: string }>;

/**
 * Finds the causes of a trial's failed or slow requests, by replaying it without each fault and traffic phase. Returns
 * the comparison with the findings, or unchanged if there is nothing to explain.
 *
 * @throws the reason of `interrupt`
 */
export async function findCausesByReplay(
  plan: ReplayContext,
  { comparison, records }: FinishedComparison,
  interrupt: AbortSignal,
  onStart?: (trial: Pick<CauseReplays, 'variant' | 'seed'>) => void,
): Promise<Comparison> {
  // `compare backends` gets no root-cause analysis: its faults are fitted to a log, not written by the user.
  const isExplainable = comparison.backends === undefined && comparison.interrupted === undefined;
  if (!isExplainable || records.every(({ harmed, longRun }) => (harmed ?? longRun) === undefined)) return comparison;
  const harmed = chooseHarmedTrial({ comparison, records, scorecard: buildScorecard(comparison, records) });
  if (harmed === undefined) return comparison;
  const { record } = harmed;
  const trial = { variant: record.variant.name, seed: record.seed, fingerprint: record.fingerprint };
  const entries = omittableEntriesOf(resolveVariant(plan.loaded, trial.variant), record);
  const guarded = [record, ...records].find(
    (each) => each.seed === record.seed && !each.longRun && suspectedSafeguards(each).length > 0,
  );
  if (harmed.figures.some(({ figure }) => suspectsFor(figure, entries).length > 0)) onStart?.(trial);
  const measured = await withTrialRunner(plan, interrupt, async (_run, probe) => {
    const subject = { ...plan, variants: [trial.variant], seeds: [trial.seed] };
    const replay = replayer(subject, record, entries, probe, interrupt);
    const { longRun } = record;
    const explain = (figure: HarmedTrial['figures'][number]) =>
      longRun
        ? explainLongRun(figure, { ...record, longRun }, entries, replay)
        : explainFigure(figure, record, entries, replay);
    const findings = await Promise.all(harmed.figures.map(explain));
    return { findings, ...(guarded && { safeguards: await replayWithoutSafeguards(plan, guarded, probe) }) };
  });
  const causes = {
    ...trial,
    entries: entries.map(({ path, kind, of, atMs }) => ({ path, kind, of, atMs })),
    ...measured,
  };
  return { ...comparison, causes };
}

/** Returns a memoised replay function: each set of omitted faults and phases runs once, for all figures. */
function replayer(
  subject: BatchScenario,
  record: RunRecord,
  entries: readonly OmittableEntry[],
  probe: RunProbes,
  interrupt: AbortSignal,
): Replay {
  const variant = resolveVariant(subject.loaded, record.variant.name);
  const played = new Map<string, ReturnType<Replay>>();
  let control: ReturnType<RunProbes> | undefined;
  const play: Replay = async (paths, focus) => {
    const chosen = entries.filter(({ path }) => paths.includes(path));
    try {
      if (hasUnrecordedTargets(variant)) control ??= probe(subject, []);
      const [replay] = await probe(subject, [], {
        omitted: chosen.flatMap(({ omitted }) => omitted),
        phases: chosen.flatMap(({ phases }) => phases),
        pinned: (await control)?.[0]?.resolvedTargets ?? recordedFaultTargets(variant, record),
        ...(focus && { focus }),
      });
      return replay ?? { failure: 'it left no record' };
    } catch (error) {
      interrupt.throwIfAborted();
      return { failure: messageOf(error) };
    }
  };
  return (paths, focus) => {
    const key = JSON.stringify([paths, focus]);
    return played.getOrInsertComputed(key, () => play(paths, focus));
  };
}

async function judgeLateLoads(
  figure: HarmedTrial['figures'][number],
  record: RunRecord,
  script: readonly OmittableEntry[],
  replay: Replay,
): Promise<MidRunLoadEffect[]> {
  const play = (omitted: readonly string[]) => replay(omitted).then((run) => ('failure' in run ? undefined : run));
  const judged = script
    .filter(({ kind }) => kind === 'load')
    .map(({ path, of: [load = ''] }) => judgeMidRunLoad({ path, load }, script, figure, record, play));
  return (await Promise.all(judged)).filter((each) => each !== undefined);
}

async function explainFigure(
  { figure, limitMs, readsIn }: HarmedTrial['figures'][number],
  record: RunRecord,
  script: readonly OmittableEntry[],
  replay: Replay,
): Promise<CauseFinding> {
  const lateLoads = await judgeLateLoads({ figure, limitMs }, record, script, replay);
  const entries = suspectsAmong(script, lateLoads);
  const lost = (run: ProbeRecord | RunRecord) => harmedRequests(run, availabilityFigureOf(figure));
  const harmOf = (run: ProbeRecord): MeasuredHarm => {
    const harm = measureHarm(run, figure, limitMs);
    if (readsIn) return { ...harm, harmed: failedReadsIn({ ...record, sent: run.sent }, readsIn) };
    // Requests that only the replay loses count as harmed, so that turning slow requests into lost ones is no gain.
    return limitMs === null ? harm : { ...harm, harmed: harm.harmed + Math.max(0, lost(run) - lost(record)) };
  };
  const real = harmOf(record);
  const { verdict, effects } = await attributeHarm(entries, real, async (omitted) => {
    const played = await replay(omitted);
    return 'failure' in played ? played : harmOf(played);
  });
  const finding = {
    figure,
    limitMs,
    ...(readsIn && { readsIn }),
    real,
    verdict,
    effects,
    ...(lateLoads.length > 0 && { lateLoads }),
  };
  const [first] = effects;
  if (first === undefined) return finding;
  const hasCause = verdict === 'caused' || verdict === 'together';
  const paths = entries.map(({ path }) => path);
  const causes = effects.filter(({ role }) => role === 'cause');
  // If causes mask each other, only a replay without all of them shows the harm gone.
  const isMasked = hasCause && causes.some(({ alsoMuted }) => alsoMuted !== undefined);
  const leftOut = (isMasked ? causes : [first]).flatMap((cause) => [...cause.entries, ...cause.dependents]);
  const omitted = hasCause ? paths.filter((path) => leftOut.includes(path)) : paths;
  const shown = await replay(omitted);
  if ('failure' in shown) return finding;
  const { durationMs, warmupMs } = record.scenario;
  const requestsPerS = roundValue((1_000 * (shown.operations[0]?.requests ?? 0)) / (durationMs - warmupMs));
  const replayed = { ...record, operations: shown.operations, sent: shown.sent };
  // The replay's curve must use the record's time axis, and older records in merged shards lack request send times.
  const isBySending = record.sent !== undefined;
  return {
    ...finding,
    ...(!hasCause && { withoutAll: { ...harmOf(shown), requestsPerS } }),
    curve: curveOf(replayed, plottedMetricForCause(figure, limitMs, isBySending)),
    ...(isBySending && { isBySending }),
    ...(isMasked && { curveWithout: omitted }),
  };
}
