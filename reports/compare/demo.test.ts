import { expect, it } from 'vitest';
import { demoLead } from './demo.ts';

const part = { trace: 'a.log', fromMs: 0, lengthMs: 1, playedMs: 1, times: 1, timeScale: 1 };
const replay = { ...part, recordedPerS: 1, requestsPerS: 1, busyShare: 0.5 };

it("says which parts are the demo's, if it plays a log", () => {
  const said = (asked: object) =>
    demoLead({ comparison: { scenario: 'web-day', command: '', ...asked } })?.sentences[0];
  expect(said({ replay })).toMatch(/^Cluster and faults are the demo's.*compare backends/);
  expect(said({ replay, command: '--set cluster.import=a.csv' })).toMatch(/^The faults are/);
  expect([said({}), said({ replay, scenario: 'mine' })]).toEqual([undefined, undefined]);
});
