import { quantile } from 'simple-statistics';
import { noticeIf } from '../../input/notices.ts';
import type { Notice } from '../../notices/notice.ts';
import type { BackendModelOfPeriod, ProxyLogAnalysis } from '../../record/schema.ts';
import { defaultsNotice } from './defaults.ts';
import type { Fit } from './fit/fit.ts';
import { periodsWhenAllWereSlow } from './fit/service-time.ts';
import type { Period } from './log/period.ts';
import { isServed, latencyOf } from './log/proxied-request.ts';
import type { ProxyLog } from './log/read-log.ts';
import { policyDirectives } from './proxies.ts';
import { backendNodeId } from './scenario.ts';
import type { Findings } from './signs/diagnose.ts';

/** Summarises the log and its fit for the report. */
export function summaryOf(
  log: ProxyLog,
  fit: Fit,
  scenario: string,
  findings: Findings,
  ofPolicy: readonly Notice[],
): ProxyLogAnalysis {
  const { proxy, hasWholeSeconds, requests, notices } = log;
  const { tries, ...rules } = fit.rules;
  const hasWorkers = findings.signs.some(({ kind }) => kind === 'several-balancers');
  const isEarly = requests.some(({ openAtHeader }) => openAtHeader !== undefined);
  return {
    proxy,
    hasWholeSeconds,
    rules,
    ...summarizeStretch(log, fit, scenario),
    ...policyDirectives(proxy, hasWorkers),
    ...findings,
    notes: [],
    notices: [...notices, ...ofPolicy, defaultsNotice(proxy), ...noticeIf(isEarly, 'times-to-header', {})],
  };
}

export function summarizeStretch(
  { requests, clockMs }: ProxyLog,
  { backends, durationMs }: Fit,
  scenario: string,
): BackendModelOfPeriod {
  const answered = requests.filter(isServed);
  const times = answered.map(latencyOf);
  const served = Map.groupBy(answered, ({ attempts }) => attempts.at(-1)?.backend);
  const period = ({ fromMs, untilMs }: Period) => ({ fromMs: Math.round(fromMs), untilMs: Math.round(untilMs) });
  return {
    scenario,
    clockMs,
    durationMs,
    requests: requests.length,
    allSlow: periodsWhenAllWereSlow(backends.map(({ service }) => service)).map(period),
    logged: {
      getP50Ms: quantile(times, 0.5),
      getP99Ms: quantile(times, 0.99),
      errors: requests.length - answered.length,
      shares: backends.map(({ name }) => (served.get(name)?.length ?? 0) / answered.length),
    },
    backends: backends.map(({ name, weight, slots, hasQueued, service, slow, outages, absences }, i) => ({
      name,
      node: backendNodeId(i),
      weight,
      slots,
      hasQueued,
      serviceMs: service.meanMs,
      slow: slow.map((each) => ({ ...period(each), factor: each.factor })),
      outages: outages.map((outage) => ({ ...period(outage), share: outage.share })),
      absences: absences.map(period),
    })),
  };
}
