import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { type TestBackend, tableOf } from '../../testdata/test-backends.ts';
import type { Balancer, BalancerDefinition } from '../balancer.ts';
import { balancers } from '../registry.ts';
import { seededStream } from './seeded-stream.ts';

const REQUESTS = 10_000;
/** A number in a `Map` takes more. */
const BYTES_PER_REQUEST = 8;

/** Sends requests for keys that never come again, while backends go permanently and others come. */
function serve(balancer: Balancer, round: string): void {
  let table: readonly TestBackend[] = [];
  for (let i = 0; i < REQUESTS; i++) {
    if (i % 5_000 === 0) {
      table = tableOf([1, 2, 3, 4]).map((backend) => ({ ...backend, id: `${round}-${i}-${backend.index}` }));
      balancer.update(table);
    }
    const backend = balancer.pick(table, { key: `${round}/${i}`, keyHash: i });
    balancer.onFeedback?.(backend, { kind: 'answer', inFlight: 0, serviceMs: 1 });
    balancer.onDone(backend, i % 50 === 0 ? 'failed' : 'ok', 1);
  }
}

it("a balancer's memory depends on its backends, not on the requests served", () => {
  setFlagsFromString('--expose-gc');
  const collect: () => void = runInNewContext('gc');
  const heapBytes = () => {
    collect();
    return process.memoryUsage().heapUsed;
  };
  /** Compilation takes memory only occasionally; a leak grows in every round. */
  const keep = (definitions: readonly BalancerDefinition<unknown>[]) => {
    let nowMs = 0;
    const context = { random: seededStream(1), nowMs: () => ++nowMs, probe: () => {} };
    const made = definitions.map(({ create, options }) => create(context, options.parse({})));
    const heapAfter = (round: number) => {
      for (const balancer of made) serve(balancer, `${round}`);
      return heapBytes();
    };
    let before = heapAfter(0);
    for (let round = 1; round < 8; round++) {
      const after = heapAfter(round);
      if (after - before < BYTES_PER_REQUEST * REQUESTS) return false;
      before = after;
    }
    return true;
  };
  const all = [...balancers.values()];
  // Measuring the heap is slow, so balancers are measured singly only if all together leak.
  const keepers = keep(all) ? all.filter((definition) => keep([definition])) : [];
  expect(keepers.map(({ name }) => name)).toEqual([]);
});
