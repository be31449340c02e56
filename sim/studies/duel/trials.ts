import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { isUserError } from '../../base/errors.ts';
import { ScratchFolder, writeAtomically } from '../../base/files.ts';
import { type RunTrials, withTrialRunner } from '../../experiment/runner/trial-runner.ts';
import { withTimeUnits } from '../../experiment/scenario/file/plain-times.ts';
import { loadScenario } from '../../experiment/scenario/load.ts';
import type { ScenarioInput } from '../../experiment/schema/scenario-schema.ts';
import type { RunRecord } from '../../record/schema.ts';

/** Runs all variants of a scenario on one seed, and gives their records. */
export type RunScenario = (input: ScenarioInput, seed: number) => Promise<readonly RunRecord[]>;

/** An algorithm threw, hung or broke its contract in this scenario. */
export class ContestantFailure extends Error {
  readonly input: ScenarioInput;
  readonly seed: number;

  constructor(message: string, input: ScenarioInput, seed: number) {
    super(message);
    this.input = input;
    this.seed = seed;
  }
}

/**
 * Gives a search a function that runs scenarios on workers. Results arrive in the order of the calls, so the first
 * failure is the same with any number of workers.
 *
 * @throws ContestantFailure
 */
export async function withScenarioRunner<T>(
  root: string,
  { jobs = availableParallelism() }: { readonly jobs?: number },
  interrupt: AbortSignal,
  search: (run: RunScenario) => Promise<T>,
): Promise<T> {
  const scratch = new ScratchFolder('duel');
  const turns: Promise<void>[] = [];

  async function play(run: RunTrials, input: ScenarioInput, seed: number, turn: number) {
    // The first turn runs alone, so that its rerun meets state that an algorithm keeps from its very first calls.
    await turns[Math.max(0, turn - jobs - 1)];
    // Workers load a scenario from its file, since algorithms are code and can't be sent.
    const reference = join(scratch.path, `${turn}.json`);
    await writeAtomically(reference, JSON.stringify(withTimeUnits(input)), { sync: false });
    const loaded = { ...(await loadScenario(root, reference, [], 'duel')), file: reference };
    const subject = { root, reference, loaded, variants: Object.keys(input.variants), seeds: [seed] };
    return run(subject, { runTwice: turn === 0 || seed === 1 }).catch((error: unknown) => {
      throw isUserError(error) ? new ContestantFailure(error.message, input, seed) : error;
    });
  }

  try {
    return await withTrialRunner({ jobs }, interrupt, (run) =>
      search(async (input, seed) => {
        const records = play(run, input, seed, turns.length);
        const turn = Promise.allSettled([turns.at(-1), records]).then(() => nextTurn());
        turns.push(turn);
        await turn;
        return records;
      }),
    );
  } finally {
    scratch.remove();
  }
}
