interface Arc {
  readonly to: FlowNode;
  left: number;
  back?: Arc;
}

/** A node of a flow network whose capacities are whole numbers. */
export class FlowNode {
  readonly arcs: Arc[] = [];

  /** Adds an arc of this capacity to `to`, by default a new node, and returns `to`. */
  addArc(capacity: number, to = new FlowNode()): FlowNode {
    const arc: Arc = { to, left: capacity };
    arc.back = { to: this, left: 0, back: arc };
    this.arcs.push(arc);
    to.arcs.push(arc.back);
    return to;
  }
}

/** Computes the maximum flow by Dinitz's algorithm, and returns the capacity that the source could not send. */
export function maxFlowShortfall(source: FlowNode, sink: FlowNode): number {
  for (;;) {
    const depths = new Map([[source, 0]]);
    for (const [{ arcs }, depth] of depths)
      for (const { to, left } of arcs) if (left > 0 && !depths.has(to)) depths.set(to, depth + 1);
    if (!depths.has(sink)) return source.arcs.reduce((sum, { left }) => sum + left, 0);
    const send = (arc: Arc, offered: number, depth: number): number => {
      const most = depths.get(arc.to) === depth ? Math.min(offered, arc.left) : 0;
      let sent = arc.to === sink ? most : 0;
      for (const next of arc.to.arcs) {
        if (sent >= most) break;
        sent += send(next, most - sent, depth + 1);
      }
      if (sent < most) depths.delete(arc.to);
      arc.left -= sent;
      if (arc.back) arc.back.left += sent;
      return sent;
    };
    for (const arc of source.arcs) send(arc, Infinity, 1);
  }
}
