import { harmedRequests } from '../../../reports/compare/answer.ts';
import { isUserError } from '../../base/errors.ts';
import type { ProbeRecord } from '../../experiment/observation/probe.ts';
import type { BatchScenario } from '../../experiment/runner/batch-plan.ts';
import type { RunProbes } from '../../experiment/runner/trial-runner.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import type { DisabledSafeguardEffect, MeasuredHarm, RunRecord } from '../../record/schema.ts';
import { type Settings, setArguments, withSetArguments } from '../changed-variant.ts';
import { judgeHarmReduction, MIN_CAUSE_SHARE } from './judge.ts';
import { recordedFaultTargets } from './script.ts';

type Kind = DisabledSafeguardEffect['kinds'][number];

const UNLIMITED = { ratio: 1, burst: 1e9 };

/** The store's protections that can fail a request, such as retry budgets, each with the settings that disable it. */
const LIFTED_BY: Readonly<Record<Kind, Settings>> = {
  'gateway-budget': { 'cluster.settings.gateway.retryBudget': UNLIMITED },
  'client-budget': { 'cluster.settings.client.retryBudget': UNLIMITED },
  'all-out': { 'cluster.settings.gateway.passiveHealth.maxFails': 0 },
};

/** The protections, such as retry budgets, that triggered often enough to explain a trial's lost requests. */
export function suspectedSafeguards(record: RunRecord): Kind[] {
  const { harmed } = lossesOf(record);
  return (record.interventions ?? []).flatMap(({ kind, count }) =>
    isLiftable(kind) && harmed > 0 && count >= MIN_CAUSE_SHARE * harmed ? kind : [],
  );
}

/**
 * Replays a trial with each suspected protection, such as a retry budget, disabled. One protection can mask another, so
 * if none is a cause by itself, a last replay disables them all.
 */
export async function replayWithoutSafeguards(
  plan: Pick<BatchScenario, 'root' | 'reference' | 'loaded'>,
  record: RunRecord,
  probe: RunProbes,
): Promise<DisabledSafeguardEffect[]> {
  const variant = record.variant.name;
  const subject = { ...plan, variants: [variant], seeds: [record.seed] };
  const ablation = {
    omitted: [],
    phases: [],
    pinned: recordedFaultTargets(resolveVariant(plan.loaded, variant), record),
  };
  const real = lossesOf(record);
  const lift = async (kinds: Kind[]): Promise<DisabledSafeguardEffect[]> => {
    const set = kinds.flatMap((kind) => setArguments(plan.loaded, variant, LIFTED_BY[kind]));
    try {
      const replays = await probe(await withSetArguments(subject, set), [], ablation);
      return replays.map(lossesOf).map((without) => ({
        variant,
        kinds,
        role: judgeHarmReduction(real, without, real).role,
        with: real,
        without,
      }));
    } catch (error) {
      if (isUserError(error)) return [];
      throw error;
    }
  };
  const suspects = suspectedSafeguards(record);
  const singly = (await Promise.all(suspects.map((kind) => lift([kind])))).flat();
  const isSettled = suspects.length < 2 || singly.some(({ role }) => role === 'cause');
  return isSettled ? singly : [...singly, ...(await lift(suspects))];
}

function isLiftable(kind: string): kind is Kind {
  return kind in LIFTED_BY;
}

function lossesOf(run: ProbeRecord): MeasuredHarm {
  return { value: run.figures['availability']?.value ?? null, harmed: harmedRequests(run, 'availability') };
}
