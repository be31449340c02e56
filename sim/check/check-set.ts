import { NO_DAMAGE } from '../record/cluster/injected-damage.ts';
import { ActualReplicaState } from '../record/cluster/replica-truth.ts';
import { ReportedLostBlocks } from '../record/cluster/reported-losses.ts';
import type { Check } from './check.ts';
import type { CheckerConfig } from './checker-input.ts';
import { LeaderDisruptionCheck } from './consensus/disruption.ts';
import { ElectionsCheck } from './consensus/elections.ts';
import { FencingCheck } from './consensus/fencing.ts';
import { LeaseCheck } from './consensus/lease.ts';
import { LogAgreementCheck } from './consensus/log-agreement.ts';
import { UniqueGenerationCheck } from './consensus/one-content.ts';
import { MapAgreementCheck, MapDigestsByEpoch } from './consensus/one-map.ts';
import { MapWatchCheck } from './consensus/watch.ts';
import { ConservationCheck } from './conservation.ts';
import { PostRunAvailabilityCheck } from './consistency/availability.ts';
import { DurabilityCheck } from './consistency/durability.ts';
import { SampledKeyHistories } from './consistency/key-model.ts';
import { SurvivingCopyReadCheck } from './consistency/last-copy.ts';
import { ResurrectionCheck } from './consistency/resurrection.ts';
import { FaultsFiredCheck } from './faults-fired.ts';
import { GatewayCheck } from './gateway.ts';
import { GuaranteedCopies } from './guaranteed-copies.ts';
import { CopyLossTracker } from './missing-copies.ts';
import { OperationCheckDispatcher } from './operation-checks.ts';
import { CapacityCheck } from './redundancy/capacity.ts';
import { ConvergenceCheck } from './redundancy/convergence.ts';
import { CopyChangeCheck } from './redundancy/copy-change.ts';
import { CorruptionDetectionCheck } from './redundancy/corruption.ts';
import { ConvergenceDeadline } from './redundancy/deadline.ts';
import { HealingActivity } from './redundancy/healing-activity.ts';
import { LeftoversCheck } from './redundancy/leftovers.ts';
import { MinimalMovementCheck } from './redundancy/needless-copies.ts';
import { PartitionSizeTracker } from './redundancy/partition-bytes.ts';
import { HarmfulMovesCheck } from './redundancy/rebalance-progress.ts';
import { MassFailureCheck } from './redundancy/restraint.ts';
import { BlockResurrectionCheck } from './redundancy/revival.ts';
import { ShardPositionCheck } from './redundancy/shards.ts';
import { ZoneSpreadCheck } from './redundancy/zones.ts';

/** Maximum number of keys whose history is kept, and that are read back. */
export const MAX_CHECKED_KEYS = 50_000;
const MAP_WITHIN_MS = 15_000;
const HYSTERESIS_MS = 10_000;

/**
 * All checks of a run, and the state that several of them share. To add a check, give it a field here and list it in
 * {@link inOrder}.
 */
export class CheckSet {
  readonly stored: PartitionSizeTracker;
  readonly model: SampledKeyHistories;
  readonly guaranteed: GuaranteedCopies;
  readonly missing: CopyLossTracker;
  readonly deadline: ConvergenceDeadline;
  /**
   * The true state of all replicas, ignoring silent corruption: the store must repair only damage that it has found.
   * The check I11-found limits how long finding it may take.
   */
  readonly truth = new ActualReplicaState();
  readonly losses = new ReportedLostBlocks();
  readonly maps = new MapDigestsByEpoch();

  readonly availability = new PostRunAvailabilityCheck();
  readonly resurrection = new ResurrectionCheck();
  readonly splitBrain = new UniqueGenerationCheck();
  readonly fencing = new FencingCheck();
  readonly mapAgreement = new MapAgreementCheck(this.maps);
  readonly log = new LogAgreementCheck();
  readonly elections = new ElectionsCheck();
  readonly disruption = new LeaderDisruptionCheck();
  readonly capacity = new CapacityCheck();
  readonly zones = new ZoneSpreadCheck();
  readonly healing = new HealingActivity();
  readonly faultsFired = new FaultsFiredCheck();
  readonly conservation = new ConservationCheck();
  readonly durability: DurabilityCheck;
  readonly needlessCopies: MinimalMovementCheck;
  readonly restraint: MassFailureCheck;
  readonly rebalance: HarmfulMovesCheck;
  readonly revival: BlockResurrectionCheck;
  readonly lastCopy: SurvivingCopyReadCheck;
  /** The check of shards; undefined unless the cluster uses an erasure code. */
  readonly shards: ShardPositionCheck | undefined;
  readonly copyChange: CopyChangeCheck;
  readonly lease: LeaseCheck;
  readonly watch: MapWatchCheck;
  readonly corruption: CorruptionDetectionCheck;
  readonly gateway: GatewayCheck;
  readonly convergence: ConvergenceCheck;
  readonly leftovers: LeftoversCheck;
  /** The checks that use the answers that clients got. */
  readonly operations: OperationCheckDispatcher;

