import {
  type BlockRef,
  bytesIn,
  type Condition,
  conditionHolds,
  isWrittenInCode,
  MAX_COMPOSED_BLOCKS,
  type ObjectVersion,
} from '../../model.ts';
import { quorumForCommit } from './apply-copies.ts';
import type { CommandOf, CommandResult } from './commands.ts';
import { refused } from './commands.ts';
import type { MetadataState } from './state.ts';

/** New blocks, and the nodes that have each of them durably. */
type Upload = Pick<CommandOf<'object.commit'>, 'blocks' | 'acked'>;

/** Makes a new version visible, unless the condition fails or a block is not where the writer says. */
export function applyCommit(state: MetadataState, command: CommandOf<'object.commit'>): CommandResult {
  const { key, condition, token } = command;
  const earlier = earlierAnswer(state, token);
  if (earlier !== undefined) return earlier;
  const previous = state.objects.get(key);
  const failed = preconditionFailure(condition, previous?.generation ?? 0);
  if (failed !== undefined) return answer(state, token, failed);
  const fault = conflictInBlocks(state, command) ?? faultInBlocks(state, command) ?? faultInSpan(command, previous);
  if (fault !== undefined) return fault;
  const version = nextVersion(state, command, previous);
  if (previous !== undefined) release(state, previous, '');
  addBlocks(state, command);
  state.objects.set(version, state.timeMs);
  return answer(state, token, { kind: 'object.committed', generation: state.revision });
}

/** Commits each object whose key is new and whose blocks a commit would accept. */
export function applyLoad(state: MetadataState, { objects }: CommandOf<'objects.load'>): CommandResult {
  const generation = state.revision;
  const refusedKeys: string[] = [];
  state.objects.deferSorting();
  for (const [key, rows] of objects) {
    const blocks = rows.map(([id, partition, sizeBytes, checksum, , stripe]) =>
      stripe === undefined ? { id, partition, sizeBytes, checksum } : { id, partition, sizeBytes, checksum, stripe },
    );
    const upload = { blocks, acked: rows.map((row) => row[4]) };
    const blocker = state.objects.get(key) ?? conflictInBlocks(state, upload) ?? faultInBlocks(state, upload);
    if (blocker === undefined) {
      addBlocks(state, upload);
      state.objects.set({ key, generation, sizeBytes: bytesIn(blocks), blocks, attributes: undefined }, state.timeMs);
    } else refusedKeys.push(key);
  }
  return { kind: 'loaded', generation, refusedKeys };
}

function addBlocks(state: MetadataState, { blocks, acked }: Upload): void {
  const dueMs = state.timeMs + state.options.stragglerGraceMs;
  blocks.forEach((block, position) => {
    state.partition(block.partition)?.add(block, acked[position] ?? [], dueMs);
  });
}

/** The version that a commit makes. Counts its references to the blocks that it keeps of the previous one. */
function nextVersion(
  state: MetadataState,
  command: CommandOf<'object.commit'>,
  previous: ObjectVersion | undefined,
): ObjectVersion {
  const { key, sizeBytes, blocks, attributes, replaces } = command;
  const generation = state.revision;
  if (replaces === undefined || previous === undefined) return { key, generation, sizeBytes, blocks, attributes };
  const before = previous.blocks.slice(0, replaces.first);
  const after = previous.blocks.slice(replaces.first + replaces.count);
  share(state, before.concat(after));
  const all = before.concat(blocks, after);
  return { key, generation, sizeBytes: bytesIn(all), blocks: all, attributes: attributes ?? previous.attributes };
}

/** Makes a new version out of another key's blocks, which never change: only the references are counted. */
export function applyCopy(state: MetadataState, command: CommandOf<'object.copy'>): CommandResult {
  const { key, from, condition, token } = command;
  const earlier = earlierAnswer(state, token);
  if (earlier !== undefined) return earlier;
  const source = state.objects.get(from);
  if (source === undefined) return answer(state, token, { kind: 'object.missing', key: from });
  const previous = state.objects.get(key);
  const failed = preconditionFailure(condition, previous?.generation ?? 0);
  if (failed !== undefined) return answer(state, token, failed);
  const { sizeBytes, blocks, attributes } = source;
  share(state, blocks);
  if (previous !== undefined) release(state, previous, '');
  state.objects.set({ key, generation: state.revision, sizeBytes, blocks, attributes }, state.timeMs);
  return answer(state, token, { kind: 'object.committed', generation: state.revision });
}

/** Makes a new version out of the blocks of several others. Nothing changes unless all of them are still current. */
export function applyCompose(state: MetadataState, command: CommandOf<'object.compose'>): CommandResult {
  const { key, condition, token, attributes } = command;
  const earlier = earlierAnswer(state, token);
  if (earlier !== undefined) return earlier;
  const sources: ObjectVersion[] = [];
  for (const wanted of command.sources) {
    const source = state.objects.get(wanted.key);
    if (source?.generation !== wanted.generation)
      return answer(state, token, { kind: 'object.missing', key: wanted.key });
    sources.push(source);
  }
  const previous = state.objects.get(key);
  const failed = preconditionFailure(condition, previous?.generation ?? 0);
  if (failed !== undefined) return answer(state, token, failed);
  const count = sources.reduce((sum, source) => sum + source.blocks.length, 0);
  if (count > MAX_COMPOSED_BLOCKS) return tooManyBlocks(count);
  const blocks = sources.flatMap((source) => source.blocks);
  share(state, blocks);
  if (previous !== undefined) release(state, previous, '');
  if (command.consume) for (const source of new Set(sources)) if (source !== previous) remove(state, source);
  state.objects.set({ key, generation: state.revision, sizeBytes: bytesIn(blocks), blocks, attributes }, state.timeMs);
  return answer(state, token, { kind: 'object.committed', generation: state.revision });
}

