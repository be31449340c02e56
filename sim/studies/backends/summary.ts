import { quantile, sum } from 'simple-statistics';
import { groupBy, mapValues } from '../../collections.ts';
import type { LoggedBackends } from '../../record/schema.ts';
import type { Fit } from './fit/fit.ts';
import { commonSpells } from './fit/service-time.ts';
import { isAnswered, type Period } from './fit/visits.ts';
import type { ProxyLog } from './log/read-log.ts';
import { PROXIES } from './proxies.ts';
import { nodeOf } from './scenario.ts';

/** What the report needs of the log and its fit. */
export function summaryOf(log: ProxyLog, { backends, rules, durationMs }: Fit, scenario: string): LoggedBackends {
  const { proxy, requests, clockMs, hasWholeSeconds, notes } = log;
  const answered = requests.filter(({ attempts }) => attempts.slice(-1).every(isAnswered));
  const times = answered.map(({ waitMs = 0, attempts }) => waitMs + sum(attempts.map(({ tookMs }) => tookMs)));
  const served = groupBy(answered, ({ attempts }) => attempts.at(-1)?.backend);
  const period = ({ fromMs, untilMs }: Period) => ({ fromMs: Math.round(fromMs), untilMs: Math.round(untilMs) });
  return {
    ...{ proxy, scenario, clockMs, durationMs, hasWholeSeconds, rules, notes: [...notes] },
    section: PROXIES[proxy].section,
    directives: mapValues(PROXIES[proxy].policies, ({ lines }) => [...lines]),
    requests: requests.length,
    allSlow: commonSpells(backends.map(({ service }) => service)).map(period),
    logged: {
      getP50Ms: quantile(times, 0.5),
      getP99Ms: quantile(times, 0.99),
      errors: requests.length - answered.length,
      shares: backends.map(({ name }) => (served.get(name)?.length ?? 0) / answered.length),
    },
    backends: backends.map(({ name, weight, slots, hasQueued, service, slow, outages, absences }, i) => ({
      ...{ name, node: nodeOf(i), weight, slots, hasQueued, serviceMs: service.meanMs },
      slow: slow.map((spell) => ({ ...period(spell), factor: spell.factor })),
      outages: outages.map((outage) => ({ ...period(outage), share: outage.share })),
      absences: absences.map(period),
    })),
  };
}
