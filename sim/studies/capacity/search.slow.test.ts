import { expect, it } from 'vitest';
import type { ProbeRecord } from '../../experiment/observation/probe.ts';
import type { BatchScenario } from '../../experiment/runner/batch-plan.ts';
import { parseOverride } from '../../experiment/scenario/file/override.ts';
import type { RunRecord } from '../../record/schema.ts';
import { planCapacity } from './plan.ts';
import { type SearchState, searchCapacity } from './search.ts';

const variants = ['random', 'round-robin', 'power-of-two'];
const set = [parseOverride('duration=6s')];
const options = { variants, set, cache: false, out: '', slo: [{ figure: 'getP99Ms', limit: 50 }] } as const;
const planned = await planCapacity(process.cwd(), 'web-day', options);
const plan = { ...planned, scenarioAt: async (level: number) => ({ ...planned.planned.loaded, file: String(level) }) };

type Limits = Record<string, readonly number[]>;

/** Searches queues whose p99 reaches 50 ms at these rates, by variant and seed. Full trials may have other limits. */
async function search(limits: Limits, inFull = limits, checks: readonly object[] = []) {
  const played = { probes: 0, full: [] as string[] };
  const states: SearchState[] = [];
  const play = ({ loaded, variants: [variant = ''], seeds: [seed = 0] }: BatchScenario, given: Limits) => {
    const share = Number(loaded.file) / (given[variant]?.[(seed - 1) % 4] ?? 0);
    const figures: ProbeRecord['figures'] = {
      getP99Ms: { label: 'p99', unit: 'ms', better: 'lower', value: 10 / Math.max(0.01, 1 - 0.8 * share) },
      availability: { label: 'availability', unit: 'fraction', better: 'higher', value: 1 },
    };
    return [{ figures, checks, command: 'again' } as RunRecord];
  };
  const run = async (subject: BatchScenario) => {
    played.full.push(`${subject.variants} ${subject.loaded.file}`);
    return play(subject, inFull);
  };
  const probe = async (subject: BatchScenario) => {
    played.probes += 1;
    return play(subject, limits);
  };
  const found = await searchCapacity(process.cwd(), plan, run, options, (state) => states.push(state), probe);
  const rows = found.capacities.map(({ variant, held, bySeed }) => [variant, held, bySeed.length]);
  return { ...found, ...played, rows, states };
}

const LIMITS = { random: [810, 810, 810, 810], 'round-robin': [900, 900, 900, 900] };

it('answers by the worst seed, confirms it on all, and spends few probes on variants that cannot lead', async () => {
  const { rows, probes, full, states } = await search({ ...LIMITS, 'power-of-two': [1_250, 1_250, 1_200, 1_250] });
  expect(rows).toEqual([
    ['power-of-two', 1_180, 4],
    ['round-robin', 882, 2],
    ['random', 800, 4],
  ]);
  expect(full).toEqual(Array(4).fill('power-of-two 1180'));
  expect(probes).toBeLessThanOrEqual(30);
  expect(states.at(-1)?.ranges.at(-1)).toEqual({ variant: 'power-of-two', met: 1_180, missed: 1_240 });
});

it('lets a variant catch up when a later seed brings the leader down', async () => {
  const { rows } = await search({ ...LIMITS, 'power-of-two': [1_250, 1_250, 700, 1_250] });
  expect(rows[0]).toEqual(['round-robin', 882, 4]);
});

it('lowers a rate that fails in a full trial, and confirms the variant that then leads', async () => {
  const limits = { ...LIMITS, 'power-of-two': [1_250, 1_250, 1_250, 1_250] };
  const { rows, full } = await search(limits, { ...limits, 'power-of-two': [1_250, 700, 1_250, 1_250] });
  expect(rows[0]).toEqual(['round-robin', 882, 4]);
  expect(rows.at(-1)?.[1]).toBeLessThanOrEqual(700);
  expect(full.slice(-4)).toEqual(Array(4).fill('round-robin 882'));
});

it('plays a full trial even if no rate is low enough, whose violated check voids the answer', async () => {
  const limits = Object.fromEntries(variants.map((variant) => [variant, [1, 1, 1, 1]]));
  const { rows, notices } = await search(limits, limits, [{ id: 'I1', kind: 'correctness', verdict: 'violated' }]);
  expect(rows.map(([, held]) => held)).toEqual([null, null, null]);
  expect(notices.at(-1)).toMatchObject({ severity: 'voids', facts: { check: 'I1', command: 'again' } });
});
