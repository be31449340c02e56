import { availableParallelism } from 'node:os';
import { formatMs } from '../../../../reports/answer/format.ts';
import { seedsOfSecondLook } from '../../../../reports/gate/judge/second-look.ts';
import { type Builds, seedFactorOf } from '../../../../reports/gate/power/draw.ts';
import type { GateMode } from '../../../../reports/gate/power/looks.ts';
import { estimateGatePower, type PlantedRegression } from '../../../../reports/gate/power/power.ts';
import type { Runner, Suite, SuiteOptions } from '../suite.ts';
import { HARMLESS, REGRESSIONS } from './changes.ts';
import { type CopyOptions, measureCopies } from './copies.ts';

/** The smaller shares of the suite's seeds show whether fewer would be enough. */
const MODES: readonly GateMode[] = [
  ...[0.5, 0.75, 1].map((share) => ({ share, looksAgain: false })),
  ...[0.5, 1].map((share) => ({ share, looksAgain: true })),
];
/** The page that shows the result, and the line after which the result stands. */
export const RESULT_PLACE = {
  page: 'sim/studies/gate/README.md',
  begin: '<!-- written by npm run generate -- power -->',
};

/** Plants harmless changes and regressions in copies of the project, and counts which of them fail the gate. */
export async function measurePower(
  root: string,
  given: Suite,
  options: Pick<SuiteOptions, 'jobs'> & { readonly runs: number },
  note: Runner['note'],
) {
  const plan = { ...given, plans: given.plans.map(withSeedsOfBothLooks) };
  const parts =
    plan.plans.length * (1 + HARMLESS.length) +
    REGRESSIONS.filter(({ scenario }) => findPlan(plan, scenario) !== undefined).length;
  const startedMs = performance.now();
  let measured = 0;
  let cachedTrials = 0;
  const { jobs = availableParallelism() } = options;
  const onMeasured = (what: string, cached: number) => {
    cachedTrials += cached;
    note(`${++measured}/${parts} ${what}`);
  };
  const copying = { jobs, onMeasured };
  const suite = await harmlessBuilds(root, plan, copying);
  const planted = await plantedRegressions(root, plan, suite, copying);
  note(`drawing ${options.runs} gate runs of each kind from these trials`);
  const power = estimateGatePower(suite, planted, MODES, options.runs);
  if (cachedTrials === 0) note(`This took ${formatMs(performance.now() - startedMs)} on ${jobs} cores.`);
  return power;
}

export function withSeedsOfBothLooks(planned: Suite['plans'][number]): Suite['plans'][number] {
  const mayLookAgain = seedFactorOf(planned.loaded.scenario.gate) > 1;
  return mayLookAgain ? { ...planned, seeds: seedsOfSecondLook(planned.seeds) } : planned;
}

/** Measures the suite on the unchanged code, and once with each harmless change. */
async function harmlessBuilds(root: string, { plans }: Suite, copying: CopyOptions): Promise<readonly Builds[]> {
  const orders = [undefined, ...HARMLESS].map((change) => ({ change, plans }));
  const measured = await measureCopies(root, orders, copying);
  return plans.map(({ loaded }, i) => ({
    builds: measured.flatMap((build) => build.slice(i, i + 1)),
    policies: loaded.scenario.gate,
  }));
}

/**
 * Measures each regression only in the variant that it affects. The scenario's other variants reuse the unchanged
 * results.
 */
async function plantedRegressions(
  root: string,
  { plans }: Suite,
  suite: readonly Builds[],
  copying: CopyOptions,
): Promise<readonly PlantedRegression[]> {
  const wanted = REGRESSIONS.flatMap((change) => {
    const planned = findPlan({ plans }, change.scenario);
    const plain = suite.map(({ builds: [first] }) => first).find((build) => build?.scenario === change.scenario);
    if (planned === undefined || plain === undefined) return [];
    return [{ change, plain, plans: [{ ...planned, variants: [change.variant] }] }];
  });
  const measured = await measureCopies(root, wanted, copying);
  return wanted.map(({ change: { description, variant, figure }, plain }, i) => {
    const variants = Object.assign({}, plain.variants, ...(measured[i] ?? []).map((changed) => changed.variants));
    return { description, variant, figure, changed: { ...plain, variants } };
  });
}

function findPlan({ plans }: Pick<Suite, 'plans'>, scenario: string): Suite['plans'][number] | undefined {
  return plans.find(({ loaded }) => loaded.scenario.name === scenario);
}
