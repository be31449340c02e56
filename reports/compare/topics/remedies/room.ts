import { meanOf } from '../../../../sim/base/collections.ts';
import { isAbout, isRoomAssumed, type RunRecord } from '../../../../sim/record/schema.ts';
import { viewOf } from '../../../run/view.ts';

/** A disk is far fuller than the mean from this share of its capacity on. */
const MIN_FILL_GAP = 0.1;

export interface UnevenStart {
  readonly disk: string;
  readonly fill: number;
  readonly meanFill: number;
}

/** Whether a run that missed these figures did so with a disk that was too full. */
export function lacksRoom(record: RunRecord, missed: readonly string[]): boolean {
  const { moves, fill } = viewOf(record);
  const isStopped = moves.obstacle?.kind === 'space' || fill.firstFull !== undefined;
  return isStopped || missed.some((figure) => isAbout(figure, 'fill'));
}

/** The fullest disk at the start of a long run, if it is far fuller than the mean. */
export function findUnevenStart(record: RunRecord): UnevenStart | undefined {
  const { model, fill: all } = viewOf(record);
  if (model === undefined || isRoomAssumed(model.assumed)) return undefined;
  const disks = all.disks.flatMap(({ name, before }) => (before === null ? [] : { disk: name, fill: before }));
  const [fullest] = disks.toSorted((a, b) => b.fill - a.fill);
  const meanFill = meanOf(disks.map(({ fill }) => fill)) ?? 0;
  return fullest && fullest.fill - meanFill >= MIN_FILL_GAP ? { ...fullest, meanFill } : undefined;
}
