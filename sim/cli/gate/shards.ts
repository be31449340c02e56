import { resolve } from 'node:path';
import { inputsDigest } from '../../experiment/sweep/inputs-digest.ts';
import { type Merged, mergeShards } from '../../experiment/sweep/merge-shards.ts';
import { UserError } from '../../experiment/user-error.ts';
import type { PlannedSession, SessionTrials } from '../session.ts';

/**
 * Reads the suite's trials from the shards' output folders instead of running them.
 *
 * @throws UserError if they aren't exactly the trials that would run here
 */
export async function trialsOfShards(
  root: string,
  folders: readonly string[],
  out: string,
): Promise<(session: PlannedSession) => Promise<SessionTrials>> {
  const merged = await mergeShards(
    folders.map((folder) => resolve(root, folder)),
    resolve(root, out),
  );
  const found = new Map<string, Merged>(merged.map((part) => [part.comparison.scenario, part]));
  return async (session) => {
    const { name } = session.loaded.scenario;
    const part = found.get(name);
    if (part === undefined)
      throw new UserError(`--merge: found no shard of ${name}; accepted: shards of every scenario of the suite`);
    if (part.inputs !== (await inputsDigest({ root, ...session })))
      throw new UserError(
        `--merge: the shards of ${name} ran other code, another scenario or another trace than those here; accepted: shards of this revision`,
      );
    return { ...part, complete: true };
  };
}
