import type { NodeId } from '../../../host.ts';
import type { NodeCommand } from '../../messages/node.ts';

/** Commands on one heartbeat's answer; more wait for the next. */
const maxPerHeartbeat = 32;

/** Orders for data nodes. They travel with the answers to heartbeats and are repeated until they are done. */
export class Outbox {
  readonly #byNode = new Map<NodeId, Map<number, NodeCommand>>();

  add(node: NodeId, command: NodeCommand): void {
    const commands = this.#byNode.get(node) ?? new Map<number, NodeCommand>();
    this.#byNode.set(node, commands.set(command.commandId, command));
  }

  /** A command that still waits for the node. */
  find(node: NodeId, commandId: number): NodeCommand | undefined {
    return this.#byNode.get(node)?.get(commandId);
  }

  /** Takes back a command; undefined if it is done or was never there. */
  remove(node: NodeId, commandId: number): NodeCommand | undefined {
    const command = this.find(node, commandId);
    this.#byNode.get(node)?.delete(commandId);
    return command;
  }

  /** The commands for the next heartbeat's answer, oldest first. Orders to delete garbage go one at a time. */
  next(node: NodeId): NodeCommand[] {
    const next: NodeCommand[] = [];
    for (const command of this.waiting(node)) {
      if (next.length === maxPerHeartbeat) break;
      if (!deletesGarbage(command) || !next.some(deletesGarbage)) next.push(command);
    }
    return next;
  }

  hasOrders(node: NodeId): boolean {
    return (this.#byNode.get(node)?.size ?? 0) > 0;
  }

  /** The node's pending commands, oldest first. */
  waiting(node: NodeId): Iterable<NodeCommand> {
    return this.#byNode.get(node)?.values() ?? [];
  }

  /** Forgets all commands for a node whose process has ended: it did not keep what it had accepted. */
  clear(node: NodeId): void {
    this.#byNode.delete(node);
  }
}

export function deletesGarbage(command: NodeCommand): boolean {
  return command.kind === 'delete-blocks' && command.why !== 'orphan';
}

/** Approximate size on the wire. */
export function commandBytes(commands: readonly NodeCommand[]): number {
  let bytes = 0;
  for (const command of commands) {
    bytes += 32;
    if (command.kind === 'transfer') bytes += 48 * command.blocks.length + 16 * command.sources.length;
    else if (command.kind === 'delete-blocks') bytes += 32 * command.blocks.length;
  }
  return bytes;
}
