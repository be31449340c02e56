import type { LongRunRecord, PartialRecord, TransferRecord } from '../../sim/record/schema.ts';

/** One transfer. A long run knows neither its blocks nor why it was chosen. */
export type Transfer = Omit<TransferRecord, 'blocks' | 'why' | 'helped' | 'outcome'> &
  Partial<Pick<TransferRecord, 'blocks' | 'why' | 'helped'>> & { readonly outcome: string };

/** A run's repair and rebalancing. Only a long run has their course, and the reason why they end. */
export interface Moves
  extends Pick<LongRunRecord, 'course' | 'bounds' | 'obstacle' | 'restless' | 'restsShort' | 'largerPlans'>,
    Partial<Pick<LongRunRecord, 'leftBytes' | 'repairedBytes' | 'hasChanged'>> {
  /** The first transfers, in order of start, and the number of the others. */
  readonly transfers: readonly Transfer[];
  readonly omitted: number;
  readonly hasMoved: boolean;
  /** Whether evenkeel's placement stood in for that of the user's store, which would fill and load other disks. */
  readonly isSubstitute: boolean;
}

export function movesOf({ longRun, ledger }: PartialRecord): Moves {
  if (longRun === undefined) {
    const { entries: transfers = [], omitted = 0 } = ledger ?? {};
    return { transfers, omitted, hasMoved: transfers.length > 0, isSubstitute: false, course: [], bounds: [] };
  }
  const { entries = [], omitted = 0 } = longRun.moves ?? {};
  const { listing } = longRun.assumed;
  return {
    ...longRun,
    transfers: entries.map((move) => ({ ...move, outcome: move.isDone ? 'done' : 'unfinished' })),
    omitted,
    hasMoved: longRun.bounds.length > 0,
    isSubstitute: listing !== undefined && listing.system !== 'evenkeel',
  };
}
