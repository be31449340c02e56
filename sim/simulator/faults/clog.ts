import type { Delivery } from '../fabric.ts';
import type { SimulatedNode } from '../node.ts';
import { type ActiveFault, defineFault, type FaultContext } from './fault.ts';
import { interceptMessages } from './shared/intercept-messages.ts';

/** Holds messages back until the fault ends, then delivers them all at once (FoundationDB's clogged links). */
export const clog = defineFault({
  kind: 'clog',
  summary: 'holds all messages to and from the targets until it ends; then all of them arrive at once',
  counts: 'messages held',
  target: 'nodes',
  duration: 'required',
  params: {},
  describe: ({ target }) => `clog ${target}`,
  start: (context) => hold(context, new Map(context.targets.map((node) => [node, { fromMs: 0, toMs: context.endMs }]))),
});

/**
 * Links clog one by one and clear in another order, so that every division of the cluster into two parts occurs once,
 * and many other states (FoundationDB's "swizzle", said to find the rarest bugs).
 */
export const swizzleClog = defineFault({
  kind: 'swizzle-clog',
  summary:
    'applies `clog` to the targets one by one during the first half of the duration, and releases them in ' +
    'another order during the second half',
  counts: 'messages held',
  target: 'nodes',
  duration: 'required',
  params: {},
  describe: ({ target }) => `swizzle-clog ${target}`,
  start: (context) => {
    const { world, targets, random, endMs } = context;
    const startMs = world.kernel.nowMs;
    const halfMs = (endMs - startMs) / 2;
    const clogs = targets.map((node): [SimulatedNode, Clog] => [
      node,
      { fromMs: startMs + random.next() * halfMs, toMs: endMs - random.next() * halfMs },
    ]);
    return hold(context, new Map(clogs));
  },
});

interface Clog {
  readonly fromMs: number;
  readonly toMs: number;
}

function hold(context: FaultContext<Record<string, never>>, clogs: ReadonlyMap<SimulatedNode, Clog>): ActiveFault {
  const { kernel } = context.world;
  const leftMs = (node: SimulatedNode): number => {
    const clogged = clogs.get(node);
    return clogged === undefined || kernel.nowMs < clogged.fromMs ? 0 : clogged.toMs - kernel.nowMs;
  };
  const delay = (delivery: Delivery) => {
    const heldMs = Math.max(leftMs(delivery.from), leftMs(delivery.to));
    if (heldMs <= 0) return false;
    delivery.delayMs += heldMs;
    return true;
  };
  return interceptMessages(context, delay, false, (node) => leftMs(node) > 0);
}
