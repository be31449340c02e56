import { sumSimple } from 'simple-statistics';
import type { RandomStream } from '../../host.ts';
import type { FailureSource } from './failure-source.ts';
import { fatalSets, nodesAt, type SetFamily } from './fatal-sets.ts';
import { type FailureEvent, type Hazard, layoutsOf, type Model, YEAR_MS } from './model.ts';
import { weightedDraw } from './statistics.ts';

/** The events of one hazard that contribute to a data loss. */
export interface CauseEvent extends Pick<Hazard, 'name' | 'scope' | 'assumedShare'> {
  readonly count: number;
}

/** A combination of events that loses data, such as one rack outage and two drive failures. */
export interface Cause {
  readonly name: string;
  readonly events: readonly CauseEvent[];
  /** The exact mean number of such losses in a year, counted as `YearSimulator.simulateYear` counts them. */
  readonly perYear: number;
  /** Draws the failure events of one such loss, in order of time. */
  draw(random: RandomStream): readonly FailureEvent[];
}

/** The replicas that one event destroys, by their position in the replica set. */
interface EventVictims {
  readonly source: FailureSource;
  readonly positions: readonly number[];
}

/**
 * One way in which events can together destroy a fatal set of nodes, and its yearly rate over a family of such sets.
 */
interface LossPattern {
  readonly sets: SetFamily;
  readonly parts: readonly EventVictims[];
  readonly perYear: number;
}

/** Lists every combination of failure events that can lose data. */
export function causesOf(model: Model, sources: readonly FailureSource[]): readonly Cause[] {
  const families = layoutsOf(model).flatMap((layout) => fatalSets(layout, model.nodes));
  const yearsOf = (part: EventVictims) => repairMsOf(part, model.repairMs) / YEAR_MS;
  const ways = families.flatMap((sets) => {
    const set = sets.pick();
    const rateOf = ({ source, positions }: EventVictims) => source.rateOf(nodesAt(set, positions));
    return divideAmongEvents(set.length, sources, (part) => rateOf(part) > 0).map((parts): LossPattern => {
      // Any of the events may come last; each of the others must then have happened within its repair time before.
      const together = parts.reduce((chance, part) => chance * rateOf(part) * yearsOf(part), 1);
      return { sets, parts, perYear: sets.count * together * sumSimple(parts.map((part) => 1 / yearsOf(part))) };
    });
  });
  return Array.from(
    Map.groupBy(ways, ({ parts }) => causeName(countEventsByHazard(parts, sources))),
    ([name, group]) => ({
      name,
      events: countEventsByHazard(group[0]?.parts ?? [], sources),
      perYear: sumSimple(group.map(({ perYear }) => perYear)),
      draw: (random) =>
        drawFailures(
          weightedDraw(group, ({ perYear }) => perYear, random),
          model.repairMs,
          random,
        ),
    }),
  );
}

/**
 * Lists the ways to divide replicas among failure events: each replica shares an event with earlier ones, or has its
 * own.
 */
function divideAmongEvents(
  replicas: number,
  sources: readonly FailureSource[],
  isPossible: (part: EventVictims) => boolean,
): readonly (readonly EventVictims[])[] {
  if (replicas === 0) return [[]];
  const last = replicas - 1;
  const alone = sources.map((source) => ({ source, positions: [last] })).filter(isPossible);
  return divideAmongEvents(last, sources, isPossible).flatMap((parts) => [
    ...alone.map((part) => [...parts, part]),
    ...parts.flatMap((part) => {
      const joined = { ...part, positions: [...part.positions, last] };
      return isPossible(joined) ? [parts.map((other) => (other === part ? joined : other))] : [];
    }),
  ]);
}

function repairMsOf({ source }: EventVictims, repairMs: number): number {
  return repairMs + (source.hazard.delayMs ?? 0);
}

function countEventsByHazard(parts: readonly EventVictims[], sources: readonly FailureSource[]): CauseEvent[] {
  return sources.flatMap((source) => {
    const { name, scope, assumedShare } = source.hazard;
    const count = parts.filter((part) => part.source === source).length;
    return count === 0 ? [] : { name, scope, assumedShare, count };
  });
}

function causeName(events: readonly CauseEvent[]): string {
  return events.map(({ name, count }) => (count > 1 ? `${count} × ${name}` : name)).join(' + ');
}

function drawFailures({ sets, parts }: LossPattern, repairMs: number, random: RandomStream): readonly FailureEvent[] {
  const set = sets.pick(random);
  const lossMs = random.next() * YEAR_MS;
  const last = weightedDraw(parts, (part) => 1 / repairMsOf(part, repairMs), random);
  return parts
    .map((part) => {
      const atMs = part === last ? lossMs : lossMs - random.next() * repairMsOf(part, repairMs);
      return part.source.draw(atMs, random, nodesAt(set, part.positions));
    })
    .sort((a, b) => a.atMs - b.atMs);
}
