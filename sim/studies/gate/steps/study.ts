import type { Baseline } from '../../../../reports/gate/baseline.ts';
import { type CountedSteps, judgeStepCounts, judgeStoredSteps } from '../../../../reports/gate/judge/steps.ts';
import type { GateReport, JudgedFigure } from '../../../../reports/gate/result.ts';
import { messageOf } from '../../../base/errors.ts';
import { isCheckout } from '../../../installation.ts';
import type { Worktree } from '../revision/worktree.ts';
import type { Runner, Suite } from '../suite.ts';
import { countSteps, type StepTrial } from './count.ts';

/** The variants of evenkeel's own suite whose steps are counted: all operations, and the background jobs. */
export const COUNTED_VARIANTS: ReadonlyMap<string, readonly string[]> = new Map([
  ['gate-operations', ['copies', 'coded']],
  ['gate-reads', ['client-cache']],
  ['gate-idle', ['one-member']],
  ['gate-upkeep', ['keeping-up']],
  ['gate-restart', ['copies']],
  ['gate-crash', ['copies']],
  ['gate-join', ['rendezvous']],
]);

/** What is also counted in a long history, by scenario and variant. Each takes seconds. */
const PAST: Readonly<Record<string, Readonly<Record<string, StepTrial['past']>>>> = {
  'gate-operations': { copies: ['steps', 'retained'], coded: ['retained'] },
};

/** Counts the store's steps in the working tree. A user's project cannot change the store, and counts none. */
export async function countOwnSteps(root: string, suite: Suite, { note, interrupt }: Runner): Promise<CountedSteps[]> {
  const trials = isCheckout(root) ? stepTrialsOf(suite) : [];
  if (trials.length === 0) return [];
  note("counting the store's steps");
  return countSteps(root, trials, interrupt);
}

/** `ofRenewed` has the same counts as `figures`, judged against the baselines that the change renews, by scenario. */
export async function stepsAgainstRevision(
  root: string,
  tree: Worktree,
  suite: Suite,
  runner: Runner,
  renewed: ReadonlyMap<string, Baseline> = new Map(),
): Promise<Pick<GateReport, 'figures' | 'notes'> & { readonly ofRenewed: JudgedFigure[] }> {
  const now = await countOwnSteps(root, suite, runner);
  if (now.length === 0) return { figures: [], notes: [], ofRenewed: [] };
  try {
    const before = await countSteps(tree.root, stepTrialsOf(suite), tree.interrupt);
    return {
      figures: now.flatMap((head, i) => (before[i] ? judgeStepCounts(before[i], head) : [])),
      notes: [],
      ofRenewed: now.flatMap((head) => judgeStoredSteps(renewed.get(head.scenario), head)),
    };
  } catch (error) {
    tree.interrupt.throwIfAborted();
    const why = /^.*(Error|ERROR): .*$/m.exec(messageOf(error))?.[0] ?? 'its process failed';
    return {
      figures: [],
      notes: [`not judged: the store's steps, which ${tree.commit} can't count: ${why}`],
      ofRenewed: [],
    };
  }
}

function stepTrialsOf({ plans }: Suite): StepTrial[] {
  return plans.flatMap(({ loaded, variants }) =>
    variants
      .filter((variant) => COUNTED_VARIANTS.get(loaded.scenario.name)?.includes(variant))
      .map((variant) => ({ loaded, variant, past: PAST[loaded.scenario.name]?.[variant] })),
  );
}
