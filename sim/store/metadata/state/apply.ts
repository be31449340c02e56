import type { BlockAt } from '../../model.ts';
import { FIRST_LOG_VERSION, type StateMachine } from '../../raft/replicated-log.ts';
import { applySetReplication } from './apply-copies.ts';
import {
  applyCondition,
  applyLiveness,
  applyMembership,
  applyRegister,
  applyReplace,
  applyWeight,
} from './apply-nodes.ts';
import { applyCommit, applyCompose, applyCopy, applyDelete, applyLoad } from './apply-objects.ts';
import { applyAdopt, applyConfirm, applyCreateMap, applyLost, applyMoves, applyReport } from './apply-partitions.ts';
import type { Command, CommandOf, CommandResult } from './commands.ts';
import { done, refused } from './commands.ts';
import { describeTooNew, LOG_VERSION } from './log-version.ts';
import { restoreRecords, snapshotTexts } from './snapshot.ts';
import { MetadataState, type StateOptions, staleEpoch } from './state.ts';

/** The metadata as the state machine of the replicated log. */
export class MetadataMachine implements StateMachine<Command, CommandResult> {
  readonly logVersion = LOG_VERSION;
  /** Replaced by `restore`. */
  state: MetadataState;
  readonly #stop: (why: string) => void;

  /** @param stop - Called at a command or snapshot that is too new. No later command is applied. */
  constructor(options: StateOptions, stop: (why: string) => void = throwError) {
    this.#stop = stop;
    this.state = new MetadataState(options);
  }

  apply(revision: number, command: Command): CommandResult {
    this.state.logVersion = Math.max(this.state.logVersion, command.logVersion ?? FIRST_LOG_VERSION);
    if (this.state.logVersion > LOG_VERSION) return this.#refuseTooNew();
    if (command.memberVersions !== undefined) this.state.memberVersions = new Map(command.memberVersions);
    this.state.revision = revision;
    this.state.timeMs = Math.max(this.state.timeMs, command.atMs);
    this.state.tokens.advance(revision);
    this.state.condemned.forget(this.state.timeMs - this.state.options.orphans.condemnedMs);
    const result = this.#apply(command);
    this.state.lineage.advance(revision, command);
    this.state.objects.compact(this.state.timeMs);
    this.state.installMap();
    return result;
  }

  snapshot(): Iterable<string> {
    return snapshotTexts(this.state);
  }

  restore(records: Iterable<string>): void {
    this.state = new MetadataState(this.state.options);
    restoreRecords(this.state, records);
    if (this.state.logVersion > LOG_VERSION) this.#refuseTooNew();
  }

  onlyAdds({ kind }: Command): boolean {
    return kind === 'objects.load';
  }

  #refuseTooNew(): CommandResult {
    const why = describeTooNew(this.state.logVersion);
    this.#stop(why);
    return refused(why);
  }

  #apply(command: Command): CommandResult {
    switch (command.kind) {
      case 'cluster.found':
        if (this.state.cluster === '') this.state.cluster = command.cluster;
        return done;
      case 'loss.accept':
        return applyAcceptLoss(this.state, command);
      case 'copy.adopt':
        return applyAdopt(this.state, command);
      case 'config.set':
        return applyConfig(this.state, command);
      case 'object.commit':
        return applyCommit(this.state, command);
      case 'object.copy':
        return applyCopy(this.state, command);
      case 'object.compose':
        return applyCompose(this.state, command);
      case 'object.delete':
        return applyDelete(this.state, command);
      case 'objects.load':
        return applyLoad(this.state, command);
      case 'blocks.confirm':
        return applyConfirm(this.state, command);
      case 'node.report':
        return applyReport(this.state, command);
      case 'blocks.lost':
        return applyLost(this.state, command);
      case 'garbage.collected':
        return applyGarbageCollected(this.state, command);
      case 'orphans.condemn':
        return applyCondemn(this.state, command);
      case 'planning.pause':
        return applyPause(this.state, command);
      case 'node.register':
        return applyRegister(this.state, command);
      case 'nodes.liveness':
        return applyLiveness(this.state, command);
      case 'nodes.condition':
        return applyCondition(this.state, command);
      case 'node.membership':
        return applyMembership(this.state, command);
      case 'node.weight':
        return applyWeight(this.state, command);
      case 'replication.set':
        return applySetReplication(this.state, command);
      case 'node.replace':
        return applyReplace(this.state, command);
      case 'map.create':
        return applyCreateMap(this.state, command);
      case 'moves.change':
        return applyMoves(this.state, command);
    }
  }
}

function throwError(why: string): never {
  throw new Error(why);
}

/** Running processes may know epochs of the lost history, and take no map with a lower one. */
const EPOCHS_PER_ERA = 1_000_000;

function applyAcceptLoss(state: MetadataState, { epoch }: CommandOf<'loss.accept'>): CommandResult {
  if (epoch !== 'any' && epoch !== state.map.epoch) return refused(staleEpoch(state, epoch));
  const eras = state.lineage.acceptLoss();
  // A copy that was to be dropped then may be the only one now. If it is not, it is found again as a stray.
  for (const { dropping } of state.partitions) dropping.clear();
  if (!state.created) return done;
  state.restoreMap(state.map.epoch + eras * EPOCHS_PER_ERA);
  state.changeMap('the loss of later changes was accepted');
  return done;
}

function applyConfig(state: MetadataState, { text, version }: CommandOf<'config.set'>): CommandResult {
  // A repeated request finds its own text.
  if (text === state.config.text) return done;
  if (version !== state.config.version) return refused(`version: found ${version}, accepted: ${state.config.version}`);
  state.config = { version: version + 1, text };
  return done;
}

/** Forgets garbage that no holder has any more, and the tombstones that waited for it. */
function applyGarbageCollected(state: MetadataState, command: CommandOf<'garbage.collected'>): CommandResult {
  for (const { id, partition } of command.blocks) {
    const garbage = state.partition(partition)?.collected(id);
    if (garbage !== undefined && garbage.key !== '') state.objects.settle(garbage.key, garbage.generation);
  }
  state.objects.expireTombstones(state.timeMs - state.options.tombstoneMs);
  return done;
}

/**
 * From here on commits that name the blocks are refused, so deleting them cannot race with one. Blocks that were
 * committed since the leader looked are left alone.
 */
function applyCondemn(state: MetadataState, command: CommandOf<'orphans.condemn'>): CommandResult {
  const blocks: BlockAt[] = [];
  for (const block of command.blocks) {
    const partition = state.partition(block.partition);
    if (partition === undefined || partition.blocks.has(block.id) || partition.garbage.has(block.id)) continue;
    state.condemned.add(block.id, state.timeMs);
    blocks.push(block);
  }
  // A node that is to drop its copy can't become a holder before it has confirmed.
  for (const { partition, node } of command.strays) {
    const known = state.partition(partition);
    if (known !== undefined && !known.isHolder(node)) known.dropping.add(node);
  }
  return { kind: 'condemned', blocks };
}

/** An operator pauses or resumes automatic moves and repairs. */
function applyPause(state: MetadataState, command: CommandOf<'planning.pause'>): CommandResult {
  const { what, paused, epoch } = command;
  if (epoch !== 'any' && epoch !== state.map.epoch) return refused(staleEpoch(state, epoch));
  state.paused = {
    rebalance: what === 'repair' ? state.paused.rebalance : paused,
    repair: what === 'rebalance' ? state.paused.repair : paused,
  };
  return done;
}
