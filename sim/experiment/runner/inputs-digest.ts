import { createHash } from 'node:crypto';
import { messageOf, UserError } from '../../base/errors.ts';
import { type BatchScenario, plannedTrials } from './batch-plan.ts';
import { computeCacheKeys } from './trial-keys.ts';

/** A digest of all inputs of a batch: equal digests mean equal records. @throws UserError if the code can't be read */
export async function batchInputsDigest(subject: BatchScenario): Promise<string> {
  const { keyOf } = await computeCacheKeys(subject.root, subject.loaded, subject.variants).catch((error: unknown) => {
    const [why] = messageOf(error).split('\n');
    throw new UserError(`--shard: the code of the trials can't be read (${why}); accepted: files that compile`);
  });
  return createHash('sha256').update(plannedTrials(subject).map(keyOf).join()).digest('hex').slice(0, 16);
}
