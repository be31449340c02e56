import { harmedRequests } from '../../../reports/compare/answer.ts';
import { isUserError } from '../../errors.ts';
import type { ProbeRecord } from '../../experiment/observation/probe.ts';
import type { BatchSubject } from '../../experiment/runner/batch-plan.ts';
import type { RunProbes } from '../../experiment/runner/trial-runner.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import type { LiftedSafeguard, MeasuredHarm, RunRecord } from '../../record/schema.ts';
import { type Settings, setArguments, withSetArguments } from '../changed-variant.ts';
import { CAUSE_SHARE, judgeFall } from './judge.ts';
import { pinsOf } from './script.ts';

type Kind = LiftedSafeguard['kinds'][number];

const UNLIMITED = { ratio: 1, burst: 1e9 };

/** The safeguards of the store that can fail a request, each with the settings that lift it. */
const LIFTED_BY: Readonly<Record<Kind, Settings>> = {
  'gateway-budget': { 'cluster.settings.gateway.retryBudget': UNLIMITED },
  'client-budget': { 'cluster.settings.client.retryBudget': UNLIMITED },
  'all-out': { 'cluster.settings.gateway.passiveHealth.maxFails': 0 },
};

/** The safeguards that acted often enough to be a cause of a trial's lost requests. */
export function suspectedSafeguards(record: RunRecord): Kind[] {
  const { harmed } = lossesOf(record);
  return (record.interventions ?? []).flatMap(({ kind, count }) =>
    isLiftable(kind) && harmed > 0 && count >= CAUSE_SHARE * harmed ? kind : [],
  );
}

/** Replays a trial with each suspected safeguard lifted. One may stand in for another, so next all are lifted. */
export async function liftSafeguards(
  plan: Pick<BatchSubject, 'root' | 'reference' | 'loaded'>,
  record: RunRecord,
  probe: RunProbes,
): Promise<LiftedSafeguard[]> {
  const variant = record.variant.name;
  const subject = { ...plan, variants: [variant], seeds: [record.seed] };
  const ablation = { omitted: [], phases: [], pinned: pinsOf(resolveVariant(plan.loaded, variant), record) };
  const real = lossesOf(record);
  const lift = async (kinds: Kind[]): Promise<LiftedSafeguard[]> => {
    const set = kinds.flatMap((kind) => setArguments(plan.loaded, variant, LIFTED_BY[kind]));
    try {
      const replays = await probe(await withSetArguments(subject, set), [], ablation);
      return replays
        .map(lossesOf)
        .map((without) => ({ variant, kinds, role: judgeFall(real, without, real).role, with: real, without }));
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
