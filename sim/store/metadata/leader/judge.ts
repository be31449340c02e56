import type { NodeId } from '../../../host.ts';
import type { ProposalHandler } from '../../raft/replicated-log.ts';
import type { CommandResult, ConditionChange, LivenessChange } from '../state/commands.ts';
import type { RegisteredNode } from '../state/node-table.ts';
import type { Leader } from './leader.ts';
import { whyGuarded } from './zone-guard.ts';

const tagLiveness = 0;
const tagCondition = 1;

/** Assesses the liveness, gray state and fullness of nodes in each round. Findings take effect through the log. */
export class Judge implements ProposalHandler<CommandResult> {
  readonly #leader: Leader;
  #lastMs: number;
  /** Findings that are being committed. The next ones wait for their outcome. */
  #found: readonly LivenessChange[] = [];
  #conditions: readonly ConditionChange[] = [];

  constructor(leader: Leader) {
    const nowMs = leader.host.clock.nowMs();
    this.#leader = leader;
    this.#lastMs = nowMs;
    for (const { description, gray } of leader.state.nodes.all()) {
      if (gray) leader.outliers.begin(description.id, nowMs);
    }
    if (leader.safeMode.active) this.#reportSafeMode('on', leader.safeMode.describe());
  }

  /** The rounds since the last one were left out on purpose: the leader has not stalled. */
  skipRounds(): void {
    this.#lastMs = this.#leader.host.clock.nowMs();
  }

  round(): void {
    const { host, detector, state, settings, clock, safeMode } = this.#leader;
    const nowMs = host.clock.nowMs();
    const stalledMs = nowMs - this.#lastMs - settings.planEveryMs;
    this.#lastMs = nowMs;
    if (stalledMs > settings.planEveryMs) detector.discountStall(stalledMs);
    const ended = safeMode.end(nowMs);
    if (ended !== undefined) {
      detector.extendGrace(nowMs);
      this.#reportSafeMode('off', ended);
    }
    const nodes = state.nodes.all();
    if (this.#found.length === 0) {
      const atMs = clock.nowMs();
      const watched = nodes.filter((record) => state.membershipOf(record) !== 'left');
      const changes = detector.judge(watched, { nowMs, clusterMs: atMs, mayMarkDown: !safeMode.active });
      this.#found = changes;
      if (changes.length > 0) this.#leader.propose({ kind: 'nodes.liveness', atMs, changes }, this, tagLiveness);
    }
    if (this.#conditions.length === 0) {
      const changes = this.#conditionChanges(nodes, nowMs);
      this.#conditions = changes;
      if (changes.length > 0)
        this.#leader.propose({ kind: 'nodes.condition', atMs: clock.nowMs(), changes }, this, tagCondition);
    }
  }

  onApplied(tag: number): void {
    if (tag === tagLiveness) this.#revoke();
    else for (const { node, about, why } of this.#conditions) if (about === 'gray') this.#reportGray(node, why);
    this.#forget(tag);
  }

  onProposalFailed(tag: number): void {
    this.#forget(tag);
  }

  #forget(tag: number): void {
    if (tag === tagLiveness) this.#found = [];
    else this.#conditions = [];
  }

  #revoke(): void {
    const { state, log } = this.#leader;
    for (const { node, incarnation, liveness } of this.#found) {
      const record = state.nodes.get(node);
      const applied = record?.liveness === 'down' && record.description.incarnation === incarnation;
      if (liveness === 'down' && applied)
        this.#leader.emit({ kind: 'lease-revoked', node, incarnation, term: log.term });
    }
  }

  #conditionChanges(nodes: readonly RegisteredNode[], nowMs: number): readonly ConditionChange[] {
    const { usage } = this.#leader;
    const changes: ConditionChange[] = [];
    for (const record of nodes) {
      if (record.liveness === 'down' || record.membership === 'left') continue;
      const { id: node, incarnation } = record.description;
      const fullness = usage.level(node, record.fullness);
      if (fullness !== undefined && fullness !== record.fullness) {
        const why = usage.describe(node);
        changes.push({ node, incarnation, about: 'fullness', fullness, why });
        this.#leader.decide({ by: 'capacity', subject: node, chose: fullness, why });
      }
      const turned = this.#grayChange(record, nodes, changes, nowMs);
      if (turned !== undefined) changes.push(turned);
    }
    return changes;
  }

  #grayChange(
    record: RegisteredNode,
    nodes: readonly RegisteredNode[],
    others: readonly ConditionChange[],
    nowMs: number,
  ): ConditionChange | undefined {
    const { outliers, settings } = this.#leader;
    const { id: node, incarnation } = record.description;
    const found = outliers.found(node, nowMs);
    if (record.gray) {
      if (found !== undefined || outliers.leftMs(node, nowMs) > 0) return undefined;
      return { node, incarnation, about: 'gray', gray: false, why: 'nothing was found against it for a while' };
    }
    if (found === undefined) return undefined;
    const isOut = ({ description, liveness, gray }: RegisteredNode) =>
      liveness === 'down' ||
      gray ||
      description.id === node ||
      others.some((change) => change.about === 'gray' && change.gray && change.node === description.id);
    const present = nodes.filter(({ membership }) => membership !== 'left');
    const words = { state: 'down or gray', forbidden: 'out of service' };
    const fault = whyGuarded(record, present, isOut, words, settings.zoneGuard);
    if (fault === undefined) {
      outliers.begin(node, nowMs);
      return { node, incarnation, about: 'gray', gray: true, why: found };
    }
    const rejected = [{ option: 'gray', why: fault }];
    this.#leader.decideOnce({ by: 'health', subject: node, chose: 'keep its data traffic', why: found, rejected });
    return undefined;
  }

  #reportGray(node: NodeId, why: string): void {
    const gray = this.#leader.state.nodes.get(node)?.gray === true;
    const chose = gray ? 'gray: no data traffic where others can serve' : 'resume data traffic';
    this.#leader.decideOnce({ by: 'health', subject: node, chose, why });
  }

  #reportSafeMode(chose: 'on' | 'off', why: string): void {
    this.#leader.decide({ by: 'safe-mode', subject: 'cluster', chose, why });
  }
}