/** Leaves a tombstone in the place of the version, if there is one. */
export function applyDelete(state: MetadataState, command: CommandOf<'object.delete'>): CommandResult {
  const { key, condition, token } = command;
  const earlier = earlierAnswer(state, token);
  if (earlier !== undefined) return earlier;
  const previous = state.objects.get(key);
  const failed = preconditionFailure(condition, previous?.generation ?? 0);
  if (failed !== undefined) return answer(state, token, failed);
  if (previous === undefined) return answer(state, token, { kind: 'object.deleted', generation: 0, existed: false });
  remove(state, previous);
  return answer(state, token, { kind: 'object.deleted', generation: state.revision, existed: true });
}

function remove(state: MetadataState, version: ObjectVersion): void {
  const { key } = version;
  const pendingBlocks = release(state, version, key);
  state.objects.delete({ key, generation: state.revision, sinceMs: state.timeMs, pendingBlocks });
}

function share(state: MetadataState, blocks: readonly BlockRef[]): void {
  for (const block of blocks) state.partition(block.partition)?.share(block.id);
}

/**
 * A version is gone. The tombstone of `key`, if not '', waits for its blocks.
 *
 * @returns how many blocks no other version needs.
 */
function release(state: MetadataState, version: ObjectVersion, key: string): number {
  let garbage = 0;
  for (const { id, partition } of version.blocks) {
    if (state.partition(partition)?.discard(id, state.timeMs, key, state.revision)) garbage += 1;
  }
  return garbage;
}

function earlierAnswer(state: MetadataState, token: string): CommandResult | undefined {
  const earlier = state.tokens.find(token);
  if (earlier !== 'expired') return earlier;
  const bound = state.options.tokenRevisions;
  const detail = `token: found ${token}, which is older than a write of the same client ${bound} revisions ago, accepted: a newer one; the result of its first attempt is no longer kept`;
  return { kind: 'object.conflict', detail };
}

function answer(state: MetadataState, token: string, result: CommandResult): CommandResult {
  state.tokens.remember(token, state.revision, result);
  return result;
}

function preconditionFailure(condition: Condition, generation: number): CommandResult | undefined {
  return conditionHolds(condition, generation) ? undefined : { kind: 'object.precondition-failed', generation };
}

/** A block was given up as an orphan: nodes have orders to delete it, or will get them. */
function conflictInBlocks(state: MetadataState, upload: Upload): CommandResult | undefined {
  const { graceMs } = state.options.orphans;
  for (const [position, { id }] of upload.blocks.entries()) {
    if (!state.condemned.has(id)) continue;
    const detail = `blocks[${position}].id: found ${id}, whose upload took longer than the grace of ${graceMs} ms, accepted: blocks of a new upload`;
    return { kind: 'object.conflict', detail };
  }
  return undefined;
}

function faultInBlocks(state: MetadataState, upload: Upload): CommandResult | undefined {
  for (const [position, block] of upload.blocks.entries()) {
    const partition = state.partition(block.partition);
    if (partition === undefined)
      return refused(
        `blocks[${position}].partition: found ${block.partition}, accepted: 0 to ${state.partitions.length - 1}`,
      );
    if (partition.blocks.has(block.id) || partition.garbage.has(block.id)) {
      return refused(
        `blocks[${position}].id: found ${block.id}, which was committed before, accepted: an id that was never used`,
      );
    }
    if (!isWrittenInCode(block, state.code))
      return refused(`blocks[${position}].stripe: found another code, accepted: ${state.code.name}`);
    const acked = upload.acked[position] ?? [];
    const durable = partition.distinct(acked.filter((node) => partition.isHolder(node)));
    const writeQuorum = quorumForCommit(state, partition);
    if (durable.length < writeQuorum) {
      return refused(
        `acked[${position}]: found ${acked.join(', ')}, accepted: at least ${writeQuorum} of the holders ` +
          `of partition ${block.partition} at epoch ${state.map.epoch}: ${partition.holders().join(', ')}`,
      );
    }
  }
  return undefined;
}

function faultInSpan(
  { replaces, blocks }: CommandOf<'object.commit'>,
  previous: ObjectVersion | undefined,
): CommandResult | undefined {
  if (replaces === undefined) return undefined;
  const { first, count } = replaces;
  const before = previous?.blocks.length ?? 0;
  if (first + count > before)
    return refused(`replaces: found ${count} blocks from ${first} on, accepted: within the object's ${before}`);
  const after = before - count + blocks.length;
  return after > Math.max(before, MAX_COMPOSED_BLOCKS) ? tooManyBlocks(after) : undefined;
}

function tooManyBlocks(count: number): CommandResult {
  return refused(`blocks: found ${count} in the new version, accepted: at most ${MAX_COMPOSED_BLOCKS}`);
}
