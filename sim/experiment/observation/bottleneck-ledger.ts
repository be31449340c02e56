import { itemAt, sumOf } from '../../base/collections.ts';
import type { StepLimits } from '../../record/moves/steps.ts';
import { roundTime, roundValue } from '../../record/round.ts';
import {
  type BottleneckDuration,
  isLimitOfEachDisk,
  type StepLimit,
  type TransferBottleneck,
} from '../../record/schema.ts';

export type Reason = NonNullable<BottleneckDuration['why']>;

/** A slow or loaded disk is the limit if it held transfers back this many times as long as any other. */
const MIN_LEAD = 2;

/** The time for which one limit held at one place for one reason. */
interface Booking<By> {
  readonly by: By;
  readonly where: string;
  readonly why: Reason | undefined;
  readonly isRepair: boolean;
  ms: number;
}

type Cause<By> = { by: By } & Partial<Omit<Booking<By>, 'ms'>>;

/** What transfers made one disk do. */
export interface DiskWork {
  readonly name: string;
  readonly part: unknown;
  /** The time that they kept it busy. */
  busyMs: number;
  /** Its part of the time that was booked, whatever the limit. */
  bookedMs: number;
  receivedBytes: number;
  sentBytes: number;
}

/** The times of one event's transfers. */
interface StepTimes<By> {
  readonly bookings: Map<string, Booking<By>>;
  readonly disks: Map<unknown, DiskWork>;
}

/** Adds up what limited the transfers of each event, and ranks the limits. Both engines book their times here. */
export class BottleneckLedger<By extends TransferBottleneck> {
  /** By the time of the event. */
  readonly #steps = new Map<number | null, StepTimes<By>>();

  book(eventMs: number | null, ms: number, { by, where = '', why, isRepair = false }: Cause<By>): void {
    const { bookings } = this.#stepOf(eventMs);
    const key = `${by} ${why} ${where} ${isRepair}`;
    const booking = bookings.get(key) ?? { by, where, why, isRepair, ms: 0 };
    booking.ms += ms;
    bookings.set(key, booking);
  }

  /** The totals to add to. Each `part` of a disk has its own, so that the busiest part stands for the disk. */
  workOf(eventMs: number | null, name: string, part: unknown = name): DiskWork {
    const { disks } = this.#stepOf(eventMs);
    const work = disks.get(part) ?? { name, part, busyMs: 0, bookedMs: 0, receivedBytes: 0, sentBytes: 0 };
    disks.set(part, work);
    return work;
  }

  /** Books the time of all transfers but repairs to this limit instead. */
  blameMovesOn(by: By): void {
    for (const { bookings } of this.#steps.values())
      for (const [key, booking] of bookings)
        if (!booking.isRepair) bookings.set(key, { ...booking, by, where: '', why: undefined });
  }

  longestFirst() {
    return limitsOf([...this.#steps.values()]);
  }

  longestByStep(): StepLimits {
    const ofSteps = [...this.#steps].flatMap(([eventMs, step]): [number | null, StepLimit][] => {
      const limits = limitsOf([step]);
      return limits.slice(0, 1).map(({ by, ms, where }) => {
        const share = roundValue(ms / sumOf(limits, (limit) => limit.ms));
        return [eventMs, { by, share, ...(where !== '' && { where }) }];
      });
    });
    return new Map(ofSteps);
  }

  #stepOf(eventMs: number | null): StepTimes<By> {
    const step = this.#steps.get(eventMs) ?? { bookings: new Map(), disks: new Map() };
    this.#steps.set(eventMs, step);
    return step;
  }
}

/** The limits of these steps, the longest first. */
function limitsOf<By extends TransferBottleneck>(steps: readonly StepTimes<By>[]) {
  const all = steps.flatMap(({ bookings }) => [...bookings.values()]);
  return longestFirstBy(all, 'by')
    .filter(({ ms }) => ms > 0)
    .map(({ key: by, own, ms }) => {
      const places = longestFirstBy(own, 'where');
      const longest = itemAt(places, 0);
      const why = itemAt(longestFirstBy(longest.own, 'why'), 0).key;
      const isHindered = why === 'slow' || why === 'clients';
      const standsOut = isHindered && longest.ms >= MIN_LEAD * (places[1]?.ms ?? 0);
      const limited = steps.filter(({ bookings }) => [...bookings.values()].some((booking) => booking.by === by));
      // Disks of one speed limit a transfer alike, so its slower end says nothing about what holds the moves up.
      const busiest = isLimitOfEachDisk(by) && !standsOut ? busiestDiskOf(limited, by) : undefined;
      const ofBusiest = places.find(({ key }) => key === busiest?.where)?.own ?? [];
      const hindrance = longestFirstBy(ofBusiest, 'why')
        .slice(0, 1)
        .find(({ key }) => key === 'slow' || key === 'clients')?.key;
      const place = busiest
        ? { ...busiest, why: hindrance ?? busiest.why }
        : { where: longest.key, why, whereMs: longest.ms };
      const ofDevice = why && { why: place.why, whereMs: roundTime(Math.min(ms, place.whereMs)) };
      return { by, ms, where: place.where, places: place.where === '' ? 0 : places.length, ...ofDevice };
    });
}

/** The disk that transfers keep busy longest. Under a limit on its bytes, that is the one with the most bytes. */
function busiestDiskOf(steps: readonly StepTimes<TransferBottleneck>[], by: TransferBottleneck) {
  const byPart = Map.groupBy(
    steps.flatMap(({ disks }) => [...disks.values()]),
    ({ part }) => part,
  );
  const disks = Array.from(byPart.values(), (same) => {
    const total = (field: Exclude<keyof DiskWork, 'name' | 'part'>) => sumOf(same, (work) => work[field]);
    const why: Reason = total('receivedBytes') >= total('sentBytes') ? 'receives' : 'sends';
    const load = by === 'disk' ? total('busyMs') : total('receivedBytes') + total('sentBytes');
    return { where: itemAt(same, 0).name, why, whereMs: total('bookedMs'), load };
  });
  return disks.reduce((a, b) => (b.load > a.load ? b : a));
}

function longestFirstBy<By, Field extends keyof Booking<By>>(bookings: readonly Booking<By>[], field: Field) {
  return Array.from(
    Map.groupBy(bookings, (booking) => booking[field]),
    ([key, own]) => ({ key, own, ms: sumOf(own, ({ ms }) => ms) }),
  ).sort((a, b) => b.ms - a.ms);
}
