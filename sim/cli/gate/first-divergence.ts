import { execFile } from 'node:child_process';
import { cp, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type FirstDivergence, firstDivergenceOf, type LoggedEvent } from '../../../reports/gate/divergence.ts';
import type { LoadedScenario } from '../../experiment/load.ts';
import { plainSets } from '../../experiment/scenario-file/algorithm-list.ts';
import { isCheckout } from '../../installation.ts';
import { placeScenario, setsThere, startThere } from './suite-there.ts';
import type { Worktree } from './worktree.ts';

const run = promisify(execFile);

const EVENT_LOG = 'sim/cli/gate/event-log.ts';

export interface SharedTrial {
  readonly loaded: LoadedScenario;
  readonly variant: string;
  readonly seed: number;
}

/** Runs a trial at both revisions and compares the event logs; undefined if they are equal. */
export async function findFirstDivergence(
  root: string,
  { root: there, interrupt }: Worktree,
  trial: SharedTrial,
): Promise<FirstDivergence | undefined> {
  if (isCheckout(root)) await cp(join(root, EVENT_LOG), join(there, EVENT_LOG));
  const { file, sets } = trial.loaded;
  const play = (scenario: string) => [...startThere(root, EVENT_LOG), scenario, trial.variant, String(trial.seed)];
  const base = await eventsOf(
    there,
    play(await placeScenario(root, there, file)),
    setsThere(sets, root, there),
    interrupt,
  );
  const head = await eventsOf(root, play(file), plainSets(sets, root), interrupt);
  return firstDivergenceOf(base, head);
}

async function eventsOf(
  cwd: string,
  trial: readonly string[],
  settings: readonly string[],
  signal: AbortSignal,
): Promise<readonly LoggedEvent[]> {
  const folder = await mkdtemp(join(tmpdir(), 'evenkeel-events-'));
  try {
    const out = join(folder, 'events.json');
    await run(process.execPath, [...trial, out, ...settings], { cwd, signal });
    return JSON.parse(await readFile(out, 'utf8')) as readonly LoggedEvent[];
  } finally {
    await rm(folder, { recursive: true });
  }
}
