import type { ClusterMap, Membership, PartitionEntry } from '../../algorithms/cluster-map.ts';
import { exposureFacts, exposureIn } from '../../algorithms/codes/exposure.ts';
import type { NodeId } from '../../host.ts';
import { type Notice, notice } from '../../notices/notice.ts';
import type { StoreEvent } from '../../store/events.ts';
import type { TimeBuckets } from '../buckets.ts';
import { PostTrafficRaceDetector } from '../moves/late-race.ts';
import type { MoveTimeline, TimelineTransfer } from '../moves/timeline.ts';
import { roundTime } from '../round.ts';
import { DECISION_BY_OPERATOR, type DecisionRecord, type RunRecord } from '../schema.ts';
import { CappedList } from './capped-list.ts';
import { RedundancyTracker } from './durability.ts';
import type { InjectedDamage } from './injected-damage.ts';
import type { TransferLedger } from './ledger.ts';
import type { LiveBlocks } from './live-blocks.ts';
import { ReportedLossVerifier } from './loss-verifier.ts';
import type { NodeChange, TrackedNodes, TrackedProcessState } from './node-table.ts';
import { ActualReplicaState } from './replica-truth.ts';

/** All events except the three kinds that occur for every request. */
export type NonRequestStoreEvent = Exclude<StoreEvent, { kind: 'served' | 'attempt' | 'operation' }>;
type EventOf<Kind> = Extract<StoreEvent, { kind: Kind }>;

/** Unavailable partitions are looked at no more often than this, or each write would cost a pass over them. */
const RECHECK_MS = 50;

/**
 * Records the rare events that concern the cluster and not single requests: nodes, maps, replicas, moves and decisions.
 */
export class ClusterHistory {
  readonly #table: TrackedNodes;
  readonly #ledger: TransferLedger;
  readonly truth: ActualReplicaState;
  readonly lateRace: PostTrafficRaceDetector;
  readonly #durability: RedundancyTracker;
  readonly #decisions = new CappedList<DecisionRecord>(2_000);
  readonly #leaders = new CappedList<{ atMs: number; node: NodeId; untilMs?: number }>(2_000);
  readonly #epochs = new CappedList<RunRecord['epochs'][number]>(2_000);
  /** The times at which nodes joined, left, stopped or came back. */
  readonly changes = new CappedList<NodeChange>(1_000);
  readonly #corruptions = new Map<string, number>();
  readonly #run: { readonly warmupMs: number; readonly durationMs: number };
  readonly #losses: ReportedLossVerifier;
  #nextRecheckMs = 0;
  #elections = 0;
  #epoch = -1;
  #map: ClusterMap | undefined;
  #firstMap: ClusterMap | undefined;
  readonly #timeline: MoveTimeline;
  readonly #transfers = new Map<number, TimelineTransfer>();
  /** Whether the limit on clients' p99 latency has slowed transfers. */
  wasThrottled = false;

  constructor(
    table: TrackedNodes,
    ledger: TransferLedger,
    timeline: MoveTimeline,
    buckets: TimeBuckets,
    run: { readonly warmupMs: number; readonly durationMs: number },
    blocks?: LiveBlocks,
  ) {
    this.truth = new ActualReplicaState(blocks);
    this.#losses = new ReportedLossVerifier(this.truth, blocks);
    this.#table = table;
    this.#ledger = ledger;
    this.#timeline = timeline;
    this.#run = run;
    this.lateRace = new PostTrafficRaceDetector(run.durationMs);
    this.#durability = new RedundancyTracker(this.truth, buckets, run.durationMs);
    for (const node of table.all) this.truth.setRunning(node.info.id, node.process === 'up');
  }

  get map(): ClusterMap | undefined {
    return this.#map;
  }

  get firstMap(): ClusterMap | undefined {
    return this.#firstMap;
  }

  get partitions(): readonly PartitionEntry[] {
    return this.truth.partitions;
  }

  get isCopying(): boolean {
    return this.#transfers.size > 0;
  }

