import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { metadataConfigSchema } from '../../store/metadata/config.ts';
import { smallScenario } from '../../testdata/trials.ts';
import { adjustedTimers } from './timers.ts';
import { parseScenario } from './variant.ts';

const following = (metadata: object) =>
  Object.fromEntries(adjustedTimers({ metadata }).map(({ path, value }) => [path.replace('metadata.', ''), value]));
const isValid = (metadata: object) => metadataConfigSchema.safeParse({ ...metadata, members: ['m'] }).success;

it.each([
  [{ replaceAfterMs: 2_000 }, { heartbeatMs: 200, leaseMs: 800, suspectAfterMs: 600, downAfterMs: 1_000 }],
  [{ heartbeatMs: 2_000 }, { leaseMs: 6_000, suspectAfterMs: 4_500, downAfterMs: 7_500 }],
  [{ downAfterMs: 40_000 }, { replaceAfterMs: 80_000 }],
  [{ garbageGraceMs: 700_000 }, { tombstoneMs: 700_000 }],
  [{ replaceAfterMs: 10_000 }, {}],
  [{ replaceAfterMs: 'soon' }, {}],
])('beside %j, the timers become %j', (written, others) => {
  expect(following(written)).toEqual(others);
});

it('completes any part of a valid set of timers, and changes nothing where the defaults fit', async () => {
  const slack = fc.integer({ min: 0, max: 5_000 });
  const valid = fc.tuple(slack, slack, slack, slack, slack).map(([beat, lease, suspect, down, replace]) => {
    const heartbeatMs = 20 + beat;
    const leaseMs = 3 * heartbeatMs + lease;
    const suspectAfterMs = heartbeatMs + suspect;
    const downAfterMs = Math.max(leaseMs, suspectAfterMs) + down;
    return { heartbeatMs, leaseMs, suspectAfterMs, downAfterMs, replaceAfterMs: 2 * downAfterMs + replace };
  });
  const parts = valid.chain((timers) => fc.subarray(Object.entries(timers))).map(Object.fromEntries);
  const property = fc.property(parts, (written) => {
    expect(isValid({ ...following(written), ...written })).toBe(true);
    if (isValid(written)) expect(following(written)).toEqual({});
  });
  await fc.assert(property, { seed: 1, numRuns: 500 });
});

it('keeps the blocks of an upload for as long as a scenario lets it take', () => {
  const raw = smallScenario({ cluster: { data: { count: 3 }, settings: { client: { deadlineMs: '5min' } } } });
  expect(parseScenario('here', raw, []).cluster.settings.metadata).toEqual({ orphans: { graceMs: 300_001 } });
});
