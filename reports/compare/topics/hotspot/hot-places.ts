import { sumOf } from '../../../../sim/base/collections.ts';
import {
  type HarmedRequestsRecord,
  type HarmSpan,
  isAbout,
  isTail,
  type RunRecord,
  requestScopeOf,
} from '../../../../sim/record/schema.ts';
import { viewOf } from '../../../run/view.ts';
import type { RequestScope } from '../../statistics/harm/slow-limits.ts';
import { explainsSymptom, findBottlenecks } from './bottlenecks.ts';
import { groupSpells, isMostlyHotDuring, type SpellGroup } from './groups.ts';

/** One row of what was hot. */
export interface HotspotTableRow extends SpellGroup {
  /** The number of client requests that were lost at this place, or exceeded a latency limit of the scenario there. */
  readonly harmed: number;
  /** Further such requests at its nodes, whose recorded time only partly overlaps its own. */
  readonly maybeHarmed: number;
}

/**
 * Lists all spells of a run, the most harmful first. Each harmed request is charged only once: to the first place that
 * was hot at its node while it was sent, or else to a hot resource on its way.
 */
export function hotspotTableRows(record: RunRecord): HotspotTableRow[] {
  const rows = groupSpells(record).map((group) => ({ ...group, harmed: 0, maybeHarmed: 0 }));
  if (viewOf(record).loads.clock === 'run') return rows;
  const measured = rows.filter(({ isInWarmUp }) => !isInWarmUp);
  const bottlenecks = findBottlenecks(record);
  for (const symptom of distinctHarm(record).flatMap(({ causes }) => causes)) {
    if (symptom.how === 'no-space') continue;
    const full = bottlenecks.find((each) => explainsSymptom(each, symptom, record));
    const onTheWay = measured.find(
      ({ resource, nodes, spells, hasData, isOverload }) =>
        (isOverload || !hasData || nodes.length > spells.length) &&
        resource === full?.resource &&
        spells.some((spell) => full?.periods.some((period) => period === spell.inTrial)),
    );
    const rivals =
      symptom.role === 'data'
        ? measured.filter(({ hasData, cause }) => hasData && !(full && cause?.kind === 'syncs'))
        : [];
    const charge = (node: string | undefined, count: number, span: HarmSpan) => {
      // An overload also covers the nodes that were just short of hot, and those that the symptom does not list.
      const covers = ({ spells, nodes, isOverload }: SpellGroup) =>
        (isOverload ? nodes : node ? [node] : []).some((id) => isMostlyHotDuring(spells, id, span));
      const place = rivals.toSorted((a, b) => Number(a.isOverload) - Number(b.isOverload)).find(covers) ?? onTheWay;
      if (place !== undefined) place.harmed += count;
      else
        for (const row of rivals)
          if (row.nodes.includes(node ?? '') && row.span.startMs <= span.toMs && span.fromMs <= row.span.endMs)
            row.maybeHarmed += count;
    };
    for (const [i, { id, count }] of symptom.nodes.entries()) charge(id, count, symptom.nodeSpans?.[i] ?? symptom);
    charge(undefined, symptom.requests - sumOf(symptom.nodes, ({ count }) => count), symptom);
  }
  return rows.sort((a, b) => b.harmed - a.harmed);
}

/** Whether the scenario sets a latency limit. Without one, a record does not say where requests were slow. */
export function hasExplicitLatencyLimit({ scenario: { slo, slowAboveMs } }: RunRecord): boolean {
  return slowAboveMs !== undefined || slo.some(({ figure, max }) => isTail(figure) && max !== undefined);
}

/** Picks records of harm that share no request, since a request is recorded under every figure that covers it. */
function distinctHarm({ harmed = [], scenario, sent }: RunRecord): HarmedRequestsRecord[] {
  const ofAllLoads = harmed.filter(({ figure }) => requestScopeOf(figure).load === '');
  if (scenario.slowAboveMs !== undefined) return ofAllLoads.filter(({ figure }) => isAbout(figure, 'losses', 'harm'));
  const slow: HarmedRequestsRecord[] = [];
  for (const harm of harmed.filter(({ figure }) => isTail(figure)).sort((a, b) => b.requests - a.requests)) {
    const scope = requestScopeOf(harm.figure);
    const maxMs = scenario.slo.find(({ figure }) => figure === harm.figure)?.max ?? 0;
    // A more specific objective may allow some of these requests more time.
    const isTooStrict = sent?.groups.some((group) => shareRequests(group, scope) && (group.slowAboveMs ?? 0) > maxMs);
    if (!isTooStrict && !slow.some(({ figure }) => shareRequests(requestScopeOf(figure), scope))) slow.push(harm);
  }
  return [...ofAllLoads.filter(({ figure }) => isAbout(figure, 'losses')), ...slow];
}

function shareRequests(a: RequestScope, b: RequestScope): boolean {
  return (a.load === b.load || a.load === '' || b.load === '') && (a.op === b.op || a.op === 'all' || b.op === 'all');
}
