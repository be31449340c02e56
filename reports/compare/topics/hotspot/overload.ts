import { isLatency, type Overload, type RunRecord } from '../../../../sim/record/schema.ts';
import { viewOf } from '../../../run/view.ts';
import { differingSettings } from '../../statistics/reference-variants.ts';
import { meanOfFigure, type Scorecard } from '../../statistics/scorecard.ts';
import { spellsOfTrial } from './groups.ts';

/** The settings that change the nodes, or the work that they are given. */
const DEMAND_SETTINGS = /^(traffic|faults|cluster\.(data|replication|code))\b/;
/** Without latency objectives, a variant copes with the load if its p99 is at most this share of the busy variant's. */
const MAX_COPING_P99_SHARE = { asBusy: 0.5, lessBusy: 0.9 };
/** An overload must harm this many attempts, since a few are slow at any load. */
const MIN_HARMED = 10;
/** Below this mean utilisation, nodes saturate in turn and not all at once, so that a better variant may cope. */
export const HOPELESS_UTILISATION = 0.9;

/**
 * The longest overload in the first of these runs that has one. It explains nothing if it harmed nobody, or if
 * some variant copes on the same nodes.
 */
export function findLongestOverload(
  runs: readonly RunRecord[],
  scorecard: Scorecard,
): (Overload & { readonly variants: readonly string[] }) | null {
  const overloadsOf = (run: RunRecord) =>
    (isOverloadedAtWindow(run) ? (run.overloads ?? []) : [])
      .filter((overload) => overload.endMs > run.scenario.warmupMs && overload.harm.requests >= MIN_HARMED)
      .filter(
        ({ busyShare }) => busyShare >= HOPELESS_UTILISATION || !runs.some((other) => copes(other, run, scorecard)),
      );
  const overloaded = runs.filter((run) => overloadsOf(run).length > 0);
  const [longest] = overloaded
    .slice(0, 1)
    .flatMap(overloadsOf)
    .sort((a, b) => b.endMs - b.startMs - (a.endMs - a.startMs));
  return longest === undefined ? null : { ...longest, variants: overloaded.map(({ variant }) => variant.name) };
}

/** A long run's window may be overloaded for seconds, while its flows are not. */
function isOverloadedAtWindow(run: RunRecord): boolean {
  return (
    viewOf(run).measured.isWhole || spellsOfTrial(run).some(({ device, isOverload }) => isOverload && device.hasData)
  );
}

/**
 * Whether a run serves its clients well with the same nodes and traffic as the busy run. The two may be the same run.
 */
function copes(run: RunRecord, busy: RunRecord, scorecard: Scorecard): boolean {
  if (differingSettings(run, busy).some((path) => DEMAND_SETTINGS.test(path))) return false;
  const meansOf = (figure: string) => [run, busy].map(({ variant }) => meanOfFigure(scorecard, figure, variant.name));
  const [served, servedIfBusy] = meansOf('availability');
  if ((served ?? 1) < (servedIfBusy ?? 1)) return false;
  if (scorecard.slos.some(({ figure }) => isLatency(figure))) return scorecard.fitness.fit.includes(run.variant.name);
  const [ours, theirs] = meansOf(`${scorecard.operation}P99Ms`);
  return (
    ours != null &&
    theirs != null &&
    ours <= MAX_COPING_P99_SHARE[run.overloads?.length ? 'asBusy' : 'lessBusy'] * theirs
  );
}
