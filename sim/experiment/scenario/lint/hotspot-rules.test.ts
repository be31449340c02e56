import { expect, it } from 'vitest';
import { toStoredWarnings } from '../../../../reports/answer/warnings.ts';
import { ROOT, smallScenario } from '../../../testdata/trials.ts';
import { type ScenarioInput, scenarioSchema } from '../../schema/scenario-schema.ts';
import { checkCrossFieldRules } from '../file/validate.ts';
import { lint } from './lint.ts';

const hashed = { data: { count: 12 } };
const ordered = { ...hashed, keyLayout: 'ordered', placement: 'ranges' } as const;
const split = { ...ordered, rebalancer: 'heat-split' };
const stay = { ...hashed, settings: { metadata: { primaries: 'stay' } } };
const keys = { count: 2_000, names: 'sequential', popularity: { kind: 'hot-set', keys: 0.003 } } as const;
const load = { rate: 200, keys };
const tenants = { loads: { a: { rate: 9, keys: { count: 9 } }, b: { rate: 9, keys: { count: 9 } } } };
const long = { duration: '40s', warmup: '30s' };
const crash = (duration: string) => [{ kind: 'crash', target: 'data-1', at: '1s', duration }];

type Case = [string, Partial<ScenarioInput>];

async function warningsOf(changes: Case[1]): Promise<string[]> {
  const raw = smallScenario(changes);
  const { warnings } = await lint(ROOT, { file: 'a test', scenario: scenarioSchema.parse(raw), raw, overrides: [] }, [
    'only',
  ]);
  return toStoredWarnings(warnings)
    .filter(({ path }) => /^(cluster|traffic.trace)/.test(path))
    .map(({ message }) => message);
}

it.each<Case>([
  ['keys are hashed', { cluster: hashed, traffic: load }],
  ['a key salt has no effect', { cluster: hashed, traffic: { rate: 9, keys: { count: 9 }, salt: 4 } }],
  ['sweeps', { cluster: ordered, traffic: { ...load, keys: { ...keys, popularity: { kind: 'scan' } } } }],
  [
    'that the log touches',
    { cluster: ordered, traffic: { trace: 'scenarios/examples/nginx.log.gz', largest: '1MiB' } },
  ],
  [
    'blocks of a large object',
    { cluster: ordered, traffic: { keys, rate: 9, sizes: { kind: 'fixed', bytes: '20MiB' } } },
  ],
  ['splits into 1 at most', { ...long, cluster: { ...split, placement: 'ring' }, traffic: load }],
  ['a split takes about 30 s', { cluster: split, traffic: load }],
  ['keeps its primaries', { cluster: stay, faults: crash('1s') }],
])('warns: %s', async (words, changes) => expect(await warningsOf(changes)).toEqual([expect.stringContaining(words)]));

it.each<Case>([
  ['a hot range', { ...long, cluster: split, traffic: load }],
  ['a tail', { ...long, cluster: split, traffic: { ...load, mix: { insert: 1 } } }],
  ['a long outage', { cluster: stay, faults: crash('8s') }],
])('does not warn of %s', async (_name, changes) => expect(await warningsOf(changes)).toEqual([]));

it.each<Case>([
  ['cluster.keyLayout', { cluster: { ...ordered, stored: '1GiB' } }],
  [
    'traffic.loads.a.mix.putMultipart',
    { cluster: ordered, traffic: { loads: { a: { ...load, mix: { putMultipart: 1 } } } } },
  ],
  ['cluster.clients.count', { cluster: { ...hashed, clients: { count: 1, byLoad: true } }, traffic: tenants }],
  ['cluster.settings.metadata.primaries', { cluster: { ...stay, code: '4+2' } }],
])('refuses %s', (path, changes) => {
  expect(() => checkCrossFieldRules('a test', scenarioSchema.parse(smallScenario(changes)))).toThrow(`${path}: found`);
});
