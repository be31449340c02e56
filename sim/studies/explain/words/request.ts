import { styleText } from 'node:util';
import { sum } from 'simple-statistics';
import { countWithNoun, formatMs, shorten } from '../../../../reports/answer/format.ts';
import { fittedTable, wrapText } from '../../../../reports/export/terminal.ts';
import { isLongRun } from '../../../experiment/real-size.ts';
import type { CriticalPathStep, PickCall, SlowestRequest } from '../../../experiment/replay/result.ts';
import type { ClusterSpec } from '../../../experiment/schema/scenario-schema.ts';
import type { ReplayedTrial } from '../explain.ts';
import { firstLinesIndented, fitToLine, formatMoment, nodeName, replayClockOf, trialHeading } from './screen.ts';

const PHASES: Readonly<Record<CriticalPathStep['phase'], string>> = {
  'link-queue': 'queue of a link',
  network: 'network',
  lost: 'message lost, or node down',
  paused: 'process paused',
  'cpu-queue': 'queue of the processor',
  cpu: 'processor',
  'disk-queue': 'queue of the disk',
  disk: 'disk',
  'faulty-disk': 'disk, slowed by a fault',
  timer: 'back-off or other timer',
  shared: 'held there, not followed further',
};

/** Describes a step of a request. Work shared between requests is not traced, so it is named by the kind of node. */
function describePhase({ phase, node, work }: CriticalPathStep): string {
  if (phase === 'shared' && node.startsWith('metadata')) return 'the Raft log and its quorum';
  if (phase === 'shared' && node.startsWith('gateway')) return 'queue of the gateway, or a new map';
  return phase === 'shared' && work === 'block.add' ? 'a sync that writes share' : PHASES[phase];
}

/** This many long steps, with the groups of short steps between them, fill one screen. */
const MAX_STEPS = 7;
const MIN_SHARE = 0.002;

export function describeSlowestRequest(subject: ReplayedTrial, request: SlowestRequest): string {
  const { scenario } = subject.variant;
  const { op, key, client, atMs, latencyMs, status, error, among, unanswered, slowestOkMs, picks, steps } = request;
  const where = isLongRun(scenario) ? " in the report's window" : '';
  const slowestOk = slowestOkMs === null ? 'there was none' : `the slowest took ${formatMs(slowestOkMs)}`;
  const caveats = [
    ...(unanswered > 0 ? [`Left out: ${countWithNoun(unanswered, 'request')} that never ended.`] : []),
    ...(status === 'ok'
      ? []
      : [`It ended as ${status} (${error}). A report's latencies are of successful requests: ${slowestOk}.`]),
  ];
  return [
    trialHeading(subject),
    styleText('bold', `The slowest of ${countWithNoun(among, 'request')}${where} took ${formatMs(latencyMs)}`),
    ...caveats.map((text) => wrapText(text)),
    fitToLine(`${client} sent it ${formatMoment(atMs, replayClockOf(subject, 'balancer'))}: ${op} ${shorten(key)}`),
    fittedTable(
      ['after', 'where', 'what', 'wait', 'service'],
      [
        ...groupShortSteps(steps, latencyMs).map((group) => stepRow(group, scenario.cluster)),
        ['', '', 'in all', ...formatWaitAndService(steps)],
      ],
    ),
    picks[0] ? `The balancer ${picks[0].algorithm} saw these open requests:` : 'No balancer picked a replica for it.',
    ...firstLinesIndented(picks.map(describePick), 4),
  ].join('\n');
}

/** Gives each of the longest steps a row of its own, and merges the shorter steps between them into one row. */
function groupShortSteps(steps: readonly CriticalPathStep[], latencyMs: number): CriticalPathStep[][] {
  const longest = steps.filter(({ ms }) => ms >= MIN_SHARE * latencyMs).sort((a, b) => b.ms - a.ms);
  const alone = new Set<CriticalPathStep | undefined>(longest.slice(0, MAX_STEPS));
  const groups: CriticalPathStep[][] = [];
  for (const [i, step] of steps.entries()) {
    if (i === 0 || alone.has(step) || alone.has(steps[i - 1])) groups.push([]);
    groups.at(-1)?.push(step);
  }
  return groups;
}

function stepRow(group: readonly CriticalPathStep[], cluster: ClusterSpec): string[] {
  const only = group.length === 1 ? group[0] : undefined;
  const error = group.findLast((step) => step.error !== undefined)?.error;
  const what = only ? `${only.work}: ${describePhase(only)}` : `${group.length} shorter steps`;
  const after = formatMs(group[0]?.fromMs ?? 0);
  return [
    after,
    only ? nodeName(only.node, cluster) : '',
    error ? `${what}; ${error}` : what,
    ...formatWaitAndService(group),
  ];
}

function formatWaitAndService(steps: readonly CriticalPathStep[]): string[] {
  return ['wait', 'service'].map((wanted) => {
    const total = sum(steps.filter(({ kind }) => kind === wanted).map(({ ms }) => ms));
    return total === 0 ? '' : formatMs(total);
  });
}

function describePick({ atMs, gateway, picked, eligible }: PickCall): string {
  const open = eligible.map(({ id, inFlight }) => `${id} (${inFlight})`);
  return `${formatMoment(atMs)}, ${gateway} picked ${picked} from ${open.join(', ')}`;
}
