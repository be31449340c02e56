import type { Cause, Mismatch } from '../../../sim/notices/backends.ts';
import type { Forecast, LoggedBackends, LoggedStretch, Sign } from '../../../sim/record/schema.ts';
import type { Decision } from '../decision/decide.ts';
import { compareReplayWithLog, improvedFigures } from './forecasts.ts';
import { isHashPolicy, makesForecastOptimistic, voidsAllForecasts } from './voiding.ts';

/** A stretch of the log under each policy. */
export interface Replay extends LoggedStretch {
  readonly name: 'whole' | 'worst' | 'usual';
  readonly current: Forecast;
  readonly forecasts: readonly Forecast[];
}

/** A policy, the stretch in which it is better, and in which figures. */
interface Gain {
  readonly to: Forecast;
  readonly stretch: Replay['name'];
  readonly figures: readonly string[];
}

/** The one decision of `compare backends`. Headline, `kind`, `best` and the figures to show all follow from it. */
export type Advice =
  | { readonly kind: 'diagnosis'; readonly sign: Sign; readonly forecastsHold: boolean }
  | {
      readonly kind: 'mismatch';
      readonly stretch: Replay['name'];
      readonly mismatches: readonly Mismatch[];
      readonly cause: Cause;
    }
  | { readonly kind: 'keep' }
  /** Leaving a hash looks better, but no log shows what that does to caches. */
  | { readonly kind: 'trial'; readonly policy: string }
  /** `unsure`: the gain may be chance. `trade-off`: it fails more requests. `harm`: it loses in the other stretch. */
  | ({ readonly kind: (typeof GRADES)[number] } & Gain);

const GRADES = ['change', 'unsure', 'harm', 'trade-off'] as const;
/** Where a forecast is only a best case, its p99 may be at most this share of today's. */
const MAX_BEST_CASE_P99_SHARE = { polls: 0.5, balancers: 0.75 };
/** With fewer requests, a p99 often misses by chance. */
const MIN_REQUESTS_FOR_P99 = 2_000;
const MAX_RING_SKEW = 0.3;

/** Signs come before any forecast, and a forecast counts only if each replay matches its stretch. */
export function decideAdvice(log: LoggedBackends, replays: readonly [Replay, ...Replay[]]): Advice {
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

/** The advice in the terms of every comparison. */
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

export function hasForecast(advice: Advice): boolean {
  return advice.kind === 'diagnosis' ? advice.forecastsHold : advice.kind !== 'mismatch' && advice.kind !== 'trial';
}

/** Whether the figures of a policy may be shown. */
export function isPolicyShown(policy: string, advice: Advice, current: string): boolean {
  if (policy === current) return true;
  if (advice.kind === 'mismatch' || abandonsHashing(current, policy)) return false;
  return advice.kind !== 'diagnosis' || advice.forecastsHold;
}

function abandonsHashing(current: string, policy: string): boolean {
  return isHashPolicy(current) && !isHashPolicy(policy);
}

/** A gain counts if it is beyond chance and larger than real runs differ. The worst stretch comes first. */
function choosePolicy({ directives }: LoggedBackends, replays: readonly Replay[]): Advice {
  const offers = replays.flatMap((replay) => gainingPolicies(replay, replays));
  const [first] = GRADES.flatMap((grade) => offers.filter(({ kind }) => kind === grade));
  if (first === undefined) return { kind: 'keep' };
  const { requests = 1 } = replays.find(({ name }) => name === first.stretch) ?? {};
  const rivals = offers.filter(({ kind, stretch }) => kind === first.kind && stretch === first.stretch);
  const unbeaten = rivals.filter(({ to }) =>
    rivals.every((other) => improvedFigures(other.to, to, requests).length === 0),
  );
  // Among equals, the proxy's own policies come first, the simplest before the others.
  const [own] = Object.keys(directives).flatMap((name) => unbeaten.filter(({ to }) => to.policy === name));
  return own ?? unbeaten[0] ?? first;
}

/** The policies that gain in a stretch, the lowest p99 first. */
function gainingPolicies(replay: Replay, all: readonly Replay[]) {
  const { current, forecasts, requests, name: stretch } = replay;
  const harms = (policy: string, other: Replay) => {
    const there = other.forecasts.find((each) => each.policy === policy);
    return there === undefined || improvedFigures(other.current, there, other.requests).length > 0;
  };
  const gradeOf = (to: Forecast, gains: readonly string[], losses: readonly string[]): (typeof GRADES)[number] => {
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

/** A slow backend piles up enough requests to show even in counts that are off. A smaller gain may turn into a loss. */
function isGainLargeEnough({ to, stretch }: Gain, { signs }: LoggedBackends, replays: readonly Replay[]): boolean {
  const most = MAX_BEST_CASE_P99_SHARE[signs.some(({ kind }) => kind === 'long-connections') ? 'polls' : 'balancers'];
  return replays.some(
    ({ name, backends, logged, current }) =>
      name === stretch &&
      backends.some(({ slow }) => slow.length > 0) &&
      to.getP99Ms <= most * Math.min(logged.getP99Ms, current.getP99Ms),
  );
}

function findReplayMismatch(replay: Replay, log: LoggedBackends): Advice | undefined {
  // Several rotations queue more than the one that is replayed.
  const isExpected = ({ figure, logged, replayed }: Mismatch) =>
    log.signs.some(({ kind }) => kind === 'several-balancers') && figure.endsWith('Ms') && replayed < logged;
  // HAProxy draws from a ring of 16 points for each unit of weight, which is uneven.
  const isOfRing = ({ figure, logged, replayed }: Mismatch) =>
    log.proxy === 'HAProxy' &&
    replay.current.policy === 'random-two' &&
    figure === 'share' &&
    Math.abs(logged / replayed - 1) < MAX_RING_SKEW;
  const mismatches = compareReplayWithLog(replay, replay.current).filter(
    (each) => !isExpected(each) && !isOfRing(each),
  );
  const cause =
    log.suspects.find(voidsAllForecasts) ??
    (mismatches.length > 0 ? guessMismatchCause(mismatches, replay, log) : undefined);
  return cause && { kind: 'mismatch', stretch: replay.name, mismatches, cause };
}

function guessMismatchCause(
  mismatches: readonly Mismatch[],
  { current, allSlow, requests }: Replay,
  log: LoggedBackends,
): Cause {
  const misses = (name: Mismatch['figure']) => mismatches.some(({ figure }) => figure === name);
  const ofErrors = log.suspects.find((suspect) => 'count' in suspect);
  if (misses('errors') && ofErrors !== undefined) return ofErrors;
  if (misses('share') && !misses('errors')) return { kind: isHashPolicy(current.policy) ? 'ring' : 'weights' };
  const ofTimes = log.suspects.find((suspect) => !('count' in suspect));
  if (ofTimes !== undefined) return ofTimes;
  if (allSlow.length > 0) return { kind: 'all-slow' };
  return { kind: log.hasWholeSeconds ? 'whole-seconds' : requests < MIN_REQUESTS_FOR_P99 ? 'few' : 'unknown' };
}
