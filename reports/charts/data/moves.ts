import { itemAt, sumOf } from '../../../sim/base/collections.ts';
import { lastByteMsOf, type MoveStep, mergeArrivals, type RunRecord } from '../../../sim/record/schema.ts';
import { countWithNoun, formatBytes, formatMs, formatNames, formatWhen, shorten } from '../../answer/format.ts';
import { describeStepLimit, placementCaveat } from '../../compare/answer.ts';
import { nameSteps } from '../../run/move-steps.ts';
import { trafficEndMs } from '../../run/time.ts';
import { viewOf } from '../../run/view.ts';
import { shareRows } from './heat-rows.ts';
import type { NodeLoad } from './node-loads.ts';

/** With more than `nodes` receivers or sources, most share a row or column with their host, rack or zone. */
const MAX_ROWS = { nodes: 20, shared: 14, own: 4 };

/** A step with the name of its event. `timedFromMs` is null if the time to balance does not count it. */
type NamedStep = MoveStep & { what: string; timedFromMs: number | null; isUnfinished: boolean };

export type MovePanel = ReturnType<typeof panelOf>;

/** A panel for each step that names its disks, in order of time. All panels together have about `blocks` blocks. */
export function movePanels(record: RunRecord, nodes: readonly NodeLoad[], blocks: number) {
  const all = record.standIn?.isAside ? [] : stepsOf(record);
  const steps = all.filter(({ arrivals }) => arrivals.some(({ to }) => to !== ''));
  return {
    panels: steps.map((step) => panelOf(step, record, nodes, blocks / steps.length)),
    /** When the steps began that are too small to name their disks. */
    othersMs: all.flatMap((step) => (steps.includes(step) ? [] : (step.atMs ?? 0))),
  };
}

function stepsOf(record: RunRecord): NamedStep[] {
  const { moveSteps, figures } = record;
  const { clock, events } = viewOf(record);
  if (moveSteps === undefined) return listedMovesOf(record);
  const ofFaults = nameSteps(record).map((step, _, all) => {
    // One event may have many steps, as a rolling restart has.
    const isRepeated = all.some((other) => other !== step && other.what === step.what);
    const what = isRepeated ? `${shorten(step.what, 50)}, ${formatWhen(clock, step.atMs)}` : step.what;
    return { ...step, what, timedFromMs: step.atMs };
  });
  const { value, atLeast = false } = figures['timeToBalanceMs'] ?? {};
  const hasFaults = events.some(({ isTraffic }) => !isTraffic);
  const others = moveSteps.flatMap((step) => {
    if (step.atMs !== null) return [];
    // Without faults, the time to balance is that of these moves, unless later ones follow writes or growth.
    const isTimed = !hasFaults && value != null && (atLeast || formatMs(value) === formatMs(step.endMs));
    return { ...step, what: 'Without a fault', timedFromMs: isTimed ? 0 : null, isUnfinished: isTimed && atLeast };
  });
  return [...others, ...ofFaults.toSorted((a, b) => a.atMs - b.atMs)];
}

/** An older record does not say which event caused a transfer, nor which disks a repair read. */
function listedMovesOf(record: RunRecord): NamedStep[] {
  const { ledger, scenario } = record;
  const { transfers: entries, omitted } = viewOf(record).moves;
  const moves = entries.filter(({ bytes }) => bytes > 0);
  const arrivals = moves.map(({ to, cause, startMs, endMs, bytes }) => {
    return { to, cause, startMs, endMs: endMs ?? Math.max(startMs, scenario.durationMs), bytes, transfers: 1 };
  });
  const what = omitted > 0 ? `The first ${entries.length} of ${entries.length + omitted} transfers` : 'All moves';
  const sources = viewOf(record).measured.isWhole && omitted === 0 ? ledger.flows : [];
  const step = { atMs: null, endMs: lastByteMsOf(arrivals), bytes: total(moves), arrivals };
  return moves.length === 0 ? [] : [{ ...step, sources, what, timedFromMs: null, isUnfinished: omitted > 0 }];
}

