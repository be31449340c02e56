import { resolve } from 'node:path';
import { Command, Option } from 'commander';
import { resolveVariant } from '../../experiment/load.ts';
import { StagedFolder } from '../../experiment/sweep/staged-folder.ts';
import { firstSeeds } from '../../experiment/sweep/sweep-plan.ts';
import { type RunTrials, withTrialRunner } from '../../experiment/sweep/trial-runner.ts';
import { UserError } from '../../experiment/user-error.ts';
import { isViolated, type RunRecord } from '../../record/schema.ts';
import { type CapacityResult, capacityFigures, capacityStudy } from '../../studies/capacity/answer.ts';
import { capacityOf, isPrecise, type Probe, ranked, SEED_COUNTS } from '../../studies/capacity/estimate.ts';
import { type Bracket, findLimit } from '../../studies/capacity/load-limit.ts';
import { type Objective, objectivesOf, parseObjectives, readingsOf } from '../capacity-objectives.ts';
import { type CapacityPlan, type PlanOptions, peakRateOf, planCapacity } from '../capacity-plan.ts';
import { CORRECTNESS_VIOLATED } from '../failure.ts';
import { interruptible } from '../interrupt.ts';
import { parsePositive, withScenarioOptions } from '../options.ts';
import { progressLines } from '../output/progress.ts';
import { presentStudy, repeatCommand, withStudyOptions } from '../output/study.ts';
import { trialLimits } from '../session.ts';

interface CapacityOptions extends PlanOptions {
  readonly slo?: readonly Objective[];
  /** In words, since a shell splits `5 %/month`. */
  readonly growth?: readonly string[];
  readonly currentRate?: number;
}

export function capacityCommand(): Command {
  const command = new Command('capacity')
    .description('find the load that the cluster carries within its objectives, or the data nodes that a load needs')
    .argument('<scenario>', 'a name that `list` shows, or the path of a file')
    .option(
      '--slo <figure=limit>',
      "an objective beside the scenario's, such as getP99Ms=50; may be given again",
      parseObjectives,
    )
    .option(
      '--rate <n>',
      'find the number of data nodes needed for this mean rate of requests per second',
      parsePositive,
    )
    .addOption(
      new Option('--lose <target>', 'with these servers down, such as zone:a or rack:a/1').conflicts('failures'),
    )
    .option('--with-faults', "play the scenario's faults, too")
    .addOption(new Option('--growth <percent...>', 'say when the cluster is full, such as 5%/month').conflicts('rate'))
    .option(
      '--current-rate <n>',
      "mean requests per second today; by default the scenario's or the log's",
      parsePositive,
    );
  return withStudyOptions(withScenarioOptions(command)).action(capacity);
}

async function capacity(reference: string, options: CapacityOptions, command: Command): Promise<void> {
  const root = process.cwd();
  const perMonth = options.growth && monthlyGrowth(options.growth.join(' '));
  if (options.currentRate !== undefined && perMonth === undefined)
    throw new UserError('--current-rate: found no --growth; accepted: both together');
  if (options.seeds?.length === 1)
    throw new UserError('--seeds: found one, which gives no interval; accepted: 2 or more, or auto');
  const plan = await planCapacity(root, reference, options);
  const { name } = plan.session.loaded.scenario;
  await (await StagedFolder.claim(resolve(root, options.out), name)).drop();
  const found = await interruptible((interrupt) =>
    withTrialRunner(trialLimits(root, options), interrupt, (run) => search(root, plan, run, options)),
  );
  const growth = perMonth === undefined ? undefined : { perMonth, fromRate: options.currentRate ?? plan.currentRate };
  const result: CapacityResult = { ...plan, ...found, scenario: name, easiest: plan.levels[0] ?? 0, growth };
  await presentStudy(root, name, capacityStudy(result, repeatCommand(command)), capacityFigures(result), options);
}

/** The search begins where data nodes are this busy in the busiest second. */
const FIRST_GUESS = 0.7;
/** Lighter loads that are run for the picture only, as shares of the limit. */
const BEFORE_THE_KNEE = [0.25, 0.6];

