import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Baseline, StoredTraits } from '../../../reports/gate/baseline.ts';
import {
  judgeTraits,
  type StoredValues,
  storageKey,
  storedValuesOf,
  type TraitChange,
} from '../../../reports/gate/judge/traits.ts';
import { ALL_COSTS, isCost, type JudgedTrait } from '../../../reports/gate/result.ts';
import type { MeasuredStart, MeasuredTrait } from '../../../reports/traits/grade.ts';
import { UserError } from '../../base/errors.ts';
import { didYouMean } from '../../base/names.ts';
import { isLoadedPlugin } from '../../experiment/custom/plugins.ts';
import { type Config, readConfig } from '../../experiment/scenario/file/config.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import { type Family, families } from '../../experiment/schema/scenario-schema.ts';
import { isCheckout } from '../../installation.ts';
import { runnerOptionsOf } from '../compare/run.ts';
import { COSTS } from '../traits/costs.ts';
import { Examiner } from '../traits/examiner.ts';
import { failedTraits, TRAITS_VERSION } from '../traits/measure.ts';
import type { VariantSource } from '../traits/worker.ts';
import { measureTraitsCached } from './cached-traits.ts';
import type { RenewedBaseline } from './renewed-baselines.ts';
import type { Worktree } from './revision/worktree.ts';
import type { Runner, Suite, SuiteOptions } from './suite.ts';
import { raceCosts } from './wall-clock/cost-race.ts';

/** Judges the traits and costs of the custom algorithms in a suite. */

/** A scenario and variant in which the suite runs a custom algorithm. */
interface AlgorithmUse {
  readonly scenario: string;
  readonly variant: string;
  readonly family: Family;
  readonly algorithm: string;
  readonly isProgram: boolean;
  readonly source: VariantSource;
}

/** One algorithm with one set of options, and its first use in each scenario. */
type Uses = readonly [AlgorithmUse, ...AlgorithmUse[]];

export interface TraitPlan extends Pick<Runner, 'note' | 'interrupt'> {
  readonly algorithms: readonly Uses[];
  /** Folder of the cache; undefined if it is off. */
  readonly cache: string | undefined;
  /**
   * The traits that may get worse. Undefined if the configuration does not mention traits: no trait then fails the
   * gate.
   */
  readonly except: readonly string[] | undefined;
}

/** Both versions of an algorithm whose traits got worse, for the page. */
export interface WorsePair {
  readonly algorithm: string;
  readonly before: readonly MeasuredTrait[];
  readonly now: readonly MeasuredTrait[];
}

export interface TraitFindings {
  readonly rows: JudgedTrait[];
  readonly notes: string[];
  readonly worse: WorsePair[];
}

/** @throws UserError if the configuration names a trait that does not exist */
export async function planTraits(
  root: string,
  { plans }: Suite,
  suiteOptions: SuiteOptions,
  { note, interrupt }: Runner,
): Promise<TraitPlan> {
  const { traits } = await readConfig(root);
  const uses = plans.flatMap(({ loaded, variants }) =>
    variants.flatMap((variant) =>
      families.flatMap((family) => {
        const { name: part, options } = resolveVariant(loaded, variant).scenario.cluster[family];
        if (traits === false || !isLoadedPlugin(part)) return [];
        const { name: algorithm, file, program } = part.origin;
        const source = { root, family, scenario: loaded.file, variant };
        const key = JSON.stringify([family, file, algorithm, options]);
        return {
          key,
          scenario: loaded.scenario.name,
          variant,
          family,
          algorithm,
          isProgram: program !== undefined,
          source,
        };
      }),
    ),
  );
  const algorithms = [...Map.groupBy(uses, ({ key }) => key).values()].flatMap((all): Uses[] => {
    const [first, ...others] = all.filter((use) => use === all.find(({ scenario }) => scenario === use.scenario));
    return first === undefined ? [] : [[first, ...others]];
  });
  const { cache } = runnerOptionsOf(root, suiteOptions);
  return { algorithms, cache, except: parseTraitExceptions(traits), note, interrupt };
}

