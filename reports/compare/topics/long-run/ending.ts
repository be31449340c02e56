import {
  hasFills,
  hasOwnFills,
  highestDiskFill,
  isOverfull,
  type LongRecord,
  lacksRoom,
} from '../../statistics/long-runs.ts';

/** How a long run goes wrong. It is sure if every seed shows it, and the fills are no estimate. */
export interface Trouble {
  readonly kind: 'lost' | 'misfit' | 'own-misfit' | 'throttled' | 'stuck';
  readonly isSure: boolean;
}

/** The fullest disk over the seeds. */
export interface Fill {
  /** Null if the user's store would fill another disk, or if the peak came during an outage. */
  readonly disk: string | null;
  readonly share: number;
  readonly isEstimate: boolean;
  /** The number of seeds, if their fills differ. */
  readonly worstOf: number | null;
  /** The limit that the disk would pass, and its name, which says if it is only assumed. */
  readonly over: { readonly limit: number; readonly name: string } | null;
}

/** @param seeds - All runs of the variant, of which the first argument is the worst. */
export function findTrouble({ longRun, figures }: LongRecord, seeds: readonly LongRecord[]): Trouble | undefined {
  const { obstacle, endState } = longRun;
  if (figures['lostPartitions']?.value)
    return { kind: 'lost', isSure: seeds.every((each) => each.figures['lostPartitions']?.value) };
  // An end state is certain for the events of this run, whatever other seeds have struck.
  if (endState?.isUnplaced || endState?.fits === false) return { kind: 'misfit', isSure: true };
  if (obstacle?.kind === 'space') return { kind: endState ? 'own-misfit' : 'misfit', isSure: seeds.every(lacksRoom) };
  if (obstacle !== undefined)
    return {
      kind: obstacle.kind === 'latency' ? 'throttled' : 'stuck',
      isSure: seeds.every((each) => each.longRun.obstacle),
    };
  if (!seeds.some((each) => isOverfull(each.longRun))) return undefined;
  return { kind: 'misfit', isSure: hasOwnFills(longRun) && seeds.every(lacksRoom) };
}

/** Undefined if the fills mean nothing, or if the moves stopped on the way. */
export function findFill({ longRun }: LongRecord, seeds: readonly LongRecord[]): Fill | undefined {
  const { endState, assumed, obstacle } = longRun;
  const runs = seeds.map((each) => each.longRun);
  const worstOf = fillsDiffer(seeds) ? seeds.length : null;
  const over = {
    limit: endState?.limit ?? assumed.capacity.noBackfill,
    name: assumed.listing?.limitName ?? 'the limit',
  };
  if (endState?.fits === false) return { disk: endState.disk, share: endState.fill, isEstimate: false, worstOf, over };
  if (obstacle !== undefined || !hasFills(longRun)) return undefined;
  const share = Math.max(...runs.map(highestDiskFill));
  const disk = runs.flatMap((run) => (hasOwnFills(run) ? run.disks : [])).find(({ after }) => after === share);
  return {
    disk: disk?.name ?? null,
    share,
    isEstimate: !runs.every(hasOwnFills),
    worstOf,
    over: runs.some(isOverfull) ? over : null,
  };
}

/** An end state is the same on all seeds that strike the same disks. */
export function fillsDiffer(seeds: readonly LongRecord[]): boolean {
  const fills = seeds.map(({ longRun }) => longRun.endState?.fill);
  return fills.length > 1 && fills.some((fill) => fill === undefined || fill !== fills[0]);
}
