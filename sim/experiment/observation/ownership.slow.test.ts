import { sum } from 'simple-statistics';
import { describe, expect, it } from 'vitest';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { runTrial } from '../trial.ts';

const SETTINGS = { metadata: { settleMs: 100, hysteresisMs: 100 } };
const { cluster } = smallScenario();
const traffic = { rate: 50, keys: { count: 150 }, sizes: { kind: 'fixed', bytes: '64KiB' } } as const;
const scenario = smallScenario({
  duration: '12s',
  cluster: { ...cluster, data: { count: 6, standby: 1 }, settings: SETTINGS },
  traffic: { ...traffic, phases: [{ kind: 'step', at: '11s', rateFactor: 2 }] },
  faults: [
    { kind: 'add-nodes', target: 'data-7', at: '1s' },
    { kind: 'drain', target: 'data-2', at: '7s' },
  ],
});
const record = await runTrial(trialOf(variantOf(scenario, 'only'), 1));
const { holdings, ledger, figures, moveSteps = [] } = record;
if (holdings === undefined) throw new Error('no holdings');
const sampleAt = (ms: number) => holdings.atMs.findLastIndex((atMs) => atMs <= ms);
const nodeAt = (id: string, ms: number) => {
  const node = holdings.nodes.find((each) => each.id === id);
  const i = sampleAt(ms);
  return {
    kept: node?.keptBytes[i],
    gained: node?.gainedBytes[i],
    given: node?.givenBytes[i],
    fair: node?.fairBytes[i],
  };
};
const movedBytes = (cause: string) => sum(ledger.movedBytes[cause] ?? []);

describe('the data that a record says each node holds', () => {
  it('adds up to all replicas at any time, and ends at the figure of the imbalance', () => {
    const totals = holdings.atMs.map((_, i) =>
      sum(holdings.nodes.map(({ keptBytes, gainedBytes }) => (keptBytes[i] ?? 0) + (gainedBytes[i] ?? 0))),
    );
    expect(new Set(totals)).toEqual(new Set([3 * 150 * 65_536]));
    expect(holdings.peakToMean.at(-1)).toBe(figures['ownedPeakToMean']?.value);
  });

  it('has a new node gain what moved to it, and a drained node give up all, with no fair share', () => {
    expect(nodeAt('data-7', 900)).toEqual({ kept: 0, gained: 0, given: 0, fair: 0 });
    const fair = Math.round((3 * 150 * 65_536) / 7);
    expect(nodeAt('data-7', 6_900)).toEqual({ kept: 0, gained: movedBytes('join'), given: 0, fair });
    expect(nodeAt('data-2', 12_000)).toEqual({ kept: 0, gained: 0, given: nodeAt('data-2', 900).kept, fair: 0 });
  });

  it('has the fullest node over its fair share as the imbalance, while a drained node still runs', () => {
    const staying = holdings.nodes.map(({ id }) => nodeAt(id, 12_000)).filter(({ fair }) => fair);
    const shares = staying.map(({ kept = 0, gained = 0, fair = 0 }) => (kept + gained) / fair);
    expect(holdings.peakToMean.at(-1)).toBeCloseTo(Math.max(...shares), 4);
  });

  it('counts bytes as left to move from their own fault on', () => {
    const left = [900, 1_100, 6_900, 7_100, 12_000].map((ms) => holdings.leftBytes?.[sampleAt(ms + 50)]);
    expect(left).toEqual([0, movedBytes('join'), 0, movedBytes('drain'), 0]);
    const [join, drain] = moveSteps;
    expect(holdings.lastByteMs).toBeCloseTo(Number(drain?.endMs), 1);
    const stepsMs = Number(join?.endMs) - 1_000 + Number(drain?.endMs) - 7_000;
    expect(figures['timeToBalanceMs']?.value).toBeCloseTo(stepsMs, 1);
  });
});

it('records the phases of the traffic', () => {
  expect(record.scenario.trafficPhases).toEqual([{ kind: 'step', startMs: 11_000, endMs: 12_000 }]);
});