/** Finds each variant's limit seed by seed, and adds seeds until the leader's is known closely enough. */
async function search(root: string, plan: CapacityPlan, run: RunTrials, options: CapacityOptions) {
  const { session, sought, levels, saturation } = plan;
  const objectives = objectivesOf(session.loaded.scenario, options.slo ?? []);
  const rounds = typeof options.seeds === 'object' ? [options.seeds] : SEED_COUNTS.map(firstSeeds);
  const searches = session.variants.map((variant) => ({
    variant,
    limits: [] as Bracket<Probe>[],
    curve: [] as Probe[],
  }));
  const capacities = () =>
    ranked(
      searches.map((each) => capacityOf(each, sought, levels)),
      sought,
    );
  const note = progressLines('capacity', options);
  const eased = (level: number, share: number) => Math.round(sought === 'rate' ? level * share : level / share);
  const violations: string[] = [];
  let surviving = 1;

  const searchSeed = async ({ variant, limits, curve }: (typeof searches)[number], seed: number) => {
    const probe = async (level: number): Promise<Probe> => {
      const [record] = await run({
        root,
        reference: session.reference,
        loaded: await plan.scenarioAt(level),
        variants: [variant],
        seeds: [seed],
      });
      if (record === undefined) throw new Error('a trial left no record');
      for (const { id, kind } of record.checks.filter(isViolated))
        if (kind === 'correctness')
          violations.push(`A run violated the check ${id}, so do not rely on these figures: ${record.command}`);
      if (options.lose !== undefined && variant === session.variants[0] && curve.length === 0)
        surviving = survivingShare(record);
      const readings = readingsOf(record, objectives);
      const found = { level, readings, isMet: readings.every(({ isMet }) => isMet) };
      if (limits.length === 0) curve.push(found);
      return found;
    };
    const guess =
      limits.length === 0
        ? eased(saturation.peak, FIRST_GUESS)
        : capacityOf({ variant, limits }, sought).estimate?.value;
    const limit = await findLimit(levels, guess ?? levels[0] ?? 0, probe);
    if (limits.length === 0 && sought === 'rate')
      for (const level of BEFORE_THE_KNEE.map((share) => eased(limit.met?.level ?? 0, share)))
        if (level >= (levels[0] ?? 0)) await probe(level);
    limits.push(limit);
    note(
      `${variant}, seed ${seed}: ${limit.met === undefined ? 'never met' : `met at ${limit.met.level} ${sought === 'rate' ? 'requests/s' : 'data nodes'}`}`,
    );
  };

  for (const seeds of rounds) {
    note(`searching the limit of each variant on ${seeds.length} seeds`);
    await Promise.all(
      searches.map(async (each) => {
        for (const seed of seeds.slice(each.limits.length)) await searchSeed(each, seed);
      }),
    );
    if (isPrecise(capacities(), sought)) break;
  }
  if (violations.length > 0) process.exitCode = CORRECTNESS_VIOLATED;
  const scale = sought === 'rate' ? surviving : 1 / surviving;
  const withPeaks = capacities().map(async (capacity) => {
    const { variant, estimate, bySeed } = capacity;
    const loaded = estimate && (await plan.scenarioAt(estimate.value));
    return {
      ...capacity,
      peakRate: loaded && (await peakRateOf(root, resolveVariant(loaded, variant), bySeed.length)),
    };
  });
  return {
    capacities: await Promise.all(withPeaks),
    saturation: { mean: saturation.mean * scale, peak: saturation.peak * scale },
    curves: searches.flatMap(({ variant, curve }) => curve.map((probe) => ({ variant, ...probe }))),
    notes: [...plan.notes, ...violations.sort().slice(0, 1)],
  };
}

/** Share of the data nodes that were not down from the start. */
function survivingShare({ nodes, faults }: RunRecord): number {
  const lost = faults
    .filter(({ kind, startMs }) => kind === 'crash' && startMs === 0)
    .flatMap(({ targets }) => targets);
  const data = nodes.filter(({ role }) => role === 'data');
  const left = data.filter(({ id }) => !lost.includes(id));
  if (left.length === 0) throw new UserError('--lose: found all data nodes; accepted: a part of the cluster');
  return left.length / data.length;
}

const PER_MONTH: Readonly<Record<string, number>> = {
  day: 365.25 / 12,
  week: 365.25 / 84,
  month: 1,
  quarter: 1 / 3,
  year: 1 / 12,
};

/** `5 %/month` is 0.05, and `80%/year` about the same. */
export function monthlyGrowth(text: string): number {
  const [, percent = '', period = ''] = /^([\d.,]+) *% *(?:\/|per |a ) *(\w+)$/.exec(text.trim().toLowerCase()) ?? [];
  const share = Math.expm1(Math.log1p(Number(percent.replace(',', '.')) / 100) * (PER_MONTH[period] ?? Number.NaN));
  if (share > 0) return share;
  throw new UserError(
    `--growth: found '${text}'; accepted: a percentage above 0 per ${Object.keys(PER_MONTH).join(', ')}, such as 5%/month`,
  );
}