function parseTraitExceptions(traits: Config['traits']): readonly string[] | undefined {
  if (typeof traits !== 'object') return traits ? [] : undefined;
  const known = families.flatMap((family) => [...failedTraits(family), ...COSTS[family]]).map(({ name }) => name);
  const unknown = traits.except.find((name) => name !== ALL_COSTS && !known.includes(name));
  if (unknown === undefined) return traits.except;
  throw new UserError(
    `configuration: traits.except: found '${unknown}'${didYouMean(unknown, known)}; ` +
      `accepted: ${ALL_COSTS}, or a trait's name as the gate prints it`,
  );
}

/** Measures the traits for new baselines, by scenario, and compares them with the earlier ones. */
export async function traitsToStore(plan: TraitPlan, earlier: ReadonlyMap<string, Baseline | undefined>) {
  const stored = new Map<string, StoredTraits>();
  const changes: JudgedTrait[] = [];
  for (const uses of plan.algorithms) {
    const now = await measureTraits(plan, uses[0]);
    const values = storedValuesOf(now);
    for (const use of uses) {
      const algorithms = { ...stored.get(use.scenario)?.algorithms, [baselineKey(use)]: values };
      stored.set(use.scenario, { version: TRAITS_VERSION, algorithms });
      const before = storedTraitValues(earlier.get(use.scenario), use);
      if (before !== undefined)
        changes.push(...judgeTraitChanges(use, before, now).filter(({ judgement }) => judgement !== 'same'));
    }
  }
  return { stored, changes };
}

export async function traitsAgainstBaselines(plan: TraitPlan, baselines: ReadonlyMap<string, Baseline>, hint: string) {
  const findings: TraitFindings = { rows: [], notes: [], worse: [] };
  let isAnyJudged = false;
  for (const uses of plan.algorithms) {
    const use = uses.find((each) => storedTraitValues(baselines.get(each.scenario), each) !== undefined) ?? uses[0];
    const before = storedTraitValues(baselines.get(use.scenario), use);
    if (before === undefined) {
      findings.notes.push(
        `${use.algorithm}: the baseline holds none of today's traits, so they are not judged; ${hint}`,
      );
      continue;
    }
    const now = await measureTraits(plan, use);
    const old = now.map((trait) => withStoredValues(trait, before));
    addFindings(findings, plan, judgeTraitChanges(use, before, now), { algorithm: use.algorithm, before: old, now });
    isAnyJudged = true;
  }
  if (isAnyJudged) findings.notes.push('processor time was not compared; --against does that');
  return findings;
}

/**
 * Compares the traits and costs of each custom algorithm with those of its version in another revision.
 *
 * @param files - Each scenario's file in the other revision, by the scenario's name.
 * @param renewed - The baselines that `gate accept` has written since, likewise.
 */
export async function traitsAgainstRevision(
  plan: TraitPlan,
  tree: Worktree,
  files: ReadonlyMap<string, { readonly file: string }>,
  renewed: ReadonlyMap<string, RenewedBaseline>,
  options: Pick<SuiteOptions, 'jobs'> & { readonly wallClock: boolean },
) {
  const findings: TraitFindings = { rows: [], notes: [], worse: [] };
  for (const uses of plan.algorithms) {
    const base = new Examiner(tree.interrupt);
    const head = new Examiner(tree.interrupt);
    try {
      const earlier = await findEarlierVersion(base, uses, tree, files);
      if (earlier === undefined) continue;
      const { use, source, kind } = earlier;
      const { algorithm } = use;
      const measuring = measureTraits(plan, use);
      if (options.jobs === 1) await measuring;
      const [now, before] = await Promise.all([
        measuring,
        measureTraitsCached(source, {
          // In evenkeel's checkout the algorithm imports that revision's evenkeel, which no key covers.
          cache: isCheckout(use.source.root) ? undefined : plan.cache,
          isOtherRevision: true,
          interrupt: tree.interrupt,
          onMeasure: () => plan.note(`traits of ${algorithm} at ${tree.commit}`),
        }),
      ]);
      const accepted = traitsAcceptedSince(renewed.get(use.scenario), use, now);
      const costs: TraitChange[] = [];
      if (kind === 'program' || use.isProgram) findings.notes.push(`${algorithm}: the cost of a program is not judged`);
      else if (options.wallClock) {
        plan.note(`cost of ${algorithm}, in turns`);
        const race = await raceCosts({ examiner: base, source }, { examiner: head, source: use.source });
        costs.push(...race.rows.map((row) => ({ meaning: '', ...row })));
        if (race.skipped.length > 0)
          findings.notes.push(
            `${algorithm}: not judged, since the old version fails or is too slow: ${race.skipped.join('; ')}`,
          );
      }
      const rows = judgeTraitChanges(use, storedValuesOf(before), now, costs).map((row) =>
        row.judgement === 'regressed' && accepted.includes(row.trait)
          ? { ...row, judgement: 'accepted' as const }
          : row,
      );
      addFindings(findings, plan, rows, { algorithm, before, now });
    } finally {
      await Promise.all([base.stop(), head.stop()]);
    }
  }
  return findings;
}

