import { expect, it } from 'vitest';
import { adviceOf, type Forecast } from './backends-advice.ts';

const logged = { getP50Ms: 100, getP99Ms: 1_000, errors: 50, shares: [0.5, 0.5] };
const log = { logged, requests: 10_000, backends: [], directives: { now: [], simple: [] } };

function advise(replay: Partial<Forecast>, others: readonly Partial<Forecast>[], isSure = true) {
  const current = { ...logged, policy: 'now', ...replay };
  const forecasts = [current, ...others.map((other) => ({ ...logged, policy: 'other', ...other }))];
  return adviceOf(log, current, forecasts, () => isSure);
}

it.each([{ getP99Ms: 700 }, { getP50Ms: 120 }, { errors: 200 }, { shares: [0.47, 0.53] }, { getP99Ms: Number.NaN }])(
  'a replay with %o allows no forecast',
  (replay) => expect(advise(replay, [{ getP99Ms: 200 }]).kind).toBe('mismatch'),
);

it.each([
  [{ getP99Ms: 920 }, 'keep'],
  [{ getP99Ms: 500 }, 'change'],
  [{ errors: 10 }, 'change'],
  [{ getP50Ms: 50, getP99Ms: 2_000 }, 'keep'],
  [{ getP99Ms: 500, errors: 500 }, 'trade-off'],
])('a policy with %o means %s', (other, kind) => expect(advise({}, [other]).kind).toBe(kind));

it('a gain that may be chance is no advice', () => expect(advise({}, [{ getP99Ms: 500 }], false).kind).toBe('unsure'));

it("the proxy's own policy wins a tie, and only a tie", () => {
  const simple = { policy: 'simple', getP99Ms: 500 };
  expect(advise({}, [{ getP99Ms: 480 }, simple])).toMatchObject({ to: simple });
  expect(advise({}, [{ getP99Ms: 400 }, simple])).toMatchObject({ to: { policy: 'other' } });
});
