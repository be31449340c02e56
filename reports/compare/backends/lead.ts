import type { Comparison, Forecast, LoggedBackends, LoggedStretch, RunRecord } from '../../../sim/record/schema.ts';
import { formatMs, formatNumber, formatPercent, shorten } from '../../answer/format.ts';
import type { Scorecard } from '../statistics/scorecard.ts';
import { adviceAsDecision, decideAdvice, isPolicyShown, type Replay } from './advice.ts';
import { describeAdvice } from './advice-words.ts';
import { forecastPolicies } from './forecasts.ts';
import { describeLog } from './log-words.ts';
import { backendNotices } from './notices.ts';

const MAX_ROWS = 8;

/** The answer of `compare backends`. */
export function summariseBackends({ backends: log, own }: Comparison, card: Scorecard, records: readonly RunRecord[]) {
  return log && summariseForecasts(log, card.baseline, forecastPolicies(log, card, records), own);
}

/**
 * Builds the advice and table of `compare backends` from a log and the forecasts for it.
 *
 * @param own - Custom balancers, which always get a row.
 */
export function summariseForecasts(
  log: LoggedBackends,
  policy: string,
  forecasts: readonly Forecast[],
  own: readonly string[] = [],
) {
  const replayOf = (name: Replay['name'], stretch: LoggedStretch, all: readonly Forecast[]): Replay[] =>
    all.filter((each) => each.policy === policy).map((current) => ({ ...stretch, name, current, forecasts: all }));
  const [first] = replayOf(log.usual === undefined ? 'whole' : 'worst', log, forecasts);
  if (first === undefined) return undefined;
  const replays = [
    first,
    ...(log.usual === undefined ? [] : replayOf('usual', log.usual, log.usual.forecasts)),
  ] as const;
  const advice = decideAdvice(log, replays);
  const decision = adviceAsDecision(advice, policy);
  const shows = (each: Forecast) => isPolicyShown(each.policy, advice, policy);
  const rows = replays.flatMap((replay) => {
    const row = (name: string, figures: LoggedStretch['logged']) =>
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
  const { headline, sentence, why } = describeAdvice(advice, log, replays);
  const ofLog = describeLog(log, replays, advice);
  return {
    kind: 'backends',
    headline,
    why: [...why, ...ofLog].slice(0, 2),
    notices: backendNotices(log, advice, policy),
    decision,
    best: decision.best,
    withheld: forecasts.filter((each) => !shows(each)).map((each) => each.policy),
    sentences: [sentence, ...why, ...ofLog],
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

function policyRow(name: string, { getP50Ms, getP99Ms, errors, shares }: LoggedStretch['logged'], log: LoggedStretch) {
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