/** Finds the first scenario and variant in which the other revision has a custom algorithm, too. */
async function findEarlierVersion(
  examiner: Examiner,
  uses: Uses,
  tree: Worktree,
  files: ReadonlyMap<string, { file: string }>,
) {
  for (const use of uses) {
    const scenario = files.get(use.scenario)?.file ?? '';
    if (!existsSync(join(tree.root, scenario))) continue;
    const source = { root: tree.root, family: use.family, scenario, variant: use.variant };
    const reply = await examiner.kindOf(source);
    if ('answer' in reply && reply.answer !== 'shipped') return { use, source, kind: reply.answer };
  }
  return undefined;
}

/** The traits whose present values `gate accept` has stored since the other revision. */
function traitsAcceptedSince(renewed: RenewedBaseline | undefined, use: AlgorithmUse, now: readonly MeasuredTrait[]) {
  const today = storedTraitValues(renewed, use);
  const then = storedTraitValues(renewed?.replaced, use);
  if (today === undefined) return [];
  return now
    .filter((trait) => {
      const stored = (values: StoredValues | undefined) =>
        trait.starts.map((start) => values?.[storageKey(trait, start)]);
      const isNew = JSON.stringify(stored(today)) !== JSON.stringify(stored(then));
      const [change] = judgeTraits(today, [trait]);
      return isNew && (change?.judgement === 'same' || change?.judgement === 'improved');
    })
    .map(({ name }) => name);
}

function measureTraits(
  { cache, note, interrupt }: TraitPlan,
  { algorithm, source }: AlgorithmUse,
): Promise<readonly MeasuredTrait[]> {
  return measureTraitsCached(source, { cache, interrupt, onMeasure: () => note(`traits of ${algorithm}`) });
}

function baselineKey({ variant, family }: AlgorithmUse): string {
  return `${variant}: ${family}`;
}

function storedTraitValues(baseline: Baseline | undefined, use: AlgorithmUse) {
  return baseline?.traits?.version === TRAITS_VERSION ? baseline.traits.algorithms[baselineKey(use)] : undefined;
}

/**
 * A baseline has no examples. It does not say which groups its version attempted, so today's stand in. A trait that it
 * lacks has no sample.
 */
function withStoredValues(trait: MeasuredTrait, stored: StoredValues): MeasuredTrait {
  const valuesOf = (start: MeasuredStart) => {
    const values = stored[storageKey(trait, start)];
    return values === undefined ? [] : values;
  };
  const starts = trait.starts.map((start) => ({ name: start.name, values: valuesOf(start), example: '' }));
  return { ...trait, starts };
}

function judgeTraitChanges(use: AlgorithmUse, ...sides: Parameters<typeof judgeTraits>): JudgedTrait[] {
  const { scenario, variant, family, algorithm } = use;
  return judgeTraits(...sides).map((row) => ({ scenario, variant, family, algorithm, ...row }));
}

/**
 * Adds judged traits to the findings. The configuration decides whether a regression fails, is accepted or is only
 * noted.
 */
function addFindings(
  findings: TraitFindings,
  { except }: TraitPlan,
  rows: readonly JudgedTrait[],
  pair: WorsePair,
): void {
  const judged = rows.map((row): JudgedTrait => {
    if (row.judgement !== 'regressed') return row;
    if (except === undefined) return { ...row, judgement: 'noted' };
    const isNamed = except.includes(row.trait) || (isCost(row) && except.includes(ALL_COSTS));
    return isNamed ? { ...row, judgement: 'accepted' } : row;
  });
  findings.rows.push(...judged);
  if (judged.some((row) => row.judgement === 'regressed' && !isCost(row))) findings.worse.push(pair);
}
