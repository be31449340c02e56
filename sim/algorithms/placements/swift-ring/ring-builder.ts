import type { NodeId } from '../../../host.ts';
import { PythonRandom } from '../../hashes/mersenne-twister.ts';
import type { PlacementNode } from '../placement.ts';
import { gatherForBalance, gatherForDispersion } from './gather.ts';
import { reassign } from './reassign.ts';
import { type ReplicaPlan, replicaPlan } from './replica-plan.ts';
import { addUnplaced, markMoved, type RingState, unassigned } from './ring-state.ts';
import { type Tier, type TierTree, tierTree } from './tier-tree.ts';

export interface RingOptions {
  /** The ring has 2^partPower partitions. */
  readonly partPower: number;
  readonly replicas: number;
  /** A partition of which a replica moved less than this ago is left alone, unless its device is gone. */
  readonly minPartHours: number;
  /** By how much a device may be over its weight's share where that keeps replicas apart: 0.1 is 10 %. */
  readonly overload: number;
  /**
   * Seed of the draws that decide between equals: a whole number, given to Python's `random.seed` at each rebalance.
   */
  readonly seed: number;
}

/** The immutable result of a rebalance. */
export interface Ring {
  readonly options: RingOptions;
  readonly state: RingState;
  /** Replicas that the rebalance gave to another device, or to a first one. */
  readonly changedParts: number;
  readonly gatherStart: number;
  /** How many rebalances made it. */
  readonly version: number;
}

/** The state that a rebalance needs from the previous ring. */
export interface RingBefore extends Pick<Ring, 'gatherStart' | 'version'> {
  readonly state: {
    readonly rows: readonly ArrayLike<number>[];
    readonly devices: readonly { readonly node: Pick<PlacementNode, 'id'> }[];
    readonly hours: ArrayLike<number>;
  };
}

/** Maximum rounds of gathering from overweight devices. */
const gathers = 3;

/**
 * One rebalance. It takes replicas from devices that are gone, then those that must be further apart, then those of
 * devices with too many, and gives them to the devices that want most. No partition has two replicas moved within
 * `minPartHours`, so a large change takes several rebalances. The previous ring is not changed.
 *
 * Source: OpenStack Swift, `RingBuilder.rebalance`, bit-exact with 2.30.1 and d57c078e under CPython 3.11. Left out:
 * replica counts with a fraction.
 *
 * @param nodes - In a fixed order, at least `options.replicas` of them with a weight. One of weight 0 gives everything
 * away, as `minPartHours` allows; one that is no longer listed, at once.
 * @param before - The ring until now; undefined for a new one.
 * @param hours - Time since that was made.
 */
export function rebalance(nodes: readonly PlacementNode[], options: RingOptions, before?: RingBefore, hours = 0): Ring {
  const version = (before?.version ?? 0) + 1;
  const state = stateFor(nodes, options, before, hours);
  const { parts } = state;
  const random = new PythonRandom(options.seed);

  partsWanted(state.tree, state.plan, parts, options.replicas).forEach((wanted, place) => {
    const device = state.devices[place];
    if (device !== undefined)
      device.wanted = device.node.weight > 0 ? wanted - device.parts : -parts * options.replicas;
  });
  gatherUnassigned(state, before);
  gatherForDispersion(state);
  let gatherStart = before?.gatherStart ?? 0;
  for (let gather = 0; gather < gathers; gather++) {
    gatherStart = (gatherStart + Math.floor(parts / 4) + random.below(Math.floor(parts / 2) + 1)) % parts;
    gatherForBalance(state, gatherStart, gather === 0);
    if (state.unplaced.size === 0) break;
    reassign(state, random);
    if (state.devices.every(({ wanted }) => wanted >= 0)) break;
  }
  return { options, state, changedParts: changes(state, before), gatherStart, version };
}

function stateFor(
  nodes: readonly PlacementNode[],
  options: RingOptions,
  before: RingBefore | undefined,
  hours: number,
): RingState {
  const parts = 1 << options.partPower;
  const tree = tierTree(nodes);
  const places = new Map<NodeId, number>(nodes.map(({ id }, place) => [id, place]));
  const placeNow = before?.state.devices.map(({ node }) => places.get(node.id) ?? unassigned) ?? [];
  const rows = Array.from({ length: options.replicas }, (_, replica) => {
    const old = before?.state.rows[replica];
    return Int32Array.from({ length: parts }, (_, part) => placeNow[old?.[part] ?? unassigned] ?? unassigned);
  });
  const devices = nodes.map((node, place) => ({ node, tiers: tree.paths[place] ?? [], parts: 0, wanted: 0 }));
  for (const row of rows) {
    for (const place of row) {
      const device = devices[place];
      if (device !== undefined) device.parts++;
    }
  }
  return {
    parts,
    rows,
    devices,
    tree,
    plan: replicaPlan(tree, nodes, options.replicas, options.overload),
    minPartHours: options.minPartHours,
    hours: Uint8Array.from({ length: parts }, (_, part) => Math.min(255, (before?.state.hours[part] ?? 0) + hours)),
    moved: new Uint8Array(parts),
    unplaced: new Map(),
  };
}

/** Replicas that never had a device, then those whose device is gone: these count as moved now. */
function gatherUnassigned(state: RingState, before: RingBefore | undefined): void {
  const known = before?.state.rows.length ?? 0;
  const replicas = [...state.rows.keys()];
  for (const replica of [...replicas.slice(known), ...replicas.slice(0, known)]) {
    state.rows[replica]?.forEach((place, part) => {
      if (place !== unassigned) return;
      addUnplaced(state, part, replica);
      if (replica < known) markMoved(state, part);
    });
  }
}

function changes({ rows, devices, parts }: RingState, before: RingBefore | undefined): number {
  let changed = 0;
  rows.forEach((row, replica) => {
    const old = before?.state.rows[replica];
    for (let part = 0; part < parts; part++) {
      const was = before?.state.devices[old?.[part] ?? unassigned]?.node.id;
      if (devices[row[part] ?? unassigned]?.node.id !== was) changed++;
    }
  });
  return changed;
}

/**
 * Whole numbers of partition replicas for each device, as near to the plan's targets as adding up allows: each tier
 * gets the whole part of its target, and what is left goes round, one each, from the smallest target up.
 *
 * Source: OpenStack Swift, `RingBuilder._set_parts_wanted`.
 *
 * @returns by place of the device.
 */
function partsWanted(tree: TierTree, plan: ReplicaPlan, parts: number, replicas: number): Int32Array {
  const wanted = new Int32Array(tree.paths.length);
  const place = (tier: Tier, count: number): void => {
    const device = tier.devices[0];
    if (tier.children.length === 0) {
      if (device !== undefined) wanted[device] = count;
      return;
    }
    let left = count;
    const shares = tier.children.map((child) => {
      const target = plan.target[child.index] ?? 0;
      const whole = Math.min(left, Math.floor(target * parts));
      left -= whole;
      return { child, target, whole };
    });
    const bySize = [...shares].sort((a, b) => a.target - b.target || a.child.index - b.child.index);
    while (left > 0) {
      for (const share of bySize) {
        if (left === 0) break;
        share.whole++;
        left--;
      }
    }
    for (const { child, whole } of shares) place(child, whole);
  };
  place(tree.cluster, parts * replicas);
  return wanted;
}
