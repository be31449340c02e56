import { type DeviceLoads, measuredDevices, modelledDevices } from '../../sim/record/hotspots/devices.ts';
import { type LongRunRecord, NODE_STATES, type PartialRecord } from '../../sim/record/schema.ts';
import type { Clock } from '../answer/format.ts';
import { listEvents, listScript } from './events.ts';
import { fillOf } from './fill.ts';
import { movesOf } from './moves.ts';
import { type Measured, measuredOf, runEndMs, stretchesOf } from './time.ts';

/** A data node, which has one disk. */
export interface Disk {
  readonly id: string;
  readonly name?: string | undefined;
  readonly host?: string | undefined;
  readonly group?: string | undefined;
  /** Whether it is not yet in service when the run starts. */
  readonly joinsLater: boolean;
}

/** What only a long run knows, whose moves are modelled as flows. */
export interface Model
  extends Pick<LongRunRecord, 'assumed' | 'outages' | 'closestCall' | 'crowded' | 'load' | 'holdings' | 'endMs'> {
  /** What `--json` gives as the run's facts. */
  readonly facts: object;
}

/**
 * One run, whichever engine played it. The series of a long run's record cover one window, and its figures the whole
 * run. Every part here is about the whole run, and is empty where an engine does not know it.
 */
export class RunView {
  /** The clock of its events, moves and decisions. */
  readonly clock: 'trial' | 'run';
  readonly endMs: number;
  /** The stretch that the record's series, requests and hotspots cover. */
  readonly measured: Measured;
  readonly model: Model | undefined;
  readonly #record: PartialRecord;
  readonly #parts = new Map<unknown, unknown>();

  constructor(record: PartialRecord) {
    const { longRun } = record;
    this.#record = record;
    this.clock = longRun ? 'run' : 'trial';
    this.endMs = runEndMs(record);
    this.measured = measuredOf(record);
    this.model = longRun && modelOf(longRun);
  }

  /** All stretches in which requests were played, in order of time. */
  get stretches() {
    return this.#once(stretchesOf);
  }

  /** Its faults and phases of traffic, in order of time. */
  get events() {
    return this.#once(listEvents);
  }

  /** All that its script did, in the words of a log. */
  get script() {
    return this.#once(listScript);
  }

  get disks() {
    return this.#once(listDisks);
  }

  get fill() {
    return this.#once(fillOf);
  }

  get moves() {
    return this.#once(movesOf);
  }

  /** The load of each device. An older long run has only that of its window. */
  get loads() {
    return this.#once(loadsOf);
  }

  /** What `figures` leave open about availability. Only a long run has it. */
  get service(): Pick<LongRunRecord, 'servedMs' | 'availabilityAfter' | 'leastAvailableAtMs'> {
    return this.#record.longRun ?? {};
  }

  #once<Part>(read: (record: PartialRecord) => Part): Part {
    if (!this.#parts.has(read)) this.#parts.set(read, read(this.#record));
    return this.#parts.get(read) as Part;
  }
}

const views = new WeakMap<PartialRecord, RunView>();

export function viewOf(record: PartialRecord): RunView {
  const view = views.get(record) ?? new RunView(record);
  views.set(record, view);
  return view;
}

function modelOf({ course, disks, moves, load, incidents, ...facts }: LongRunRecord): Model {
  return { ...facts, load, facts };
}

function listDisks({ longRun, nodes }: PartialRecord): readonly Disk[] {
  return (
    longRun?.disks.map((disk) => ({ ...disk, joinsLater: disk.before === null })) ??
    nodes
      .filter(({ role }) => role === 'data')
      .map((node) => ({ ...node, joinsLater: NODE_STATES[node.series.state[0] ?? 0] === 'absent' }))
  );
}

function loadsOf(record: PartialRecord): DeviceLoads & { readonly clock: Clock } {
  const { load, holdings } = record.longRun ?? {};
  return load
    ? { ...modelledDevices(load, holdings), clock: 'run' }
    : { ...measuredDevices(record), clock: measuredOf(record).clock };
}
