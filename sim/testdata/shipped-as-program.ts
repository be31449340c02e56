import { createInterface } from 'node:readline';
import { z } from 'zod';
import type { Backend, Balancer } from '../algorithms/balancers/balancer.ts';
import { createBalancer } from '../algorithms/balancers/registry.ts';
import { seededStream } from '../algorithms/balancers/shared/seeded-stream.ts';
import type { Placement } from '../algorithms/placements/placement.ts';
import { createPlacement } from '../algorithms/placements/registry.ts';
import { createRebalancer } from '../algorithms/rebalancers/registry.ts';
import { propertiesOf } from '../base/collections.ts';

/** Serves a shipped algorithm over the protocol, and exits at a line that the JSON Schema refuses. */
export function serve(name: string, description: { family: string }, schema: z.core.JSONSchema.JSONSchema): void {
  const validator = z.fromJSONSchema(schema);
  const gateways: { balancer: Balancer; table: Backend[] }[] = [];
  const probes: string[] = [];
  let placement: Placement;
  let nowMs = 0;
  createInterface({ input: process.stdin }).on('line', (line) => {
    const call = JSON.parse(line, (key, value) => (key === 'movedMs' ? (value ?? -Infinity) : value));
    validator.parse(JSON.parse(line));
    nowMs = call.nowMs;
    const { balancer, table = [] } = gateways[call.instance] ?? {};
    const own = (backend: Backend) => Object.assign(table.find(({ id }) => id === backend.id) ?? {}, backend);
    const methods: Record<string, () => unknown> = {
      describe: () => ({ protocol: 1, ...description }),
      create() {
        if (description.family === 'placement') placement = createPlacement(name, {}, call.nodes, call.before);
        if (description.family !== 'balancer') return;
        const probe = ({ id }: Backend) => probes.push(id);
        const context = { random: seededStream(call.seed), nowMs: () => nowMs, probe, seat: call.seat };
        gateways[call.instance] = { balancer: createBalancer(name, {}, context), table: [] };
      },
      update() {
        table.splice(0, Infinity, ...call.backends.map(own));
        balancer?.update([...table]);
      },
      pick: () => ({ backend: balancer?.pick(call.eligible.map(own), call).id, probe: probes.splice(0) }),
      onDone: () => balancer?.onDone(own(call.backend), call.outcome, call.latencyMs),
      onFeedback: () => balancer?.onFeedback?.(own(call.backend), call.feedback),
      refresh: () => ({ pauseMs: balancer?.refresh?.(call.healthy.map(own)), probe: probes.splice(0) }),
      replicas: () => placement.replicas(call.partition, call.count),
      table: () => placement.table?.(),
      plan: () => ({ moves: createRebalancer(name, {}).plan(call.view) }),
      serve: () => ({ changes: createRebalancer(name, {}).serve?.(call.view) }),
      whyNone: () => createRebalancer(name, {}).whyNone?.(call.view),
    };
    const answer = JSON.stringify({ id: call.id, ...propertiesOf(methods[call.call]?.()) });
    if (call.id === undefined) return;
    validator.parse(JSON.parse(answer));
    process.stdout.write(`${answer}\n`);
  });
}
