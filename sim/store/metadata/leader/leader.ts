import type { Clock, Host, NodeId } from '../../../host.ts';
import type { StoreEvent } from '../../events.ts';
import type { ProposalHandler, ReplicatedLog } from '../../raft/replicated-log.ts';
import { uniqueName } from '../../unique-name.ts';
import type { MetadataSettings } from '../config.ts';
import type { Command, CommandResult } from '../state/commands.ts';
import type { MetadataState } from '../state/state.ts';
import { FailureDetector } from './failure-detector.ts';
import { MemberVersions } from './member-versions.ts';
import { MisplacedShards } from './misplaced-shards.ts';
import { NodeUsage } from './node-usage.ts';
import { Outbox } from './outbox.ts';
import { Outliers } from './outliers.ts';
import { PeerReports } from './peer-reports.ts';
import { ReplicaTraffic } from './replica-traffic.ts';
import { SafeMode } from './safe-mode.ts';
import { UnreadableCopies } from './unreadable-copies.ts';

type DecisionEvent = Extract<StoreEvent, { kind: 'decision' }>;
type Decision = Omit<DecisionEvent, 'kind' | 'rejected'> & Partial<Pick<DecisionEvent, 'rejected'>>;

/**
 * A leader's volatile state, reset at each election: judgements of nodes and open orders. Its planner keeps the open
 * transfers. Everything else is in the log.
 */
export class Leader {
  readonly host: Host;
  readonly settings: MetadataSettings;
  readonly state: MetadataState;
  readonly log: ReplicatedLog<Command, CommandResult>;
  readonly clock: ClusterClock;
  readonly ids: IdSource;
  readonly detector: FailureDetector;
  readonly peers: PeerReports;
  readonly outliers: Outliers;
  readonly safeMode: SafeMode;
  /** Why nodes that have been down for long are not replaced, as of the last round: for their status. */
  readonly blockers = new Map<NodeId, string>();
  /** Why the placement refused new nodes when they last asked to join. */
  readonly refusedNodes = new Map<NodeId, string>();
  readonly usage: NodeUsage;
  readonly traffic: ReplicaTraffic;
  readonly unreadable: UnreadableCopies;
  readonly misplaced: MisplacedShards;
  readonly versions: MemberVersions;
  readonly outbox = new Outbox();
  readonly #reign: string;
  readonly #lastOutcomes = new Map<string, string>();

  constructor(
    host: Host,
    settings: MetadataSettings,
    state: MetadataState,
    log: ReplicatedLog<Command, CommandResult>,
    term: number,
  ) {
    this.host = host;
    this.settings = settings;
    this.state = state;
    this.log = log;
    this.clock = new ClusterClock(host.clock, state.timeMs);
    this.ids = new IdSource(term);
    this.#reign = `${uniqueName(host, 'reign')}-${Math.round(host.clock.wallMs()).toString(36)}`;
    const nodes = state.nodes.all();
    const nowMs = host.clock.nowMs();
    this.peers = new PeerReports(settings);
    this.detector = new FailureDetector(settings, this.peers, nodes, nowMs);
    this.outliers = new Outliers(settings);
    this.safeMode = new SafeMode(settings, nodes, nowMs);
    this.usage = new NodeUsage(settings.capacity);
    this.traffic = new ReplicaTraffic(settings.trafficSettleMs);
    this.unreadable = new UnreadableCopies(state);
    this.misplaced = new MisplacedShards(state);
    this.versions = new MemberVersions(log, state);
  }

  /** Proposes a command without waiting for its result. If it is lost, a later round proposes it again. */
  propose(command: Command, handler: ProposalHandler<CommandResult> = ignoreResult, tag = 0): void {
    const isNamed = this.state.lineage.latest.reign === this.#reign;
    const stamped = this.versions.stamp(command);
    this.log.propose(isNamed ? stamped : { ...stamped, reign: this.#reign }, handler, tag);
  }

  /** Any command records the members' versions. In an idle cluster, one that changes nothing else has to. */
  recordVersions(): void {
    if (!this.versions.areRecorded) this.propose({ kind: 'blocks.confirm', atMs: this.clock.nowMs(), confirmed: [] });
  }

  emit(event: StoreEvent): void {
    this.host.trace.emit(event);
  }

  /** Records a decision in the trace. */
  decide(decision: Decision): void {
    this.emit({ kind: 'decision', ...decision, rejected: decision.rejected ?? [] });
  }

  /** Like {@link decide}, for findings that recur in each round: only changes are reported. */
  decideOnce(decision: Decision): void {
    const subject = `${decision.by}|${decision.subject}`;
    const outcome = `${decision.chose}|${decision.why}`;
    if (this.#lastOutcomes.get(subject) === outcome) return;
    this.#lastOutcomes.set(subject, outcome);
    this.decide(decision);
  }
}

const ignoreResult: ProposalHandler<CommandResult> = { onApplied: () => {}, onProposalFailed: () => {} };

const idsPerTerm = 0x1_0000_0000;

/** Numbers for commands and transfers that no leader has used before or will use again. */
class IdSource {
  #last: number;

  constructor(term: number) {
    this.#last = term * idsPerTerm;
  }

  next(): number {
    this.#last += 1;
    return this.#last;
  }
}

/**
 * Cluster time: the milliseconds for which there has been a leader, by the leaders' monotonic clocks. Commands carry
 * it, so waiting times survive restarts and changes of leader, and no jump of a wall clock can shorten them. Without a
 * leader it stands still, which only prolongs them.
 */
class ClusterClock {
  readonly #clock: Clock;
  readonly #offsetMs: number;

  /** @param reachedMs - The time of the last command. */
  constructor(clock: Clock, reachedMs: number) {
    this.#clock = clock;
    this.#offsetMs = reachedMs - clock.nowMs();
  }

  nowMs(): number {
    return this.#clock.nowMs() + this.#offsetMs;
  }
}
