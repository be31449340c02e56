import { z } from 'zod';
import { FieldError, type FieldIssue } from '../../base/errors.ts';
import { isObject, show } from '../../input/fields.ts';
import { nextStartOf, repeatIssueOf, type Schedule, startsOf, timesOf } from '../../input/repeats.ts';
import { duration, positiveDuration } from '../../input/units.ts';
import { addsByCount } from '../cluster/added-nodes.ts';
import { DEFAULT_DURATION_MS } from '../schema/scenario-schema.ts';
import { validationOnlyFaultRegistry } from './faults.ts';
import { checkFaultTotals } from './totals.ts';

type Fault = Readonly<Record<string, unknown>>;

const dataCountSchema = z.object({ cluster: z.object({ data: z.object({ count: z.int() }) }) });

export const everySchema = positiveDuration.optional().describe('repeats it at this interval, within `duration`');

/**
 * Adds the repeats of an unvalidated scenario's faults. They come last, so that written faults keep their positions,
 * and `repeatOf` gives the position of the fault that they repeat.
 *
 * @throws UserError if a fault cannot repeat as it is written, or all faults together exceed a limit
 */
export function withFaultsRepeated(raw: unknown, file: string): unknown {
  if (!isObject(raw)) return raw;
  const { faults } = raw;
  if (!Array.isArray(faults) || !faults.every(isObject)) return raw;
  const endMs = duration.safeParse(raw['duration'] ?? DEFAULT_DURATION_MS).data;
  // A study may hand back resolved faults, whose repeats must follow what a variant then changes.
  const written = faults.filter(({ repeatOf }) => faults[Number(repeatOf)]?.['every'] === undefined);
  const scheduled = written.map((fault, position) => {
    const isRepeated = fault['every'] !== undefined && endMs !== undefined;
    const schedule = isRepeated ? checkedSchedule(fault, endMs, { file, path: `faults.${position}.every` }) : {};
    return { fault, schedule, times: timesOf(schedule, endMs ?? 0) };
  });
  checkFaultTotals(scheduled, dataCountSchema.safeParse(raw).data?.cluster.data.count ?? 0, file);
  if (endMs === undefined || faults.every(({ every }) => every === undefined)) return raw;
  const repeats = scheduled.flatMap(({ fault: { every: _, ...fault }, schedule }, position) =>
    startsOf(schedule, endMs)
      .slice(1)
      .map((at) => ({ ...fault, at, repeatOf: position })),
  );
  // Once a count has become named nodes, each repeat has its own, and cannot be made again.
  const originals = written.map((fault) => (addsByCount(fault) ? { ...fault, every: undefined } : fault));
  return { ...raw, faults: [...originals, ...repeats] };
}

/** The faults without their repeats, and without those that play the states of an imported cluster. */
export function writtenFaults<Each extends Fault>(faults: readonly Each[]): Each[] {
  return faults.filter(({ repeatOf, isListed }) => repeatOf === undefined && !isListed);
}

/** The position of the fault that the one at this position repeats, or else its own. */
export function originalPositionOf(position: number, faults: readonly Fault[]): number {
  return Number(faults[position]?.['repeatOf'] ?? position);
}

/** When each repeating fault would next strike, if the scenario went on after `endMs`. */
export function nextRepeatsOf(faults: readonly Fault[], endMs: number): number[] {
  return faults.flatMap(
    ({ at, every }) =>
      nextStartOf({ at: duration.safeParse(at).data, every: everySchema.safeParse(every).data }, endMs) ?? [],
  );
}

function checkedSchedule(fault: Fault, endMs: number, place: FieldIssue): Schedule {
  const written = fault['every'];
  const every = everySchema.safeParse(written).data;
  if (every === undefined)
    throw new FieldError([{ ...place, found: show(written), accepted: "a time such as '10s', '1d'" }]);
  const at = duration.safeParse(fault['at']).data;
  const schedule = { at, every, duration: duration.safeParse(fault['duration']).data };
  const issue = endlessIssueOf(fault) ?? repeatIssueOf(schedule, endMs);
  if (issue !== undefined) throw new FieldError([{ ...place, ...issue }]);
  return schedule;
}

/** A fault that never ends can happen again only to other nodes. */
function endlessIssueOf({ kind, target, duration: lasts }: Fault): Omit<FieldIssue, 'path'> | undefined {
  const definition = validationOnlyFaultRegistry()
    .kinds()
    .find((each) => each.kind === kind);
  if (definition === undefined || definition.duration === 'none' || lasts !== undefined) return undefined;
  if ('everyMs' in definition.params.shape)
    return { problem: `found on ${kind}, which has its own interval`, advice: 'write `everyMs`' };
  if (kind === 'clock-jump' || kind === 'replace-machine') return undefined;
  if (isObject(target) || target === 'hottest' || target === 'leader') return undefined;
  return {
    found: 'on a fault that never ends',
    accepted: 'with a `duration`, or the target { random: 1, of: role:data }',
  };
}
