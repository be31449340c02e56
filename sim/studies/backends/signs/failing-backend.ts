import { ln } from '../../../math.ts';
import type { Sign } from '../../../record/schema.ts';
import { changePoints } from '../fit/change-points.ts';
import type { Visit } from '../fit/visits.ts';
import { isWithin } from '../log/period.ts';
import { isRefusal } from '../log/proxied-request.ts';
import { type ByBackend, shareOf } from './measures.ts';

/** By so much a backend's share of failures must exceed that of the others, and with this log-likelihood ratio. */
const MIN_EXCESS = 0.05;
const MIN_EVIDENCE = 18;

/**
 * Backends that refuse requests which the others serve, at any time, and those that still pass errors to clients at the
 * end. An outage that is over needs no diagnosis, since the replay has it.
 */
export function failingBackends(backends: ByBackend, clockMs: number): readonly Sign[] {
  const isError = ({ outcome, isRetried }: Visit) => outcome === 'failed' && !isRetried;
  return backends.flatMap((visits): Sign[] => {
    const others = backends.filter((each) => each !== visits).flat();
    const lasts = (run: Run) => run.isLast && shareOf(others, ({ atMs }) => atMs > run.untilMs) < 0.05;
    const refusing = failingRuns(visits, others, isRefusal)[0];
    const run = refusing ?? failingRuns(visits, others, isError).find(lasts);
    if (run === undefined) return [];
    const { backend, status, share, othersShare, fromMs, untilMs, isAll } = run;
    const during = isAll ? null : { fromMs: clockMs + fromMs, untilMs: clockMs + untilMs };
    return [{ kind: 'failing-backend', backend, status, share, othersShare, during, isReplayed: run !== refusing }];
  });
}

type Run = ReturnType<typeof failingRuns>[number];

/** The runs of visits that failed more often than the others did meanwhile, the surest first. */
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
    return most === undefined ? [] : { ...period, ...place, ...most, backend: first.backend, evidence };
  });
  return runs.sort((a, b) => b.evidence - a.evidence);
}

function entropyOf(share: number): number {
  return -(share * ln(share) + (1 - share) * ln(1 - share)) || 0;
}
