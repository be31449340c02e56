import { BLUE_INDEX, colourClass, SIDE_BY_SIDE_COLOUR_INDEXES } from '../colours.ts';
import { type ClipSpan, frameIndexAt, frameOverlapFilter } from './clip.ts';
import type { RunAnimation } from './run-animation.ts';
import type { TileMembers } from './tiles.ts';

/** A run's animation (`film`) with the labels of its panel. `role` is the variant's role, such as `baseline`. */
export interface AnimationPanel {
  readonly film: RunAnimation;
  readonly role: string;
  /** The colour index. By default the first panel of a pair is black and the second is blue. */
  readonly colour?: number;
}

export function panelColourClass({ colour }: AnimationPanel, side: number): string {
  return colourClass(colour ?? SIDE_BY_SIDE_COLOUR_INDEXES[side] ?? BLUE_INDEX);
}

export type ClusterFrame = ReturnType<typeof clusterFrameAt>;
export type FrameNode = ClusterFrame['nodes'][number];

/** The load of the cluster in the frame that contains this time. */
export function clusterFrameAt(animation: RunAnimation, atMs: number) {
  const frame = frameIndexAt(animation, atMs);
  const isNow = frameOverlapFilter(animation, atMs);
  const faults = animation.faults.filter(isNow);
  // The last instant of a run belongs to its last step.
  const instantMs = Math.min(atMs, animation.durationMs - 1);
  const isAtInstant = ({ startMs, endMs }: ClipSpan) => startMs <= instantMs && instantMs < endMs;
  const step = Math.floor(instantMs / animation.stepMs);
  const hotspots = animation.hotspots.filter(isAtInstant);
  const states = animation.states.filter(isAtInstant);
  const leader = leaderIn(animation, frame);
  return {
    moves: animation.moves.filter(isNow),
    p99Ms: animation.clients.p99Ms[frame] ?? null,
    failed: animation.clients.failed[frame] ?? 0,
    slow: animation.clients.answered?.slow[frame] ?? 0,
    nodes: animation.nodes.map(({ id, name, role, busyPercent, queue }, index) => ({
      id,
      name,
      role,
      state: states.find(({ node }) => node === index)?.state ?? 'up',
      isLeader: id === leader,
      busyPercent: busyPercent[step] ?? null,
      queue: queue[step] ?? 0,
      hasQueue: queue.length > 0,
      faults: faults.filter(({ nodes }) => nodes.includes(id)),
      hotspot: hotspots.find(({ node }) => node === index),
    })),
  };
}

/** The id of the metadata leader at the end of a frame; undefined if there is no leader. */
function leaderIn({ leaders, frameMs }: RunAnimation, frame: number): string | undefined {
  const endMs = (frame + 1) * frameMs;
  const { node, untilMs = endMs } = leaders.findLast(({ atMs }) => atMs < endMs) ?? {};
  return untilMs < endMs ? undefined : node;
}

export function isRunning({ state }: FrameNode): boolean {
  return !['down', 'absent', 'left'].includes(state);
}

/** Whether this entry is a network link. A link is drawn like a node, but its queue is not measured. */
export function isLink({ role }: FrameNode): boolean {
  return role === 'link' || role === 'uplink';
}

export function nodesOfTile({ nodes }: TileMembers, scene: ClusterFrame): FrameNode[] {
  return nodes.flatMap((index) => scene.nodes[index] ?? []);
}

/** The busiest running node. A tile of several nodes shows this node's figures. */
export function busiestNode(nodes: readonly FrameNode[]): FrameNode | undefined {
  return nodes.toSorted(
    (a, b) =>
      Number(isRunning(b)) - Number(isRunning(a)) || Number(b.busyPercent) - Number(a.busyPercent) || b.queue - a.queue,
  )[0];
}

export function describeStateAndLoad(node: FrameNode): string {
  const busy = node.busyPercent === null ? 'load unknown' : `${node.busyPercent} % busy`;
  if (isLink(node)) return `${node.role} ${busy}`;
  if (!isRunning(node)) return node.state === 'absent' ? 'not joined' : node.state;
  const queue = node.hasQueue ? `, queue ${node.queue}` : '';
  return `${node.state === 'up' ? '' : `${node.state}, `}${busy}${queue}`;
}
