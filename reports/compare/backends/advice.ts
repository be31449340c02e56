import type { Mismatch, MismatchCause } from '../../../sim/notices/backends.ts';
import {
  type BackendModelOfPeriod,
  isLatency,
  type PolicyForecast,
  type ProxyLogAnalysis,
  type Sign,
} from '../../../sim/record/schema.ts';
import type { Decision } from '../decision/decide.ts';
import { compareReplayWithLog, improvedFigures } from './forecasts.ts';
import { isHashPolicy, makesForecastOptimistic, voidsAllForecasts } from './voiding.ts';

/** One stretch of a proxy's log, with the forecast of each policy for that stretch. */
export interface LogPeriodWithForecasts extends BackendModelOfPeriod {
  readonly name: 'whole' | 'worst' | 'usual';
  readonly current: PolicyForecast;
  readonly forecasts: readonly PolicyForecast[];
}

/** A policy that beats the current policy, with the stretch of the log and the figures in which it does. */
interface Gain {
  readonly to: PolicyForecast;
  readonly stretch: LogPeriodWithForecasts['name'];
  readonly figures: readonly string[];
}

/**
 * The decision of `compare backends`, from which the headline, the recommendation and the figures to show all follow.
 */
export type Advice =
  | { readonly kind: 'diagnosis'; readonly sign: Sign; readonly forecastsHold: boolean }
  | {
      readonly kind: 'mismatch';
      readonly stretch: LogPeriodWithForecasts['name'];
      readonly mismatches: readonly Mismatch[];
      readonly cause: MismatchCause;
    }
  | { readonly kind: 'keep' }
  /** A policy that does not hash looks faster, but no log shows how the switch would affect the backends' caches. */
  | { readonly kind: 'trial'; readonly policy: string }
  /**
   * A policy beats the current one. `unsure`: the gain may be chance. `trade-off`: the policy fails more requests.
   * `harm`: the policy is worse in the log's other stretch.
   */
  | ({ readonly kind: (typeof GRADES)[number] } & Gain);

const GRADES = ['change', 'unsure', 'harm', 'trade-off'] as const;
/**
 * If a forecast is only a best case, the policy is recommended only if its p99 is at most this share of today's p99.
 */
const MAX_BEST_CASE_P99_SHARE = { polls: 0.5, balancers: 0.75 };
/** With fewer requests than this, a replay's p99 often differs from the log's by chance. */
const MIN_REQUESTS_FOR_P99 = 2_000;
const MAX_RING_SKEW = 0.3;

/**
 * Decides what to advise. A problem diagnosed in the log comes before any forecast, and forecasts count only if the
 * replay of the current policy matches the log in every stretch.
 */
export function decideAdvice(
  log: ProxyLogAnalysis,
  replays: readonly [LogPeriodWithForecasts, ...LogPeriodWithForecasts[]],
): Advice {
  const voiding = log.signs.find(voidsAllForecasts);
  if (voiding !== undefined) return { kind: 'diagnosis', sign: voiding, forecastsHold: false };
  const [mismatch] = replays.flatMap((replay) => findReplayMismatch(replay, log) ?? []);
  const bounding = log.signs.findLast(makesForecastOptimistic);
  const urgent = log.signs.find((sign) => !makesForecastOptimistic(sign));
  if (urgent !== undefined) return { kind: 'diagnosis', sign: urgent, forecastsHold: !mismatch && !bounding };
  if (mismatch !== undefined) return mismatch;
  const choice = choosePolicy(log, replays);
  if ('to' in choice && abandonsHashing(replays[0].current.policy, choice.to.policy))
    return { kind: 'trial', policy: choice.to.policy };
  if (bounding === undefined || ('to' in choice && isGainLargeEnough(choice, log, replays))) return choice;
  return { kind: 'diagnosis', sign: bounding, forecastsHold: false };
}

/** Converts the advice into the `Decision` that every comparison has. */
export function adviceAsDecision(advice: Advice, current: string): Decision {
  const open = { figure: 'getP99Ms', best: [], leaders: [], against: null, claims: [], caveats: [] };
  if (advice.kind === 'keep') return { ...open, kind: 'winner', best: [current], leaders: [current] };
  if (advice.kind !== 'change') return { ...open, kind: 'undecided' };
  const { policy, surelyBetterIn } = advice.to;
  const figures = advice.figures.filter((figure) => surelyBetterIn.includes(figure));
  const claims = figures.map((figure) => ({ figure, better: policy, worse: current }));
  const best = [policy];
  return { ...open, kind: 'winner', figure: figures[0] ?? null, best, leaders: best, against: current, claims };
}

export function hasReliableForecast(advice: Advice): boolean {
  return advice.kind === 'diagnosis' ? advice.forecastsHold : advice.kind !== 'mismatch' && advice.kind !== 'trial';
}

/** Whether the figures of a policy may be shown. */
export function mayPrintPolicyFigures(policy: string, advice: Advice, current: string): boolean {
  if (policy === current) return true;
  if (advice.kind === 'mismatch' || abandonsHashing(current, policy)) return false;
  return advice.kind !== 'diagnosis' || advice.forecastsHold;
}

function abandonsHashing(current: string, policy: string): boolean {
  return isHashPolicy(current) && !isHashPolicy(policy);
}

/**
 * Chooses the policy to advise. A significant gain without drawbacks comes first, and the worst stretch before the
 * usual.
 */
