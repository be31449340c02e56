import { expect, it } from 'vitest';
import type { RequestGroup } from '../../record/schema.ts';
import { judgeMidRunLoad } from './mid-run-loads.ts';

const LATE = { path: 'traffic.loads.late', load: 'late', needs: [] };

function group(load: string, lost: number, requests: number): RequestGroup {
  return {
    load,
    op: 'get',
    before: { lost: 0, slow: 0, latencies: [] },
    after: { lost, slow: 0, latencies: [0, requests - lost] },
    series: { lost: [], slow: [], latencies: [] },
  };
}

const runOf = (...groups: RequestGroup[]) => ({
  sent: { disturbedAtMs: 0, isClosedLoop: false, groups, unanswered: [] },
});

it.each([
  [100, 'suffers', 10, 100],
  [100, 'harms-itself', 0, 100],
  [100, 'suffers', 0, 10],
  [600, 'harms-itself', 0, 1],
])('a load that loses %i of 1,000 requests %s if the others lose %i of %i', async (lost, role, othersLost, others) => {
  const steady = group('steady', othersLost, others);
  const real = runOf(steady, group('late', lost, 1_000));
  const figure = { figure: 'late.availability', limitMs: null };
  expect(await judgeMidRunLoad(LATE, [LATE], figure, real, async () => runOf(steady))).toMatchObject({ role });
});
