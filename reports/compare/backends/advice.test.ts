import { expect, it } from 'vitest';
import type { PolicyForecast, ProxyLogAnalysis, Sign } from '../../../sim/record/schema.ts';
import { topicAsSummary } from '../leads.ts';
import type { Advice } from './advice.ts';
import { adviseFromForecasts } from './topic.ts';
import { isForecastVoid } from './voiding.ts';

const logged = { getP50Ms: 100, getP99Ms: 1_000, errors: 50, shares: [0.5, 0.5] };
const stretch = { scenario: '', clockMs: 0, durationMs: 60_000, requests: 10_000, logged, backends: [], allSlow: [] };
const LOG: ProxyLogAnalysis = {
  ...stretch,
  proxy: 'nginx',
  section: '',
  directives: { now: [], simple: [] },
  provisos: {},
  hasWholeSeconds: false,
  signs: [],
  unseen: [],
  suspects: [],
  notes: [],
  notices: [],
  rules: { timeoutMs: 1, retries: false, failTimeoutMs: 0 },
};
const SLOW = {
  name: 'a',
  node: 'a',
  weight: 1,
  slots: 1,
  hasQueued: true,
  serviceMs: 1,
  outages: [],
  absences: [],
  slow: [{ fromMs: 0, untilMs: 9_000, factor: 4 }],
};
const FAST = { getP99Ms: 400 };
const POLLS: Sign = { kind: 'long-connections', route: '/poll', count: 9, share: 0.6 };
const WORKERS: Sign = { kind: 'several-balancers', drift: 2 };
const CACHE: Sign = { kind: 'cache', factor: 4 };

interface Case extends Partial<ProxyLogAnalysis> {
  readonly replay?: Partial<PolicyForecast>;
  readonly others?: readonly Partial<PolicyForecast>[];
}

function forecastsOf(replay: Partial<PolicyForecast>, others: readonly Partial<PolicyForecast>[]): PolicyForecast[] {
  const other = { ...logged, policy: 'other', surelyBetterIn: ['getP99Ms', 'getP50Ms', 'availability'] };
  return [{ policy: 'now', ...replay }, ...others].map((each) => ({ ...other, ...each }));
}

function advise({ replay = {}, others = [FAST], ...log }: Case) {
  const lead = adviseFromForecasts({ ...LOG, ...log }, replay.policy ?? 'now', forecastsOf(replay, others));
  if (lead === undefined) throw new Error('no lead');
  const { verdict, findings, details, ...data } = lead;
  return { headline: '', ...topicAsSummary(lead), ...data };
}

const usually = (other: Partial<PolicyForecast>, replay = {}): Case => ({
  whole: { requests: 1e6, durationMs: 1e7 },
  usual: { ...stretch, forecasts: forecastsOf(replay, [other]) },
});

const CASES: Readonly<Record<Advice['kind'], readonly Case[]>> = {
  change: [
    {},
    { others: [{ errors: 10 }] },
    { signs: [POLLS], backends: [SLOW] },
    { signs: [WORKERS], backends: [SLOW], replay: { getP50Ms: 80 } },
    { replay: { policy: 'random', shares: [0.47, 0.53] }, requests: 2_000 },
    usually({}),
    { ...usually(FAST), others: [{}] },
  ],
  keep: [{ others: [{ getP99Ms: 920 }] }, { others: [{ getP50Ms: 50, getP99Ms: 2_000 }] }],
  unsure: [{ others: [{ ...FAST, surelyBetterIn: [] }] }],
  'trade-off': [{ others: [{ ...FAST, errors: 500 }] }],
  harm: [usually({ getP50Ms: 130 }), usually({ errors: 200 }), { ...usually(FAST), others: [{ getP99Ms: 2_000 }] }],
  trial: [{ replay: { policy: 'hash' } }, { replay: { policy: 'maglev' } }],
  mismatch: [
    ...[{ getP99Ms: 700 }, { getP50Ms: 120 }, { errors: 200 }, { shares: [0.47, 0.53] }, { getP99Ms: Number.NaN }].map(
      (replay) => ({ replay }),
    ),
    { suspects: [{ kind: 'other-policy', policy: 'hash' }] },
    { replay: { policy: 'random', shares: [0.47, 0.53] } },
    usually({}, { getP99Ms: 500 }),
  ],
  diagnosis: [
    { signs: [{ kind: 'sticky', by: 'cookie', share: 0.9 }] },
    { signs: [{ kind: 'proxy-queue', share: 0.3 }] },
    { signs: [{ kind: 'shared-bottleneck', correlation: 0.3 }] },
    { signs: [{ ...POLLS, route: null }], backends: [SLOW] },
    { signs: [POLLS] },
    { signs: [WORKERS] },
    { signs: [CACHE], replay: { getP50Ms: 50 } },
  ],
};

it.each(Object.entries(CASES).flatMap(([kind, cases]) => cases.map((each) => [kind, each] as const)))(
  'headline, kind, best and figures agree on %s (%#)',
  (kind, each) => {
    const lead = advise(each);
    const answer = lead.decision;
    const best = { change: ['other'], keep: ['now'] }[kind] ?? [];
    expect(lead).toMatchObject({ best, facts: { advice: { kind } } });
    expect(answer).toMatchObject({
      best,
      leaders: best,
      kind: best.length > 0 ? 'winner' : 'undecided',
    });
    expect(/^(?:Use|Keep) "?([^\s"]+)/.exec(lead.headline)?.slice(1) ?? []).toEqual(best);
    expect(answer.claims.length > 0).toBe(kind === 'change');
    const hasFigures = !['trial', 'mismatch', 'diagnosis'].includes(kind);
    expect(lead.withheld).toEqual(hasFigures ? [] : ['other']);
    if (!hasFigures) expect(JSON.stringify(lead)).not.toContain('400');
  },
);

it.each<[string, Case]>([
  ['weights', { replay: { shares: [0.4, 0.6] } }],
  ['ring', { replay: { policy: 'hash', shares: [0.4, 0.6] } }],
  ['unserved', { replay: { errors: 200 }, suspects: [{ kind: 'unserved', count: 9 }] }],
  ['closed-loop', { replay: FAST, suspects: [{ kind: 'unserved', count: 9 }, { kind: 'closed-loop' }] }],
  ['whole-seconds', { replay: FAST, hasWholeSeconds: true }],
])('a mismatch names the cause %s', (kind, each) =>
  expect(advise(each).facts.advice).toMatchObject({ cause: { kind } }),
);

it('a period that meets the edge of a stretch may be longer', () => {
  expect(advise({ ...usually({}), backends: [SLOW] }).sentences.join()).toContain('00:00:09, and perhaps beyond');
});

it('no backend is called sound where the fit does not hold', () => {
  const saysSound = (each: Case) => advise(each).sentences.some((sentence) => sentence.startsWith('None of'));
  expect([{}, { replay: FAST }].map(saysSound)).toEqual([true, false]);
});

it('caches and costly routes void the forecast of a hash only', () => {
  const findings: Case[] = [{ signs: [CACHE] }, { suspects: [{ kind: 'routes', route: '/a', factor: 9 }] }];
  for (const each of findings)
    expect(['hash', 'least-conn'].filter((policy) => isForecastVoid(policy, { ...LOG, ...each }))).toEqual(['hash']);
});

it("the proxy's own policy wins a tie, and only a tie", () => {
  const simple = { policy: 'simple', getP99Ms: 500 };
  expect(advise({ others: [{ getP99Ms: 480 }, simple] }).best).toEqual(['simple']);
  expect(advise({ others: [FAST, simple] }).best).toEqual(['other']);
});
