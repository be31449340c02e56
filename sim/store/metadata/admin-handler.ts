import { byName } from '../../base/names.ts';
import type { AdminLosses, AdminState, CopiesStatus } from '../messages/admin.ts';
import { type MetadataReply, type MetadataRequest, mapBytes } from '../messages/metadata.ts';
import { traceKey } from './key-trace.ts';
import type { Leader } from './leader/leader.ts';
import { nodeStatuses } from './node-status.ts';
import type { Planner } from './planner.ts';
import { refused } from './replies.ts';
import { WITH_CHANGING_COPIES, WITH_UNREADABLE_BLOCKS } from './state/log-version.ts';
import { staleEpoch } from './state/state.ts';

/** Operator requests that do not change the state, and so need no log entry. */
const QUERIES = ['admin.status', 'admin.space', 'admin.plan', 'admin.trace', 'admin.lost', 'admin.scrub'] as const;
export type AdminQuery = Extract<MetadataRequest, { kind: (typeof QUERIES)[number] }>;

export function isAdminQuery(request: MetadataRequest): request is AdminQuery {
  return QUERIES.some((kind) => kind === request.kind);
}

/** Answers operators' queries: status, reasons and plans. */
export class AdminHandler {
  readonly #leader: Leader;
  readonly #planner: Planner;

  constructor(leader: Leader, planner: Planner) {
    this.#leader = leader;
    this.#planner = planner;
  }

  /** The caller has confirmed that the state is current. */
  answer(request: AdminQuery): MetadataReply {
    const { state, clock } = this.#leader;
    switch (request.kind) {
      case 'admin.status':
        return this.#status();
      case 'admin.space': {
        const nodes = this.#leader.usage.freeBytes();
        return { kind: 'admin.free-space', nodes, controlBytes: 16 + 24 * nodes.length };
      }
      case 'admin.plan': {
        const plan = this.#planner.planNow();
        const lines = plan.moves.length + (plan.whyNone?.rejected.length ?? 0);
        return { kind: 'admin.planned', epoch: state.map.epoch, ...plan, controlBytes: 32 + 64 * lines };
      }
      case 'admin.trace': {
        const targets = this.#planner.targets.current();
        const trace = traceKey(state, request.key, targets, clock.nowMs());
        return { kind: 'admin.traced', ...trace, controlBytes: 64 + 256 * trace.blocks.length };
      }
      case 'admin.lost':
        return this.#losses();
      case 'admin.scrub':
        return this.#scrub(request);
    }
  }

  #status(): AdminState {
    const { state, host, safeMode, versions } = this.#leader;
    let garbageBlocks = 0;
    let lostBlocks = 0;
    for (const { garbage, lost } of state.partitions) {
      garbageBlocks += garbage.size;
      lostBlocks += lost.size;
    }
    const nodes = nodeStatuses(this.#leader);
    return {
      kind: 'admin.state',
      leader: host.id,
      safeMode: safeMode.active ? safeMode.describe() : '',
      nodesAhead: [...state.lineage.ahead.keys()].sort(byName),
      olderMembers: versions.olderThan(WITH_UNREADABLE_BLOCKS),
      copies: this.#copies(),
      map: state.map,
      partitionsLacking: this.#partitionsLacking(),
      transfers: this.#planner.control.transfers
        .all()
        .map(({ partition, from, to, cause }) => ({ partition, from, to, cause })),
      objects: state.objects.size,
      openMoves: state.moves.size,
      tombstones: state.objects.tombstones.size,
      garbageBlocks,
      condemnedBlocks: state.condemned.size,
      lostBlocks,
      paused: state.paused,
      nodes,
      controlBytes: mapBytes(state.map) + 128 * nodes.length,
    };
  }

  #copies(): CopiesStatus {
    const { state, versions } = this.#leader;
    const { replication, writeQuorum } = state;
    const offWidth = state.offWidth();
    const partitionsBelow = offWidth.filter(({ replicas }) => replicas.length < replication).length;
    return {
      replication,
      writeQuorum,
      partitionsBelow,
      partitionsAbove: offWidth.length - partitionsBelow,
      waitsFor: this.#planner.whyCopiesWait() ?? '',
      olderMembers: versions.olderThan(WITH_CHANGING_COPIES),
    };
  }

  #partitionsLacking(): number[] {
    const { state, clock } = this.#leader;
    const wanted = state.map.replication;
    const nowMs = clock.nowMs();
    const counts = new Array<number>(wanted + 1).fill(0);
    for (const partition of state.partitions) {
      const good = partition.replicas.filter(
        (node) => state.nodes.get(node)?.liveness === 'up' && partition.incompleteSince(node, nowMs) === undefined,
      );
      const owed = state.created ? Math.min(wanted, partition.replicas.length) : wanted;
      const lacking = Math.max(0, owed - good.length);
      counts[lacking] = (counts[lacking] ?? 0) + 1;
    }
    return counts;
  }

  #scrub({ node: wanted, epoch }: Extract<AdminQuery, { kind: 'admin.scrub' }>): MetadataReply {
    const { state, outbox, ids } = this.#leader;
    if (epoch !== 'any' && epoch !== state.map.epoch) return refused(staleEpoch(state, epoch));
    const alive = state.nodes.all().flatMap(({ description, liveness }) => (liveness === 'down' ? [] : description.id));
    const nodes = wanted === undefined ? alive : alive.filter((id) => id === wanted);
    if (nodes.length === 0)
      return refused(`node: found ${wanted ?? 'none that is not down'}, accepted: ${alive.join(', ')}`);
    for (const node of nodes) {
      const isOrdered = [...outbox.waiting(node)].some(({ kind }) => kind === 'scrub');
      if (!isOrdered) outbox.add(node, { kind: 'scrub', commandId: ids.next() });
    }
    return { kind: 'admin.done', epoch: state.map.epoch };
  }

  /** This query is rare, so it scans all objects for the owners of lost blocks. */
  #losses(): AdminLosses {
    const { state } = this.#leader;
    const keys = new Map<string, string[]>();
    for (const { lost } of state.partitions) for (const id of lost) keys.set(id, []);
    if (keys.size > 0) {
      for (const { key, blocks } of state.objects.versions()) for (const { id } of blocks) keys.get(id)?.push(key);
    }
    const blocks = state.partitions.flatMap(({ number, lost, blocks: known }) => {
      return [...lost].map((id) => {
        return { id, partition: number, sizeBytes: known.get(id)?.sizeBytes ?? 0, keys: keys.get(id)?.sort() ?? [] };
      });
    });
    return { kind: 'admin.losses', blocks, controlBytes: 16 + 64 * blocks.length };
  }
}
