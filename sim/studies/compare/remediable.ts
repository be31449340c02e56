import { UserError } from '../../base/errors.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import type { LoadedScenario } from '../../experiment/scenario/loaded-scenario.ts';

const REASONS = {
  objective: 'no objective for a remedy to meet; set `slo` in the scenario, or pass one: --slo getP99Ms=100ms',
  shard: '--shard, which plays too few trials to know the best variant; accepted: a whole comparison',
  backends: '`backends`, whose proxy does not have the settings of the store; accepted: a scenario',
};

export function refuseRemedies(reason: keyof typeof REASONS): never {
  throw new UserError(`--remedies: found ${REASONS[reason]}`);
}

/** @throws UserError if `--remedies` cannot be used: with a shard, or without an objective */
export function checkRemediable(loaded: LoadedScenario, variants: readonly string[], isShard: boolean): void {
  const scenarios = variants.map((name) => resolveVariant(loaded, name).scenario);
  if (isShard) refuseRemedies('shard');
  if (scenarios.every(({ slo }) => Object.keys(slo).length === 0)) refuseRemedies('objective');
}
