import { expect, it } from 'vitest';
import { RepeatedRequests } from './repeated-requests.ts';

it('counts each load by itself, and only the latencies of requests that succeed', () => {
  const requests = new RepeatedRequests();
  for (const op of ['get', 'get', 'put']) requests.add('users', { op, status: 'ok', latencyMs: 5 });
  requests.add('users', { op: 'get', status: 'failed', latencyMs: 900 });
  expect(['users', 'batch'].map((load) => requests.availabilityOf(load))).toEqual([0.75, undefined]);
  const figures = ['users.getP99Ms', 'users.allP99Ms', 'getP99Ms'];
  expect(figures.map((figure) => requests.latenciesFor(figure).count)).toEqual([2, 3, 0]);
});