function choosePolicy({ directives }: ProxyLogAnalysis, replays: readonly LogPeriodWithForecasts[]): Advice {
  const offers = replays.flatMap((replay) => gainingPolicies(replay, replays));
  const [first] = GRADES.flatMap((grade) => offers.filter(({ kind }) => kind === grade));
  if (first === undefined) return { kind: 'keep' };
  const { requests = 1 } = replays.find(({ name }) => name === first.stretch) ?? {};
  const rivals = offers.filter(({ kind, stretch }) => kind === first.kind && stretch === first.stretch);
  const unbeaten = rivals.filter(({ to }) =>
    rivals.every((other) => improvedFigures(other.to, to, requests).length === 0),
  );
  // Among equally good policies, prefer those that the proxy has built in, the simplest first.
  const [own] = Object.keys(directives).flatMap((name) => unbeaten.filter(({ to }) => to.policy === name));
  return own ?? unbeaten[0] ?? first;
}

/** The policies that beat the current policy in a stretch, the lowest p99 first. */
function gainingPolicies(replay: LogPeriodWithForecasts, all: readonly LogPeriodWithForecasts[]) {
  const { current, forecasts, requests, name: stretch } = replay;
  const harms = (policy: string, other: LogPeriodWithForecasts) => {
    const there = other.forecasts.find((each) => each.policy === policy);
    return there === undefined || improvedFigures(other.current, there, other.requests).length > 0;
  };
  const gradeOf = (
    to: PolicyForecast,
    gains: readonly string[],
    losses: readonly string[],
  ): (typeof GRADES)[number] => {
    if (losses.includes('availability')) return 'trade-off';
    if (all.some((other) => other !== replay && harms(to.policy, other))) return 'harm';
    return gains.some((figure) => to.surelyBetterIn.includes(figure)) ? 'change' : 'unsure';
  };
  return forecasts
    .toSorted((a, b) => a.getP99Ms - b.getP99Ms)
    .flatMap((to) => {
      const figures = improvedFigures(to, current, requests);
      const losses = improvedFigures(current, to, requests);
      if (figures.length === 0 || losses.includes('getP99Ms')) return [];
      return { kind: gradeOf(to, figures, losses), to, stretch, figures };
    });
}

/**
 * Whether a gain is large enough to survive wrong counts of open requests. That takes a slow backend, whose backlog
 * shows even in wrong counts. A smaller gain may turn into a loss.
 */
function isGainLargeEnough(
  { to, stretch }: Gain,
  { signs }: ProxyLogAnalysis,
  replays: readonly LogPeriodWithForecasts[],
): boolean {
  const most = MAX_BEST_CASE_P99_SHARE[signs.some(({ kind }) => kind === 'long-connections') ? 'polls' : 'balancers'];
  return replays.some(
    ({ name, backends, logged, current }) =>
      name === stretch &&
      backends.some(({ slow }) => slow.length > 0) &&
      to.getP99Ms <= most * Math.min(logged.getP99Ms, current.getP99Ms),
  );
}

function findReplayMismatch(replay: LogPeriodWithForecasts, log: ProxyLogAnalysis): Advice | undefined {
  // Several independent balancers cause more queueing than the single balancer of the replay, so expect a faster
  // replay.
  const isExpected = ({ figure, logged, replayed }: Mismatch) =>
    log.signs.some(({ kind }) => kind === 'several-balancers') && isLatency(figure) && replayed < logged;
  // HAProxy's random policy draws from a ring with 16 points per unit of weight, so its shares are somewhat uneven.
  const isOfRing = ({ figure, logged, replayed }: Mismatch) =>
    log.proxy === 'HAProxy' &&
    replay.current.policy === 'random-two' &&
    figure === 'share' &&
    Math.abs(logged / replayed - 1) < MAX_RING_SKEW;
  // Log and replay each draw their shares by chance, so they may differ by three standard errors of two such draws.
  const isChance = ({ figure, logged, replayed }: Mismatch) =>
    replay.current.policy === 'random' &&
    figure === 'share' &&
    Math.abs(logged - replayed) < 3 * Math.sqrt((2 * replayed * (1 - replayed)) / replay.requests);
  const mismatches = compareReplayWithLog(replay, replay.current).filter(
    (each) => !isExpected(each) && !isOfRing(each) && !isChance(each),
  );
  const cause =
    log.suspects.find(voidsAllForecasts) ??
    (mismatches.length > 0 ? guessMismatchCause(mismatches, replay, log) : undefined);
  return cause && { kind: 'mismatch', stretch: replay.name, mismatches, cause };
}

function guessMismatchCause(
  mismatches: readonly Mismatch[],
  { current, allSlow, requests }: LogPeriodWithForecasts,
  log: ProxyLogAnalysis,
): MismatchCause {
  const misses = (name: Mismatch['figure']) => mismatches.some(({ figure }) => figure === name);
  const ofErrors = log.suspects.find((suspect) => 'count' in suspect);
  if (misses('errors') && ofErrors !== undefined) return ofErrors;
  if (misses('share') && !misses('errors')) return { kind: isHashPolicy(current.policy) ? 'ring' : 'weights' };
  const ofTimes = log.suspects.find((suspect) => !('count' in suspect));
  if (ofTimes !== undefined) return ofTimes;
  if (allSlow.length > 0) return { kind: 'all-slow' };
  return { kind: log.hasWholeSeconds ? 'whole-seconds' : requests < MIN_REQUESTS_FOR_P99 ? 'few' : 'unknown' };
}