  constructor(input: CheckerConfig) {
    const { writeQuorum, dataShards = 1, blocksOn = () => [] } = input;
    this.guaranteed = new GuaranteedCopies(writeQuorum, input.writeLagMs ?? (() => 0));
    this.copyChange = new CopyChangeCheck(writeQuorum);
    this.missing = new CopyLossTracker(this.guaranteed, dataShards, input.damage ?? NO_DAMAGE, input.noLoss);
    this.shards = dataShards > 1 ? new ShardPositionCheck(writeQuorum) : undefined;
    this.model = new SampledKeyHistories(input.mostKeys ?? MAX_CHECKED_KEYS);
    this.stored = new PartitionSizeTracker(input.blocksOf, dataShards);
    this.lease = new LeaseCheck(input.trueMs);
    this.needlessCopies = new MinimalMovementCheck(this.stored, input.placementDisruption, input.followsPlacement);
    this.restraint = new MassFailureCheck(input.restraint);
    this.gateway = new GatewayCheck(input.limits ?? {});
    this.revival = new BlockResurrectionCheck(blocksOn);
    this.lastCopy = new SurvivingCopyReadCheck(blocksOn);
    const { model, truth, losses, availability, resurrection } = this;
    this.durability = new DurabilityCheck(model, truth, losses, availability, resurrection, this.missing, this.stored);
    this.rebalance = new HarmfulMovesCheck(
      input.sizesBy ?? (() => []),
      { hysteresisMs: input.hysteresisMs ?? HYSTERESIS_MS, holdMs: input.holdMs ?? 0 },
      input.targetBy,
    );
    this.watch = new MapWatchCheck(input.mapWithinMs ?? MAP_WITHIN_MS);
    this.corruption = new CorruptionDetectionCheck(input.foundWithinMs ?? (() => Number.POSITIVE_INFINITY));
    this.deadline = new ConvergenceDeadline(input);
    this.convergence = new ConvergenceCheck(truth, this.deadline);
    this.leftovers = new LeftoversCheck(input.orphanWithinMs ?? Number.POSITIVE_INFINITY, input.mostSuspectMs);
    this.operations = new OperationCheckDispatcher({
      model,
      stored: this.stored,
      splitBrain: this.splitBrain,
      gateway: this.gateway,
      capacity: this.capacity,
      resurrection,
      linearizability: input.linearizability ?? 'sampled',
      staleWithinMs: input.staleWithinMs ?? 0,
    });
  }

  /** Returns all checks, in the order in which a run's record lists them. */
  inOrder(): readonly Check[] {
    const { session, linearizability, listing, integrity } = this.operations;
    return [
      this.durability,
      session,
      ...(linearizability === undefined ? [] : [linearizability]),
      listing,
      this.log,
      this.elections,
      this.disruption,
      this.splitBrain,
      ...(this.shards === undefined ? [] : [this.shards]),
      this.fencing,
      this.mapAgreement,
      ...(this.copyChange.applies ? [this.copyChange] : []),
      this.convergence,
      this.zones,
      this.leftovers,
      this.availability,
      this.lastCopy,
      this.needlessCopies,
      this.restraint,
      this.capacity,
      integrity,
      this.corruption,
      this.rebalance,
      this.lease,
      this.watch,
      this.gateway,
      this.resurrection,
      this.revival,
      this.conservation,
      this.faultsFired,
    ];
  }
}

/** Caches the check ids: building the checks is costly, and every variant of every scenario asks for the ids. */
let allIds: readonly string[] | undefined;

/** Returns the ids of all checks that a record may hold, including those that only some runs have. */
export function allCheckIds(): readonly string[] {
  const nowhere = { writeQuorum: 3, dataShards: 2, convergeWithinMs: 0, blocksOf: () => [] };
  allIds ??= [...new CheckSet(nowhere).inOrder().map(({ id }) => id), 'I7-copies', 'I17'];
  return allIds;
}
