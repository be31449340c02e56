import { ln } from '../../../base/math.ts';
import type { SignOf } from '../../../record/schema.ts';
import { changePoints } from '../fit/change-points.ts';
import type { Visit } from '../fit/visits.ts';
import { isWithin } from '../log/period.ts';
import { isClientErrorStatus } from '../log/proxied-request.ts';
import { isUnusualAnswer, typicalAnswer, usualAnswers } from './answer-kinds.ts';
import { type ByBackend, shareOf } from './measures.ts';

/**
 * A backend is failing if its failure share exceeds the others' by this much, with a log-likelihood ratio of
 * MIN_EVIDENCE.
 */
const MIN_EXCESS = 0.05;
const MIN_EVIDENCE = 18;
/** Unusual answers count as a fault only if they take less than this share of the typical latency. */
const MAX_TIME_SHARE = 0.5;

/**
 * Finds failing backends: those that refuse requests which their peers serve, those that give much faster and different
 * answers, and those that still return errors at the end of the log. An outage that is over is not reported, since the
 * replay models it.
 */
export function failingBackends(backends: ByBackend, clockMs: number): readonly SignOf<'failing-backend'>[] {
  const isError = ({ outcome, isRetried }: Visit) => outcome === 'failed' && !isRetried;
  const usualFor = usualAnswers(backends);
  const isOdd = (visit: Visit) => isUnusualAnswer(visit, usualFor(visit));
  const isFast = ({ failed }: Run) =>
    shareOf(failed, (visit) => visit.tookMs < MAX_TIME_SHARE * (usualFor(visit)?.tookMs ?? 0)) > 0.5;
  const fastOf = ({ failed, status }: Run) => {
    const answers = failed.filter((visit) => visit.status === status);
    const usual = answers.flatMap((visit) => usualFor(visit) ?? []).sort((a, b) => a.tookMs - b.tookMs);
    const { bytes, tookMs } = typicalAnswer(answers);
    const others = usual[usual.length >> 1];
    return others && { bytes, tookMs, others };
  };
  return backends.flatMap((visits): SignOf<'failing-backend'>[] => {
    const others = backends.filter((each) => each !== visits).flat();
    const lasts = (run: Run) => run.isLast && shareOf(others, ({ atMs }) => atMs > run.untilMs) < 0.05;
    const refusing = failingRuns(visits, others, isClientErrorStatus)[0];
    const hollow = refusing === undefined ? failingRuns(visits, others, isOdd).find(isFast) : undefined;
    const run = refusing ?? hollow ?? failingRuns(visits, others, isError).find(lasts);
    if (run === undefined) return [];
    const { backend, status, share, othersShare, fromMs, untilMs, isAll } = run;
    const during = isAll ? null : { fromMs: clockMs + fromMs, untilMs: clockMs + untilMs };
    const isReplayed = run !== refusing && run !== hollow;
    const fast = hollow && fastOf(hollow);
    return [
      { kind: 'failing-backend', backend, status, share, othersShare, during, isReplayed, ...(fast && { fast }) },
    ];
  });
}

type Run = ReturnType<typeof failingRuns>[number];

/** Finds the runs of requests in which a backend failed more often than its peers did, strongest evidence first. */
function failingRuns(visits: readonly Visit[], others: readonly Visit[], fails: (visit: Visit) => boolean) {
  const cuts = changePoints(visits.map((visit) => Number(fails(visit))));
  const runs = [0, ...cuts].flatMap((from, i) => {
    const own = visits.slice(from, cuts[i]);
    const failed = own.filter(fails);
    const [first] = failed;
    if (first === undefined) return [];
    const period = { fromMs: own[0]?.atMs ?? 0, untilMs: (own.at(-1)?.atMs ?? 0) + 1 };
    const peers = others.filter(({ atMs }) => isWithin(period, atMs));
    const entropy = (group: readonly Visit[]) => group.length * entropyOf(shareOf(group, fails));
    const evidence = entropy([...own, ...peers]) - entropy(own) - entropy(peers);
    if (shareOf(own, fails) - shareOf(peers, fails) < MIN_EXCESS || evidence < MIN_EVIDENCE) return [];
    const [most] = [...new Set(failed.map(({ status }) => status))]
      .map((status) => {
        const failsSo = (visit: Visit) => fails(visit) && visit.status === status;
        return { status, share: shareOf(own, failsSo), othersShare: shareOf(peers, failsSo) };
      })
      .sort((a, b) => b.share - b.othersShare - (a.share - a.othersShare));
    const place = { isLast: i === cuts.length, isAll: cuts.length === 0 };
    return most === undefined ? [] : { ...period, ...place, ...most, backend: first.backend, evidence, failed };
  });
  return runs.sort((a, b) => b.evidence - a.evidence);
}

function entropyOf(share: number): number {
  return -(share * ln(share) + (1 - share) * ln(1 - share)) || 0;
}
