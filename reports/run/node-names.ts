import type { OwnershipSeries, RunRecord } from '../../sim/record/schema.ts';

/** Replaces node ids in a record with the user's names, such as `osd.5` for `data-6`. Object keys are never changed. */
export function withUserNodeNames(record: RunRecord): RunRecord {
  // Only the list of a long run's disks has those that are not in its window.
  const nodes = [...(record.longRun?.disks ?? []), ...record.nodes];
  const names = new Map(nodes.map(({ id, name = id }) => [id, name]));
  // If two nodes share a name, the ids are kept, so that the nodes can be told apart.
  if ([...names].every(([id, name]) => id === name) || new Set(names.values()).size < names.size) return record;
  const rename = (text: string) => text.replace(/(?<![\w/.-])data-\d+(?![\w/-])/g, (id) => names.get(id) ?? id);
  const renaming =
    <Field extends string>(...fields: Field[]) =>
    <T extends Record<Field, string>>(item: T): T => ({
      ...item,
      ...Object.fromEntries(fields.map((field) => [field, rename(item[field])])),
    });
  const renameOwners = (ownership?: OwnershipSeries) =>
    ownership && { ...ownership, nodes: ownership.nodes.map(renaming('id')) };
  const nameOf = (id: string) => names.get(id) ?? id;
  const { ledger, decisions, requests, longRun } = record;
  return {
    ...record,
    nodes: record.nodes.map(renaming('id')),
    resources: record.resources?.map((each) => ({ ...each, nodes: each.nodes.map(nameOf) })),
    faults: record.faults.map((fault) => ({ ...fault, line: rename(fault.line), targets: fault.targets.map(rename) })),
    phases: record.phases.map(renaming('name')),
    epochs: record.epochs.map(renaming('why')),
    hotspots: record.hotspots
      .map(renaming('ended'))
      .map((spot) => (spot.subject === 'node' ? renaming('id')(spot) : spot)),
    uneven: record.uneven?.map(renaming('id', 'ended')),
    heat: record.heat?.map((window) => ({ ...window, nodes: window.nodes.map(renaming('id')) })),
    harmed: record.harmed?.map((harm) => ({
      ...harm,
      causes: harm.causes.map((cause) => ({ ...cause, nodes: cause.nodes.map(renaming('id')) })),
    })),
    ledger: {
      ...ledger,
      entries: ledger.entries.map(renaming('from', 'to', 'why')),
      flows: ledger.flows.map(renaming('from', 'to')),
    },
    moveSteps: record.moveSteps?.map(({ arrivals, sources, limit, ...step }) => ({
      ...step,
      arrivals: arrivals.map((each) => ({ ...each, to: nameOf(each.to) })),
      sources: sources.map((each) => ({ ...each, from: nameOf(each.from), to: each.to && nameOf(each.to) })),
      // A long run already names the place of its limit as the user does.
      limit: limit?.where === undefined || longRun ? limit : { ...limit, where: nameOf(limit.where) },
    })),
    holdings: renameOwners(record.holdings),
    longRun: longRun && {
      ...longRun,
      disks: longRun.disks.map(renaming('id')),
      load: longRun.load && { ...longRun.load, disks: longRun.load.disks.map(renaming('id')) },
      events: longRun.events.map(({ fault, ...event }) => ({
        ...event,
        fault: fault && { ...fault, targets: fault.targets.map(nameOf) },
      })),
      holdings: renameOwners(longRun.holdings),
      moves: longRun.moves && {
        ...longRun.moves,
        entries: longRun.moves.entries.map((move) => ({ ...move, from: nameOf(move.from), to: nameOf(move.to) })),
      },
    },
    decisions: {
      ...decisions,
      entries: decisions.entries.map(renaming('subject', 'chose', 'why')).map((decision) => ({
        ...decision,
        move: decision.move && renaming('from', 'to')(decision.move),
        rejected: decision.rejected.map(renaming('option', 'why')),
      })),
    },
    requests: requests && {
      ...requests,
      entries: requests.entries.map((request) => ({
        ...request,
        spans: request.spans.map(renaming('node', 'what')).map((span) => ({ ...span, to: span.to && rename(span.to) })),
      })),
    },
  };
}
