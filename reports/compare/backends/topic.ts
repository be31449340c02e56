import type {
  BackendModelOfPeriod,
  Comparison,
  PolicyForecast,
  ProxyLogAnalysis,
  RunRecord,
} from '../../../sim/record/schema.ts';
import { formatMs, formatNumber, formatPercent, shorten } from '../../answer/format.ts';
import type { Scorecard } from '../statistics/scorecard.ts';
import {
  type Advice,
  adviceAsDecision,
  decideAdvice,
  hasReliableForecast,
  type LogPeriodWithForecasts,
  mayPrintPolicyFigures,
} from './advice.ts';
import { backendEvents } from './events.ts';
import { finding } from './findings.ts';
import { compareReplayWithLog, forecastPolicies } from './forecasts.ts';
import { backendNotices, diagnosisFacts, mismatchNotice } from './notices.ts';
import { makesForecastOptimistic } from './voiding.ts';

const MAX_ROWS = 8;

/** The answer of `compare backends`. */
export function adviseOnBalancingPolicy(
  { backends: log, own }: Comparison,
  scorecard: Scorecard,
  records: readonly RunRecord[],
) {
  return log && adviseFromForecasts(log, scorecard.baseline, forecastPolicies(log, scorecard, records), own);
}

/**
 * Builds the advice and table of `compare backends` from a log and the forecasts for it.
 *
 * @param own - Custom balancers, which always get a row.
 */
export function adviseFromForecasts(
  log: ProxyLogAnalysis,
  policy: string,
  forecasts: readonly PolicyForecast[],
  own: readonly string[] = [],
) {
  const replayOf = (
    name: LogPeriodWithForecasts['name'],
    stretch: BackendModelOfPeriod,
    all: readonly PolicyForecast[],
  ): LogPeriodWithForecasts[] =>
    all.filter((each) => each.policy === policy).map((current) => ({ ...stretch, name, current, forecasts: all }));
  const [first] = replayOf(log.usual === undefined ? 'whole' : 'worst', log, forecasts);
  if (first === undefined) return undefined;
  const replays = [
    first,
    ...(log.usual === undefined ? [] : replayOf('usual', log.usual, log.usual.forecasts)),
  ] as const;
  const advice = decideAdvice(log, replays);
  const decision = adviceAsDecision(advice, policy);
  const shows = (each: PolicyForecast) => mayPrintPolicyFigures(each.policy, advice, policy);
  const rows = replays.flatMap((replay) => {
    const row = (name: string, figures: BackendModelOfPeriod['logged']) =>
      policyRow(replay.name === 'whole' ? name : `${replay.name}: ${name}`, figures, replay);
    const others = replay.forecasts
      .filter((each) => each !== replay.current && shows(each))
      .sort((a, b) => a.getP99Ms - b.getP99Ms)
      .filter(
        (each, i) => i < MAX_ROWS || each.policy in log.directives || [...own, ...decision.best].includes(each.policy),
      );
    return [
      row(`${policy}, logged`, replay.logged),
      // Hide the replay's row if the replay does not model the diagnosed problem.
      ...(advice.kind === 'diagnosis' && !advice.forecastsHold ? [] : [row(`${policy}, replayed`, replay.current)]),
      ...others.map((each) => row(each.policy, each)),
    ];
  });
  const { verdict, findings } = findingsOfAdvice(advice, log, policy, replays);
  const matches =
    hasReliableForecast(advice) && replays.every((each) => compareReplayWithLog(each, each.current).length === 0);
  const events = backendEvents(log)
    .sort((a, b) => b.untilMs - b.fromMs - (a.untilMs - a.fromMs))
    .map((event) => finding('event', event));
  const isCalm = events.length === 0 && log.signs.length === 0 && advice.kind !== 'mismatch';
  const isDiagnosed = advice.kind === 'diagnosis' || advice.kind === 'mismatch';
  return {
    kind: 'backends',
    role: 'question' as const,
    verdict,
    findings: [...findings, ...(isDiagnosed ? [] : events), ...(isCalm ? [finding('no-event', log)] : [])],
    details: [...(isDiagnosed ? events : []), finding('replayed', { log, replays, matches })],
    notices: backendNotices(log, advice, policy),
    decision,
    best: decision.best,
    withheld: forecasts.filter((each) => !shows(each)).map((each) => each.policy),
    table: { head: ['Policy', 'p50', 'p99', 'Errors', 'Busiest backend'], rows },
    facts: {
      advice,
      signs: log.signs,
      unseen: log.unseen,
      directives: advice.kind === 'change' ? log.directives[advice.to.policy] : undefined,
      logged: log.logged,
      forecasts: forecasts.filter(shows),
      usual: log.usual && { logged: log.usual.logged, forecasts: log.usual.forecasts.filter(shows) },
    },
  };
}

function findingsOfAdvice(
  advice: Advice,
  log: ProxyLogAnalysis,
  current: string,
  replays: readonly LogPeriodWithForecasts[],
) {
  switch (advice.kind) {
    case 'diagnosis': {
      const facts = diagnosisFacts(advice.sign, log);
      const hasZone = advice.sign.kind === 'several-balancers' && log.proxy === 'nginx';
      const policies = advice.sign.kind === 'cache' ? ['hash'] : hasZone ? ['least-conn'] : [];
      const toTry = policies.filter((policy) => policy in log.directives).map((policy) => ({ policy, log }));
      return {
        verdict: finding('diagnosis', facts),
        findings: [finding('evidence', facts), finding('cure', { ...facts, toTry })],
      };
    }
    case 'mismatch':
      return { verdict: finding('mismatch', mismatchNotice(advice, current)), findings: [] };
    case 'keep':
      return { verdict: finding('keep', current), findings: [finding('no-gain', { policy: current, log })] };
    case 'trial': {
      const { policy } = advice;
      return {
        verdict: finding('trial', current),
        findings: [finding('looks-faster', policy), finding('setting', { policy, log })],
      };
    }
    default: {
      const { kind, stretch } = advice;
      const { policy } = advice.to;
      const gain = finding('gain', {
        policy,
        replays: replays.toSorted((a, b) => Number(b.name === stretch) - Number(a.name === stretch)),
        isBestCase: log.signs.some(makesForecastOptimistic),
      });
      const isAdvised = kind === 'change' || kind === 'unsure';
      return {
        verdict: finding(kind, policy),
        findings: isAdvised ? [gain, finding('setting', { policy, log })] : [gain],
      };
    }
  }
}

function policyRow(
  name: string,
  { getP50Ms, getP99Ms, errors, shares }: BackendModelOfPeriod['logged'],
  log: BackendModelOfPeriod,
) {
  const most = Math.max(...shares);
  const busiest = `${shorten(log.backends[shares.indexOf(most)]?.name ?? '', 24)}, ${formatPercent(most)}`;
  const isEven = most - Math.min(...shares) < 0.05 * most;
  return [
    name,
    formatMs(getP50Ms),
    formatMs(getP99Ms),
    formatNumber(Math.round(errors)),
    isEven ? 'all equal' : busiest,
  ];
}
