import { type DeviceLoads, measuredDevices, modelledDevices } from '../../sim/record/hotspots/devices.ts';
import { type LongRunRecord, NODE_STATES, type PartialRecord } from '../../sim/record/schema.ts';
import type { Clock } from '../answer/format.ts';
import { listEvents, listScript, type RunEvent } from './events.ts';
import { fillOf } from './fill.ts';
import { movesOf } from './moves.ts';
import { measuredOf, runEndMs, stretchesOf } from './time.ts';

/** What only a long run knows, whose moves are modelled as flows. `facts` are what `--json` gives of it. */
export type Model = Pick<
  LongRunRecord,
  'assumed' | 'outages' | 'closestCall' | 'crowded' | 'load' | 'holdings' | 'endMs'
> & { readonly facts: object };

/** What the figures of a long run leave open about its availability. */
type Service = Pick<LongRunRecord, 'servedMs' | 'availabilityAfter' | 'leastAvailableAtMs'>;

const views = new WeakMap<PartialRecord, ReturnType<typeof readRun>>();

/**
 * One run, whichever engine played it. The series of a long run's record cover one window, and its figures the whole
 * run. Every part of the view is about the whole run, and is empty where an engine does not know it.
 */
export function viewOf(record: PartialRecord) {
  const view = views.get(record) ?? readRun(record);
  views.set(record, view);
  return view;
}

function readRun(record: PartialRecord) {
  const { longRun } = record;
  const moves = movesOf(record);
  const measured = measuredOf(record);
  const service: Service = longRun ?? {};
  let events: readonly RunEvent[] | undefined;
  return {
    /** The clock of its events, moves and decisions. */
    clock: longRun ? ('run' as const) : ('trial' as const),
    endMs: runEndMs(record),
    measured,
    stretches: stretchesOf(record),
    /** Naming many events in a large cluster is slow, and most seeds never need it. */
    get events() {
      events ??= listEvents(record);
      return events;
    },
    script: listScript(record),
    disks: listDisks(record),
    fill: fillOf(record, moves),
    moves,
    /** The copies at the end, if the run has changed their number. */
    copies: record.copies,
    service,
    model: longRun && modelOf(longRun),
    /** The load of each device. An older long run has only that of its window. */
    get loads(): DeviceLoads & { readonly clock: Clock } {
      return longRun?.load
        ? { ...modelledDevices(longRun.load, longRun.holdings), clock: 'run' }
        : { ...measuredDevices(record), clock: measured.clock };
    },
  };
}

function modelOf({ course, disks, moves, load, incidents, ...facts }: LongRunRecord): Model {
  return { ...facts, load, facts };
}

/** The data nodes, each of which has one disk. */
function listDisks({ longRun, nodes }: PartialRecord) {
  const all =
    longRun?.disks.map((disk) => ({ ...disk, joinsLater: disk.before === null })) ??
    nodes
      .filter(({ role }) => role === 'data')
      .map((node) => ({ ...node, joinsLater: NODE_STATES[node.series.state[0] ?? 0] === 'absent' }));
  return all.map(({ id, name, host, group, joinsLater }) => ({ id, name, host, group, joinsLater }));
}
