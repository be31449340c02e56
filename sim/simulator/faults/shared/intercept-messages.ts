import type { Delivery, LinkOverlay } from '../../fabric.ts';
import type { SimulatedNode } from '../../node.ts';
import type { ActiveFault, FaultContext } from '../fault.ts';
import { type TargetSelector, targetSchema, targetText } from '../targets.ts';
import { applyOverlays } from './apply-overlays.ts';

/** The field of faults that affect either all messages of their targets, or only those to and from some peers. */
export const peersSchema = targetSchema
  .optional()
  .describe('only messages between the targets and these nodes; by default all');

/** Describes a network fault's targets, with their peers if any are named. */
export function describeAffectedLinks(target: string, other: TargetSelector | undefined): string {
  return other === undefined ? target : `${target} with ${targetText(other)}`;
}

/**
 * Applies `touch` to messages between machines that the targets send or receive, or only to those exchanged with the
 * named peers. `touch` returns whether it affected a message. `dropsAll` says that no message passes, and
 * `isHeld` that a node's messages are held back for now.
 */
export function interceptMessages(
  { world, targets, group, params }: FaultContext<object>,
  touch: (delivery: Delivery) => boolean,
  dropsAll = false,
  isHeld: (node: SimulatedNode) => boolean = () => false,
): ActiveFault {
  const hasPeers = 'other' in params && params.other !== undefined;
  return applyOverlays(
    [world.fabric],
    ({ overlays }) => overlays,
    () => new Touch(new Set(targets), hasPeers ? new Set(group('other')) : undefined, touch, dropsAll, isHeld),
  );
}

class Touch implements LinkOverlay {
  touched = 0;
  readonly #nodes: ReadonlySet<SimulatedNode>;
  /** The peers whose messages are affected; undefined means all nodes. */
  readonly #peers: ReadonlySet<SimulatedNode> | undefined;
  readonly #touch: (delivery: Delivery) => boolean;
  readonly #dropsAll: boolean;
  readonly #isHeld: (node: SimulatedNode) => boolean;

  constructor(
    nodes: ReadonlySet<SimulatedNode>,
    peers: ReadonlySet<SimulatedNode> | undefined,
    touch: (delivery: Delivery) => boolean,
    dropsAll: boolean,
    isHeld: (node: SimulatedNode) => boolean,
  ) {
    this.#nodes = nodes;
    this.#peers = peers;
    this.#touch = touch;
    this.#dropsAll = dropsAll;
    this.#isHeld = isHeld;
  }

  apply(delivery: Delivery): void {
    if (this.#covers(delivery.from, delivery.to) && this.#touch(delivery)) this.touched++;
  }

  separates(from: SimulatedNode, to: SimulatedNode): boolean {
    return this.#dropsAll && this.#covers(from, to);
  }

  holds(from: SimulatedNode, to: SimulatedNode): boolean {
    return (this.#isHeld(from) || this.#isHeld(to)) && this.#covers(from, to);
  }

  #covers(from: SimulatedNode, to: SimulatedNode): boolean {
    return from.place.machine !== to.place.machine && (this.#joins(from, to) || this.#joins(to, from));
  }

  #joins(node: SimulatedNode, peer: SimulatedNode): boolean {
    return this.#nodes.has(node) && (this.#peers === undefined || this.#peers.has(peer));
  }
}