  /** Whether a join or drain is under way. A join ends only in the planning round after its last move. */
  get isMigrating(): boolean {
    return (this.#map?.nodes ?? []).some(({ id, membership, liveness }) => {
      if (membership !== 'joining' && membership !== 'draining') return false;
      const isFilling = membership === 'joining' && liveness === 'up';
      return isFilling || this.partitions.some(({ replicas }) => replicas.includes(id));
    });
  }

  onEvent(id: NodeId, event: NonRequestStoreEvent, nowMs: number): void {
    switch (event.kind) {
      case 'epoch':
        this.#onMap(event, nowMs);
        break;
      case 'node-state':
        this.#setMembership(event.node, event.membership, nowMs);
        if (event.disk !== undefined) this.#losses.onRegistered(event.node, event.disk);
        break;
      case 'replica':
        this.truth.setComplete(event.partition, event.node, event.complete);
        this.#timeline.setComplete(event.partition, event.node, event.complete, nowMs);
        break;
      case 'lost':
        this.#losses.onReport(event);
        break;
      case 'block-accepted':
        return this.onBlocksChanged(nowMs);
      case 'corruption':
        this.#corruptions.set(event.found, (this.#corruptions.get(event.found) ?? 0) + 1);
        break;
      case 'move-started':
        this.#transfers.set(event.transferId, this.#timeline.begin(event, nowMs));
        return this.#ledger.start(event, nowMs);
      case 'copied':
        return this.#onCopied(id, event, nowMs);
      case 'move-ended':
        return this.#onMoveEnded(event, nowMs);
      case 'decision':
        this.wasThrottled ||= event.by === 'throttle';
        return this.#addDecision(event, nowMs);
      case 'election':
        return this.#onElection(event.term, event.leader, nowMs);
      case 'raft-state':
        if (event.role !== 'leader') this.#endLeadership(id, nowMs);
        return;
      default:
        return;
    }
    this.#durability.update(nowMs);
  }

  nodeState(id: NodeId, state: TrackedProcessState, nowMs: number, mayRestart: boolean): void {
    const node = this.#table.get(id);
    const before = node.process;
    this.#losses.setDead(id, state === 'down' && !mayRestart);
    if (before === state) return this.#durability.update(nowMs);
    node.setProcess(state, nowMs);
    if (state === 'down') this.#endLeadership(id, nowMs);
    this.truth.setRunning(id, state === 'up');
    this.#timeline.setRunning(id, state === 'up', nowMs);
    this.#durability.update(nowMs);
    const came = before === 'absent' ? 'joined' : 'came back';
    const verbs = { absent: 'went away', up: came, paused: 'was paused', down: 'went down' };
    this.changes.add({ node: id, atMs: nowMs, text: `${id} ${verbs[state]}` });
  }

  setStarting(id: NodeId, isStarting: boolean, nowMs: number): void {
    this.truth.setStarting(id, isStarting);
    this.#durability.update(nowMs);
  }

  /** Call this when blocks may have been copied, overwritten or deleted. */
  onBlocksChanged(nowMs: number): void {
    if (this.truth.unavailable === 0 || nowMs < this.#nextRecheckMs) return;
    this.#nextRecheckMs = nowMs + RECHECK_MS;
    this.#losses.dropObsoleteReports();
    this.truth.recheckUnavailable();
    this.#durability.update(nowMs);
  }

  setCutOff(nodes: ReadonlySet<NodeId>, nowMs: number): void {
    this.truth.setCutOff(nodes);
    this.#durability.update(nowMs);
  }

  setDamage(damage: InjectedDamage, partition: number | undefined, nowMs: number): void {
    this.truth.setDamage(damage, partition);
    this.#losses.setDamage(damage, partition);
    this.#durability.update(nowMs);
  }

  diskDestroyed(id: NodeId, nowMs: number): void {
    this.truth.destroy(id);
    this.#losses.onDiskDestroyed(id);
    this.#durability.update(nowMs);
  }

  startBucket(index: number): void {
    this.#durability.startBucket(index);
  }

  finish(observedUntilMs: number) {
    const decisions = { ...this.#decisions };
    return {
      ...this.#durability.finish(observedUntilMs),
      elections: this.#elections,
      decisions,
      leaders: this.#leaders.entries,
      epochs: this.#epochs.entries,
    };
  }

  notices(): Notice[] {
    const { omitted } = this.#durability.spans;
    const exposure = this.#map === undefined ? undefined : exposureIn(this.#map);
    return [
      omitted > 0 && notice('not-kept', 'detail', { what: 'spans', count: omitted }),
      this.#epochs.omitted > 0 && notice('not-kept', 'detail', { what: 'epochs', count: this.#epochs.omitted }),
      ...this.#durability.notices(),
      ...this.#losses.notices(),
      ...Array.from(this.#corruptions, ([foundBy, blocks]) => notice('blocks-corrupt', 'detail', { blocks, foundBy })),
      exposure !== undefined && notice('exposed', 'detail', exposureFacts(exposure)),
    ].filter((each) => each !== false);
  }

  #onMap(event: EventOf<'epoch'>, nowMs: number): void {
    // Each epoch counts once, however many nodes install it.
    if (event.map.epoch > this.#epoch) {
      this.#epoch = event.map.epoch;
      for (const { id, weight } of event.map.nodes) this.#setWeight(id, weight);
      const down = newlyDown(this.#map, event.map);
      this.#map = event.map;
      if (nowMs === 0) {
        this.#firstMap = event.map;
        this.truth.setFirstMap(event.map);
      }
      this.#timeline.setMap(event.map, nowMs);
      this.lateRace.setMap(event.map, nowMs);
      this.#epochs.add({
        atMs: roundTime(nowMs),
        epoch: this.#epoch,
        why: event.why,
        ...(down.length > 0 && { down }),
      });
    }
    this.truth.setMap(event.map);
    for (const node of event.map.nodes) this.#setMembership(node.id, node.membership, nowMs);
    this.#ledger.setMap(event.map, nowMs);
  }

  openTransfer(transferId: number): TimelineTransfer | undefined {
    return this.#transfers.get(transferId);
  }

  #onCopied(id: NodeId, event: EventOf<'copied'>, nowMs: number): void {
    // Blocks that were on their way still arrive after a transfer is cancelled.
    const transfer = this.#transfers.get(event.transferId) ?? this.#timeline.begin({ ...event, to: id }, nowMs);
    this.#timeline.addBytes(transfer, event.sizeBytes, [event.from], nowMs);
    this.lateRace.onTransfer(transfer, !this.#transfers.has(event.transferId), nowMs);
    this.#ledger.copied(event, id, nowMs);
  }

  #onMoveEnded(event: EventOf<'move-ended'>, nowMs: number): void {
    const transfer = this.#transfers.get(event.transferId);
    if (transfer !== undefined) {
      this.#timeline.end(transfer, event.outcome === 'done', nowMs);
      this.lateRace.onTransfer(transfer, event.outcome !== 'done', nowMs);
    }
    this.#transfers.delete(event.transferId);
    this.#ledger.end(event, nowMs);
  }

  #endLeadership(id: NodeId, nowMs: number): void {
    const last = this.#leaders.entries.at(-1);
    if (last?.node === id) last.untilMs ??= Math.round(nowMs);
  }

  #onElection(term: number, leader: NodeId, nowMs: number): void {
    // The initial leader is reported at time 0, and does not count as an election.
    if (nowMs > this.#run.warmupMs && nowMs < this.#run.durationMs) this.#elections++;
    this.#leaders.add({ atMs: Math.round(nowMs), node: leader });
    this.#addDecision(
      { by: 'metadata', subject: `term ${term}`, chose: leader, why: 'elected leader', rejected: [] },
      nowMs,
    );
  }

  /** Adds a decision to the capped list. Answers to an operator's queries are kept even if the list is full. */
  #addDecision({ by, subject, chose, why, move, rejected }: Omit<EventOf<'decision'>, 'kind'>, nowMs: number): void {
    const copies = rejected.map((each) => ({ ...each }));
    this.#decisions.add(
      { atMs: roundTime(nowMs), by, subject, chose, why, ...(move && { move }), rejected: copies },
      by === DECISION_BY_OPERATOR,
    );
  }

  #setWeight(id: NodeId, weight: number): void {
    if (this.#table.has(id)) this.#table.get(id).dataWeight = weight;
  }

  #setMembership(id: NodeId, membership: Membership, nowMs: number): void {
    if (!this.#table.has(id)) return;
    const state = membership === 'draining' || membership === 'left' ? membership : 'active';
    if (this.#table.get(id).setMembership(state, nowMs) && state === 'left')
      this.changes.add({ node: id, atMs: nowMs, text: `${id} left` });
  }
}

function newlyDown(before: ClusterMap | undefined, now: ClusterMap): NodeId[] {
  const downIn = (map?: ClusterMap) =>
    (map?.nodes ?? []).flatMap(({ id, liveness }) => (liveness === 'down' ? id : []));
  const known = new Set(downIn(before));
  return downIn(now).filter((id) => !known.has(id));
}
