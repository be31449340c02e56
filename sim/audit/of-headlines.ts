import { answerComparison, type Problem } from '../../reports/compare/answer.ts';
import { sumOf } from '../base/collections.ts';
import { comparisonOf } from './in-process.ts';
import { drawIncident } from './properties/draw.ts';
import { type AuditedRun, checkAtLeast, checkEqual, type Property } from './properties/property.ts';

/** The census samples, so its times are off by this much. */
const SLACK_MS = 1_000;
const DENSE_RATE = 60;
/** Under dense traffic, more successes than this share disprove an outage. */
const MAX_SERVED_IN_OUTAGE = 0.2;

/** The kinds of problem that may lead an answer, by the worst thing that really happened. */
const MAY_LEAD = {
  lost: ['data-lost'],
  // The data of a process that never restarts counts as lost, although it is still on its disk.
  unreadable: ['data-lost', 'data-unreadable', 'outage'],
  failed: ['data-lost', 'data-unreadable', 'outage', 'requests-failed'],
  slow: ['data-lost', 'data-unreadable', 'outage', 'requests-failed', 'requests-slow'],
} satisfies Record<string, Problem['kind'][]>;

/**
 * Holds the problems that an answer finds against every request and the true state of the disks: each of them is true,
 * none is invented, and the worst comes first.
 */
export const WORST_FIRST: Property = {
  name: 'worst-first',
  share: 0.6,
  async judge({ record, scenario, random, followUp }) {
    if (record.longRun !== undefined) return undefined;
    const incident = drawIncident(random, scenario);
    const run = await followUp(incident);
    const records = [run.record];
    const { problems } = answerComparison({ comparison: comparisonOf(records, run.record.variant.name), records });
    const worst = worstEventOf(run);
    const kinds = problems.map(({ kind }) => kind);
    const found = [
      worst !== undefined && !MAY_LEAD[worst].some((kind) => kind === kinds[0]) && `${worst}, but found [${kinds}]`,
      failuresOf(run).length > 0 && !kinds.includes('requests-failed') && 'failed requests are left out',
      ...problems.flatMap((problem) => falseClaimsOf(problem, run)),
    ];
    if (found.some(Boolean) || !kinds.includes('outage') || incident['traffic.rate'] >= DENSE_RATE) return found;
    return [falseOutageOf(run, await followUp({ ...incident, 'traffic.rate': DENSE_RATE }))];
  },
};

function failuresOf({ truth }: AuditedRun) {
  return truth.requests.filter(({ isOk }) => !isOk);
}

function timeAwayMs({ truth: { objects } }: AuditedRun, untilMs = Infinity): number {
  const spans = objects.map(({ atMs, away }, i) => ({ away, ms: Math.min(untilMs, objects[i + 1]?.atMs ?? 0) - atMs }));
  return sumOf(spans, ({ away, ms }) => (away > 0 ? Math.max(0, ms) : 0));
}

/** The requests that took longer than the objective on gets, or else than twice the fastest answer. */
function slowRequestsOf({ truth, scenario }: AuditedRun) {
  const good = truth.requests.filter(({ isOk }) => isOk);
  const limitMs = scenario.slo['getP99Ms']?.max ?? 2 * Math.min(...good.map(({ latencyMs }) => latencyMs));
  return good.filter(({ latencyMs }) => latencyMs > limitMs);
}

function worstEventOf(run: AuditedRun): keyof typeof MAY_LEAD | undefined {
  const { truth, scenario } = run;
  const failed = failuresOf(run).length;
  const slow = slowRequestsOf(run);
  const isAllowed = 1 - failed / truth.requests.length >= (scenario.slo['availability']?.min ?? Infinity);
  const gets = truth.requests.filter(({ op, isOk }) => op === 'get' && isOk).length;
  const isMissed =
    'getP99Ms' in scenario.slo && gets >= 100 && slow.filter(({ op }) => op === 'get').length > gets / 50;
  if (truth.objects.some(({ destroyed }) => destroyed > 0)) return 'lost';
  if (truth.unreadKeys > 0 || timeAwayMs(run) >= 1_000 + SLACK_MS) return 'unreadable';
  if (failed > 0 && !isAllowed) return slow.length < 10 * failed ? 'failed' : 'slow';
  return isMissed ? 'slow' : undefined;
}

function hasDeparture({ scenario }: AuditedRun): boolean {
  return scenario.faults.some(({ kind }) => kind === 'drain' || kind === 'leave');
}

export function falseClaimsOf(problem: Problem, run: AuditedRun): (string | false)[] {
  const { truth, scenario } = run;
  switch (problem.kind) {
    case 'data-lost':
      return [checkAtLeast('blocks that are gone', Math.max(...truth.objects.map(({ away }) => away)), 1)];
    case 'data-unreadable':
      return [
        checkEqual(
          'time unreadable',
          problem.ms,
          timeAwayMs(run, problem.atLeast ? scenario.duration : Infinity),
          SLACK_MS,
        ),
        checkEqual('unread keys', problem.readBack?.unread ?? 0, truth.unreadKeys),
        timeAwayMs(run) + truth.unreadKeys === 0 && 'all data always had a reachable copy',
      ];
    case 'outage': {
      const ends = truth.requests.flatMap(({ isOk, calledMs, latencyMs }) => (isOk ? calledMs + latencyMs : []));
      const gapMs = Math.max(...[...ends, scenario.duration].map((ms, i) => ms - (ends[i - 1] ?? 0)));
      return [problem.isTotal && checkAtLeast('the longest time without a success', gapMs, problem.ms, 20)];
    }
    case 'requests-failed':
      return [
        checkEqual('failed requests', problem.requests, failuresOf(run).length),
        problem.isOfWrites !== failuresOf(run).every(({ op }) => op === 'put') && 'reads and writes are mixed up',
      ];
    case 'requests-slow':
      return [checkAtLeast('slow requests', slowRequestsOf(run).length, problem.requests)];
    case 'no-room':
    case 'too-few-hosts':
      return [truth.degraded.length === 0 && !hasDeparture(run) && 'no node was lost or drained'];
    case 'last-copy':
      return ['an ordinary run reports what only a long run can know'];
    case 'under-replicated': {
      // A new copy counts only once its node has taken over from the lost owner.
      const lacksOwner = truth.degraded.at(-1)?.endMs === Infinity;
      const sharesHost = run.record.crowding?.some(({ level }) => level === 'host');
      return [
        !lacksOwner &&
          !sharesHost &&
          checkAtLeast('blocks that lack a copy at the end', truth.objects.at(-1)?.short ?? 0, 1),
      ];
    }
  }
}

function falseOutageOf({ record }: AuditedRun, dense: AuditedRun): string | false {
  const { fromMs = 0, toMs = 0 } = record.outage ?? {};
  const sent = dense.truth.requests.filter(({ calledMs }) => calledMs >= fromMs && calledMs < toMs);
  const served = sent.filter(({ isOk, calledMs, latencyMs }) => isOk && calledMs + latencyMs < toMs);
  return (
    served.length > MAX_SERVED_IN_OUTAGE * sent.length && `${served.length} of ${sent.length} succeed in the outage`
  );
}
