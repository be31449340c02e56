import { sum } from 'simple-statistics';
import { definitionOf, judgeValue, splitFigureName } from '../../../record/schema.ts';
import { trafficOfWindow } from '../../demand/window-length.ts';
import { initialSnapshot } from '../observers/snapshots.ts';
import { type EndedOperation, playUnderFaults } from '../windows/window.ts';
import type { Crash } from './crashes.ts';
import { limitsOf, type PlayedRun } from './played-run.ts';

/** After nodes are lost, the metadata service elects a leader and declares them down within this time. */
export const FAILOVER_MS = 8_000;
/** Gateways have noticed a failure by this time, and the requests that met it have ended. */
const FIRST_MS = 10_000;
/** The traffic runs for at most this time before the crash. */
const MAX_LEAD_MS = 5_000;

/**
 * Windows play nodes that are known to be down. The seconds until then vanish in a run of hours, but may decide an
 * objective of a short one. In that case the largest crash is played, to see how many requests it harms.
 */
export function riskInFirstSeconds(played: PlayedRun, all: readonly Crash[]) {
  const { trial, input, run } = played;
  const crashes = all.filter(({ startMs }) => startMs + FAILOVER_MS > input.scenario.warmup);
  const objectives = metObjectivesOf(played).filter(
    ({ allowed }) => crashes.length * FIRST_MS > allowed * run.servedMs,
  );
  const sizeOf = ({ fault, dataNodes }: Crash) => dataNodes.length * (fault['mode'] === 'machine' ? 10 : 1);
  const [largest] = crashes.toSorted((a, b) => sizeOf(b) - sizeOf(a));
  if (largest === undefined || objectives.length === 0) return undefined;
  const { course } = input.traffic;
  const plan = course.sampleMs === undefined ? trafficOfWindow(input.scenario, course, largest.startMs) : input.plan;
  const snapshot = initialSnapshot(input.start);
  const target = [
    ...largest.dataNodes.filter((id) => !snapshot.down.includes(id)),
    ...largest.servers.map(({ id }) => id),
  ];
  if (target.length === 0 || plan.expectedRequests === 0) return undefined;
  const at = Math.min(largest.startMs, MAX_LEAD_MS);
  const ended = playUnderFaults(trial, plan, snapshot, [{ ...largest.fault, at, target }], at + FIRST_MS);
  const requests = sum(run.observed.moments.levels.flatMap(({ inRun }) => inRun.sent));
  const weight = (crashes.length * ended.length) / requests;
  const atRisk = objectives.filter(({ allowed, harmedShare }) => weight * harmedShare(ended) > allowed);
  return { figures: atRisk.map(({ figure }) => figure), atMs: largest.startMs };
}

/** The met objectives that allow a share of the requests to be slow or to fail. */
function metObjectivesOf({ trial, figures }: PlayedRun) {
  return Object.entries(limitsOf(trial)).flatMap(([figure, limits]) => {
    const { op = 'all', quantile, span } = definitionOf(figure);
    const { min = 0, max = Infinity } = limits;
    const isAvailability = splitFigureName(figure).name === 'availability';
    if (judgeValue(figures[figure], limits) !== 'met' || span === 'calm' || !(isAvailability || quantile)) return [];
    const isHarmed = ({ status, latencyMs }: EndedOperation) =>
      isAvailability ? status !== 'ok' : status === 'ok' && latencyMs > max;
    const harmedShare = (ended: readonly EndedOperation[]) => {
      const own = ended.filter((each) => op === 'all' || each.op === op);
      return own.filter(isHarmed).length / own.length;
    };
    // The worst second of a run is as bad however long the run is.
    return { figure, allowed: span === 'worst' ? 0 : 1 - (quantile ?? min), harmedShare };
  });
}
