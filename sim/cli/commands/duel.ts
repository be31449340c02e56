import { rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { Command, Option } from 'commander';
import { stringify } from 'yaml';
import { type Family, families, type ScenarioInput } from '../../experiment/scenario.ts';
import { placeOf } from '../../experiment/scenario-file/find.ts';
import { quoted } from '../../experiment/sweep/command.ts';
import { StagedFolder } from '../../experiment/sweep/staged-folder.ts';
import { UserError } from '../../experiment/user-error.ts';
import { writeWhole } from '../../files.ts';
import { commandLine } from '../../installation.ts';
import { didYouMean } from '../../names.ts';
import { FIGURES } from '../../record/figures.ts';
import { type CheckResult, isViolated, type RunRecord } from '../../record/schema.ts';
import { SCRIPT_CHECK } from '../../search/judge.ts';
import { circumstances, type DuelFigures, duelStudy, judge, standingOf } from '../../studies/duel/answer.ts';
import { BASES, type Case, scenarioOf } from '../../studies/duel/cases.ts';
import { type Contestant, contestantsOf, familyOf, slugOf, variantsOf } from '../../studies/duel/contestants.ts';
import {
  AVAILABILITY_SLACK,
  both,
  duel,
  type Finding,
  type Outcome,
  type Pair,
  type Play,
} from '../../studies/duel/duel.ts';
import { ContestantFailure, type RunScenario, withScenarioRunner } from '../../studies/duel/trials.ts';
import { exitCodeOf } from '../failure.ts';
import { interruptible } from '../interrupt.ts';
import { jobsOption, parseWhole, wholeBetween } from '../options.ts';
import { progressLines } from '../output/progress.ts';
import { presentStudy, repeatCommand, type StudyOptions, withStudyOptions } from '../output/study.ts';

interface DuelOptions extends StudyOptions {
  readonly family?: Family;
  readonly figure?: string;
  readonly cases?: number;
  readonly seed: number;
  readonly confirm: number;
  readonly jobs?: number;
}

const USUAL_FIGURE: Readonly<Record<Family, string>> = {
  balancer: 'getP99Ms',
  placement: 'storedPeakToMean',
  rebalancer: 'busyPeakToMean',
};

/** `evenkeel duel`: the traffic and faults under which each of two algorithms does worst against the other. */
export function duelCommand(): Command {
  const usual = families.map((family) => `${USUAL_FIGURE[family]} for ${family}s`).join(', ');
  const command = new Command('duel')
    .description('search for the traffic and faults under which A does worst against B, and the reverse')
    .argument('<a>', 'a shipped algorithm, the path of your own, or {"name":…,"options":…}')
    .argument('<b>', 'its opponent')
    .addOption(
      new Option('--family <name>', 'the kind of algorithm; by default the first kind that has both names').choices(
        families,
      ),
    )
    .option('--figure <name>', `what is compared; by default ${usual}`)
    .option(
      '--cases <n>',
      `cases to try; by default ${BASES.balancer.cases} for balancers, else ${BASES.placement.cases}`,
      wholeBetween(2, 1_000),
    )
    .option('--seed <n>', 'seed from which the cases are drawn', parseWhole, 1)
    .option('--confirm <n>', 'fresh seeds on which the findings are tested', wholeBetween(2, 1_000), 10)
    .addOption(jobsOption());
  return withStudyOptions(command).action((a: string, b: string, options: DuelOptions) =>
    runDuel(process.cwd(), [a, b], options, repeatCommand(command)),
  );
}

function figureOf(name: string): DuelFigures['figure'] {
  // An algorithm that leaves work undone would win in bytesMovedOverLeast.
  const known = FIGURES.filter((each) => each.better !== 'neither' && each.name !== 'bytesMovedOverLeast');
  const found = known.find((each) => each.name === name);
  if (found !== undefined) return { name, label: found.label, unit: found.unit, better: found.better };
  const names = known.map((each) => each.name);
  throw new UserError(`--figure: found '${name}'${didYouMean(name, names)}; accepted: ${names.join(', ')}`);
}

/** The contestants, the figure and the output folder. */
interface Match {
  readonly root: string;
  readonly folder: string;
  readonly family: Family;
  readonly pair: Pair<Contestant>;
  readonly figure: DuelFigures['figure'];
}

interface Violation {
  readonly ingredients: Case;
  readonly variant: string;
  readonly seed: number;
  readonly checks: readonly CheckResult[];
}

async function runDuel(root: string, words: Pair<string>, options: DuelOptions, command: string): Promise<void> {
  const family = options.family ?? familyOf(words);
  const figure = figureOf(options.figure ?? USUAL_FIGURE[family]);
  const pair = await contestantsOf(root, family, words);
  const name = pair.map(slugOf).join('-vs-');
  const match = { root, folder: resolve(root, options.out, name), family, pair, figure };
  // A folder that can't be written must show before the search.
  await (await StagedFolder.claim(resolve(root, options.out), name)).drop();

  const { worst, plain, tried, trials, violations } = await search(match, options);
  await rm(join(match.folder, `${FAILURE}.yaml`), { force: true });
  const { nodes, seconds, rate } = BASES[family];
  const { subject, opponent, difference } = judged(match, 0, plain);
  const [smallest] = violations.toSorted(
    (a, b) =>
      exitCodeOf({ violated: a.checks }) - exitCodeOf({ violated: b.checks }) ||
      a.ingredients.length - b.ingredients.length,
  );
  const violation = smallest && {
    variant: smallest.variant,
    checks: smallest.checks.map(({ id }) => id),
    command: await saveFailure(match, scenarioOf(family, smallest.ingredients), smallest.seed),
  };
  const figures: DuelFigures = {
    family,
    figure,
    worst: await both((side) => saveFinding(match, side, worst[side])),
    base: { nodes, seconds, rate, subject, opponent, difference },
    cases: tried,
    trials,
    violation: violation ?? null,
  };
  await presentStudy(root, name, duelStudy(figures, command), figures, options);
  if (smallest !== undefined) process.exitCode = exitCodeOf({ violated: smallest.checks });
}

/** A line of progress after so many trials. */
const PROGRESS_EVERY = 20;

async function search(match: Match, options: DuelOptions) {
  const { cases = BASES[match.family].cases } = options;
  const plan = { family: match.family, seed: options.seed, cases, seeds: options.confirm };
  const violations: Violation[] = [];
  let trials = 0;
  let stage = '';
  const show = (text: string) => {
    stage = text;
    progressLines('duel', options)(`${stage}; ${trials} trials done`);
  };
  const playWith =
    (run: RunScenario): Play =>
    async (ingredients, seed) => {
      const outcomes = await playing(match, run, violations)(ingredients, seed);
      trials += outcomes.length;
      if (trials % PROGRESS_EVERY === 0) show(stage);
      return outcomes;
    };
  try {
    const result = await interruptible((interrupt) =>
      withScenarioRunner(match.root, options, interrupt, (run) => duel(plan, playWith(run), show)),
    );
    return { ...result, trials, violations };
  } catch (error) {
    if (!(error instanceof ContestantFailure)) throw error;
    const replay = await saveFailure(match, error.input, error.seed);
    const hint = options.family === undefined ? `\nboth ran as ${match.family}s; --family changes that` : '';
    throw new UserError(`${error.message}${hint}\nreplay: ${replay}`);
  }
}

/** Plays cases as scenarios, and adds to `violations`. */
function playing({ family, pair, figure }: Match, run: RunScenario, violations: Violation[]): Play {
  return async (ingredients, seed) => {
    const records = await run({ ...scenarioOf(family, ingredients), variants: variantsOf(family, pair) }, seed);
    const outcomeOf = ({ variant }: Contestant): Outcome => {
      const { figures, checks: all = [] }: Partial<RunRecord> =
        records.find((each) => each.variant.name === variant) ?? {};
      const violated = all.filter(isViolated);
      const checks = violated.filter(({ id }) => id !== SCRIPT_CHECK);
      if (checks.length > 0) violations.push({ ingredients, variant, seed, checks });
      return {
        figure: figures?.[figure.name] ?? { ...figure, value: null },
        availability: figures?.['availability']?.value ?? 0,
        violated: violated.map(({ id }) => id),
      };
    };
    return [outcomeOf(pair[0]), outcomeOf(pair[1])];
  };
}

function judged({ pair, figure }: Match, side: 0 | 1, outcomes: readonly Pair<Outcome>[]) {
  const standing = (of: 0 | 1) =>
    standingOf(
      pair[of].variant,
      outcomes.map((each) => each[of]),
    );
  return judge(standing(side), standing(side === 0 ? 1 : 0), figure.better, AVAILABILITY_SLACK);
}

async function saveFinding(match: Match, side: 0 | 1, { ingredients, drawn, outcomes }: Finding) {
  const verdict = judged(match, side, outcomes);
  const { subject, opponent, reason } = verdict;
  const texts = ingredients.map(({ text }) => text);
  const file = await save(match, {
    ...scenarioOf(match.family, ingredients),
    name: `worst-for-${slugOf(match.pair[side])}`,
    question: `Does ${subject.variant} lose to ${opponent.variant} ${circumstances(texts)}?`,
    hypothesis: reason === null ? 'It does: a duel confirmed it.' : `A duel did not confirm it: ${reason}.`,
    baseline: opponent.variant,
    answeredBy: [match.figure.name],
    seeds: outcomes.length,
  });
  return { ingredients: texts, drawn, ...verdict, file, command: `${commandLine('compare')} ${quoted(file)}` };
}

const FAILURE = 'failure';

/** Gives the command that replays the trial. */
async function saveFailure(match: Match, input: ScenarioInput, seed: number): Promise<string> {
  const file = await save(match, { ...input, name: FAILURE, question: `What fails on seed ${seed}?` });
  return `${commandLine('run')} ${quoted(file)} --seeds ${seed},`;
}

async function save({ root, folder, family, pair }: Match, input: ScenarioInput): Promise<string> {
  const file = join(folder, `${input.name}.yaml`);
  await writeWhole(file, stringify({ ...input, variants: variantsOf(family, pair, folder) }));
  return placeOf(root, file);
}
