import { expect, it } from 'vitest';
import { explainNotPlayed } from '../../reports/answer/notices.ts';
import { judgeRun } from '../record/schema.ts';
import { playScenario } from './long-run/testdata/runs.ts';

const ENGINES = {
  long: { cluster: { stored: '40%' }, figure: 'fullestDisk', met: 0.95, missed: 0.3 },
  ordinary: { cluster: {}, figure: 'ownedPeakToMean', met: 5, missed: 1 },
};

/** Four of eight nodes, which make up one of two zones, are lost. */
async function verdictIn(engine: keyof typeof ENGINES, metadata: object, limit: 'met' | 'missed' = 'met') {
  const { cluster, figure, [limit]: max } = ENGINES[engine];
  const record = await playScenario({
    duration: '4s',
    cluster: {
      ...cluster,
      zones: 2,
      partitions: 32,
      data: { count: 8, disk: { capacity: '10GiB' } },
      settings: { metadata: { replaceAfterMs: 1_000, ...metadata } },
    },
    traffic: { rate: 5, keys: { count: 50 } },
    faults: [{ kind: 'crash', target: ['data-2', 'data-4', 'data-6', 'data-8'], at: '1s' }],
    slo: { [figure]: max },
  });
  const { notPlayed } = record.figures[figure] ?? {};
  return { verdict: judgeRun(record, { figure, max }), why: notPlayed && explainNotPlayed(notPlayed, record.workLeft) };
}

const LIFTED = { maxFraction: 1, wholeZone: true };

it.each(['long', 'ordinary'] as const)(
  'judges no limit on fill while a repair is held back: %s run',
  async (engine) => {
    const guarded = { zoneGuard: { wholeZone: false } };
    expect(await verdictIn(engine, guarded)).toEqual({
      verdict: 'not-judged',
      why: expect.stringMatching(/zoneGuard.maxFraction and .*zoneGuard.wholeZone hold back/),
    });
    expect((await verdictIn(engine, guarded, 'missed')).verdict).toBe('missed');
    expect((await verdictIn(engine, { zoneGuard: { ...LIFTED, minInShare: 0.9 } })).why).toMatch(
      /^\S+minInShare holds/,
    );
    expect((await verdictIn(engine, { zoneGuard: LIFTED, transfers: { repairs: 0 } })).why).toMatch('transfers holds');
    expect(await verdictIn(engine, { zoneGuard: LIFTED })).toEqual({ verdict: 'met', why: undefined });
  },
);

it('judges no limit on fill that only the store’s own limit keeps', async () => {
  const capacity = { nearFull: 0.5, noBackfill: 0.55, readOnly: 0.6, repair: 0.6 };
  expect((await verdictIn('long', { zoneGuard: LIFTED, capacity })).why).toMatch('capacity.repair holds');
});
