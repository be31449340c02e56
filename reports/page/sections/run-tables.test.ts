import { beforeAll, describe, expect, it } from 'vitest';
import { runTrial } from '../../../sim/experiment/trial.ts';
import type { RunRecord } from '../../../sim/record/schema.ts';
import { smallScenario, trialOf, variantOf } from '../../../sim/testdata/trials.ts';
import { syntheticRecord } from '../../testdata/synthetic.ts';
import { decisionTable, findDecisionForMove, movesTable } from './run-tables.ts';

/** A node is to hold more, another is lost for good: the store itself says what it decided. */
const scenario = smallScenario({
  duration: '12s',
  cluster: {
    data: { count: 6 },
    partitions: 64,
    settings: { metadata: { downAfterMs: 4_000, replaceAfterMs: 8_000 } },
  },
  traffic: {
    rate: 20,
    keys: { count: 150, popularity: { kind: 'uniform' } },
    sizes: { kind: 'fixed', bytes: '8kb' },
    mix: { get: 1 },
  },
  faults: [
    { kind: 'set-weight', target: 'data-1', weight: 3, at: '200ms' },
    { kind: 'crash', target: 'data-2', at: '2s', mode: 'machine' },
  ],
});

describe('the decision behind a move', () => {
  let record: RunRecord;
  beforeAll(async () => {
    record = await runTrial(trialOf(variantOf(scenario, 'only'), 1));
  }, 60_000);

  it('is found wherever the store chose: all but copies that bring a node what it lacks', () => {
    const { ledger, decisions } = record;
    const chosen = ledger.entries.filter(({ why }) => !/ lacks \d+ blocks/.test(why));
    const found = chosen.map((move) => findDecisionForMove(move, decisions));
    expect(new Set(found.map((decision) => decision?.by))).toEqual(new Set(['rebalance', 'repair']));
    expect(new Set(found).size).toBe(chosen.length);
  });

  it('is on the page for every link of the list, however few moves that shows', () => {
    const ids = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, id]) => id);
    const linked = ids(movesTable(record, 1, 12).text, /href="#([^"]+)"/g);
    const placed = ids(decisionTable(record, 1, 12).text, / id="([^"]+)"/g);
    expect(linked.length).toBeGreaterThan(6);
    expect(placed.length).toBeLessThan(record.decisions.entries.length);
    expect(placed).toEqual(expect.arrayContaining(linked));
    expect(new Set(placed).size).toBe(placed.length);
  });
});

it.each([
  ['load', 1, 1.4, '"good">yes: 1.5 → 1.4'],
  ['load', 1, 1.6, '"bad">no: 1.5 → 1.6'],
  ['repair', 1, 1.6, '"muted">no: 1.5 → 1.6'],
  ['load', 1, 1.4999, '"muted">unchanged: 1.5'],
  ['repair', 0, 1.4, '"muted">–'],
] as const)('shows a move for %s of %i bytes that leaves an imbalance of %f as %s', (cause, bytes, after, shown) => {
  const record = syntheticRecord('a', 1);
  const entries = record.ledger.entries
    .slice(0, 1)
    .map((move) => ({ ...move, cause, bytes, helped: { before: 1.5, after } }));
  expect(movesTable({ ...record, ledger: { ...record.ledger, entries } }, 1, 1).text).toContain(`${shown}</span>`);
});