function panelOf(step: NamedStep, record: RunRecord, nodes: readonly NodeLoad[], blocks: number) {
  const { arrivals, sources, endMs } = step;
  // Of receivers that end together, the one with the most data held the moves up.
  const bytesOf = (disk: string) => total(arrivals.filter(({ to }) => to === disk));
  const last = arrivals.reduce((a, b) => ((b.endMs - a.endMs || bytesOf(b.to) - bytesOf(a.to)) > 0 ? b : a)).to;
  const rows = linesOf(
    Map.groupBy(arrivals, ({ to }) => to),
    [last, step.limit?.where],
    nodes,
  );
  const columns = linesOf(
    Map.groupBy(sources, ({ from }) => from),
    [step.limit?.where],
    nodes,
  );
  const merged = mergeArrivals(
    arrivals.map((each) => ({ ...each, to: String(rows.findIndex(({ ids }) => ids.has(each.to))) })),
    blocks,
  );
  const hasPairs = sources.every(({ to }) => to !== undefined);
  return {
    what: step.what,
    ...describeStep(step, last, record),
    fromMs: step.timedFromMs ?? itemAt(merged, 0).startMs,
    endMs,
    bytes: step.bytes,
    rows: rows.map(({ name, place }, row) => {
      const own = merged.filter(({ to }) => to === String(row));
      return { name, place, isLast: name === last, bytes: total(own), arrivals: own };
    }),
    sources: columns.map(({ name, ids }) => {
      const own = sources.filter(({ from }) => ids.has(from));
      const byRow = hasPairs ? rows.map((row) => total(own.filter(({ to = '' }) => row.ids.has(to)))) : [];
      return { name, bytes: total(own), byRow };
    }),
  };
}

/** The rows or columns of these disks, by the run map's rule. The named ones and the largest keep their own. */
function linesOf(
  disks: ReadonlyMap<string, Amounts>,
  named: readonly (string | undefined)[],
  all: readonly NodeLoad[],
) {
  const known = new Map(all.map((node) => [node.id, node]));
  const nodes = Array.from(disks.keys(), (id) => known.get(id) ?? { id, section: '', series: {}, states: [] });
  const largest = [...disks].sort((a, b) => total(b[1]) - total(a[1])).slice(0, MAX_ROWS.own);
  const notable = [...named, ...largest.map(([id]) => id)];
  const { rows } = shareRows(nodes, () => nodes.filter(({ id }) => notable.includes(id)), MAX_ROWS);
  const hasZones = new Set(all.map(({ section }) => section)).size > 1;
  const names = rows.map(({ name, members }) => {
    const { section } = itemAt(members, 0);
    const isInZone = hasZones && members.length > 1 && members.every((member) => member.section === section);
    // Racks in different zones may share a name.
    return isInZone && !name.startsWith(section) ? `${section}, ${name}` : name;
  });
  return rows.map(({ members }, i) => {
    const { id, section, host = id } = itemAt(members, 0);
    const place = hasZones ? section : host;
    const name = itemAt(names, i);
    return { name, place: members.length === 1 && place !== id ? place : '', ids: new Set(members.map((m) => m.id)) };
  });
}

type Amounts = readonly { readonly bytes: number }[];

function total(amounts: Amounts): number {
  return sumOf(amounts, ({ bytes }) => bytes);
}

function describeStep(step: NamedStep, last: string, record: RunRecord) {
  const { what, arrivals, bytes, atMs, endMs, timedFromMs, limit, isUnfinished } = step;
  const receivers = Map.groupBy(arrivals, ({ to }) => to);
  const when = (ms: number) => formatWhen(viewOf(record).clock, ms);
  const time = timedFromMs === null ? '' : isUnfinished ? '; did not finish' : ` in ${formatMs(endMs - timedFromMs)}`;
  const lastBytes = formatBytes(total(receivers.get(last) ?? []));
  const tied = [...receivers].flatMap(([to, own]) => (to !== last && lastByteMsOf(own) === endMs ? to : []));
  const notes = [
    atMs !== null && `Copying starts after ${formatMs(itemAt(arrivals, 0).startMs - atMs)}.`,
    !isUnfinished && `The last to finish is ${shorten(last, 32)}, ${when(endMs)}, with ${lastBytes}.`,
    !isUnfinished && tied.length > 0 && `${formatNames(tied, 3)} ${tied.length === 1 ? 'ends' : 'end'} with it.`,
    limit && `The speed is limited by ${describeStepLimit(limit)}.`,
    endMs > trafficEndMs(record) && `The traffic ends ${when(trafficEndMs(record))}.`,
  ];
  const caveat = placementCaveat(record);
  return {
    title: `${shorten(what, 80)}: ${formatBytes(bytes)} to ${countWithNoun(receivers.size, 'disk')}${time}${caveat}`,
    note: notes.filter(Boolean).join(' '),
  };
}
