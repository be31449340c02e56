import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import type { Host, NodeId } from '../../host.ts';
import type { StoreEvent } from '../events.ts';
import type { Command, CommandResult, Move } from './state/commands.ts';
import type { Partition } from './state/partition.ts';
import type { MetadataState } from './state/state.ts';

/** Reports to the recorder what the log has decided. Only the leader reports. */
export class Announcer {
  readonly #host: Host;
  readonly #state: MetadataState;
  #map: ClusterMap;

  constructor(host: Host, state: MetadataState) {
    this.#host = host;
    this.#state = state;
    this.#map = state.map;
  }

  announceInherited(): void {
    const moves = [...this.#state.moves.values()].map((move) => this.#started(move));
    const lost = this.#state.partitions.flatMap((partition) =>
      [...partition.lost].map((id) => lossOf(this.#state, partition, id)),
    );
    this.#emit({ kind: 'epoch', map: this.#map, why: 'committed during an election', inherited: { moves, lost } });
  }

  onCommitted(command: Command, result: CommandResult): void {
    if (result.kind === 'refused') return;
    this.#announceNodes(command);
    if (command.kind === 'blocks.lost') {
      for (const { id, partition } of command.blocks) {
        const known = this.#state.partition(partition);
        if (known?.lost.has(id)) this.#emit(lossOf(this.#state, known, id));
      }
    }
    if (result.kind === 'moves') this.#announceMoves(result);
    if (this.#state.map !== this.#map) this.#announceMap();
  }

  #announceMap(): void {
    this.#map = this.#state.map;
    this.#emit({ kind: 'epoch', map: this.#map, why: this.#state.lastMapChange });
  }

  #announceNodes(command: Command): void {
    switch (command.kind) {
      case 'node.register': {
        const { id, incarnation, diskId } = command.node;
        this.#announceNode(id, `registered, incarnation ${incarnation}`, diskId === command.knownDisk ? 'same' : 'new');
        break;
      }
      case 'nodes.liveness':
        for (const { node, liveness, why } of command.changes) {
          if (this.#state.nodes.get(node)?.liveness === liveness) this.#announceNode(node, why);
        }
        break;
      case 'node.membership':
        this.#announceNode(command.node, command.why);
        break;
      case 'map.create':
        for (const record of this.#state.nodes.all()) this.#announceNode(record.description.id, 'first map');
        break;
    }
  }

  #announceNode(node: NodeId, why: string, disk?: 'same' | 'new'): void {
    const record = this.#state.nodes.get(node);
    if (record === undefined) return;
    const { liveness, membership } = record;
    this.#emit({ kind: 'node-state', node, liveness, membership, why, ...(disk && { disk }) });
  }

  #announceMoves({ begun, ended }: Extract<CommandResult, { kind: 'moves' }>): void {
    for (const { transferId, outcome, bytes, blocks, why } of ended) {
      this.#emit({ kind: 'move-ended', transferId, outcome, bytes, blocks, why });
    }
    for (const move of begun) this.#emit(this.#started(move));
  }

  #started({ transferId, cause, partition, from, to, why, asReader }: Move) {
    const blocks = this.#state.partition(partition)?.needs(to, this.#state.timeMs).length ?? 0;
    return {
      kind: 'move-started' as const,
      transferId,
      cause,
      partition,
      from,
      to,
      blocks,
      why,
      ...(asReader && { asReader }),
    };
  }

  #emit(event: StoreEvent): void {
    this.#host.trace.emit(event);
  }
}

function lossOf({ nodes }: MetadataState, partition: Partition, id: string) {
  const having = partition.holders().filter((node) => !partition.lacks(node, id));
  const holders = having.map((node) => ({ node, position: partition.positionOf(node) }));
  const heldBy = having.filter((node) => nodes.get(node)?.replaced);
  return { kind: 'lost' as const, id, partition: partition.number, holders, heldBy };
}
