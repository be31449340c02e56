import { itemAt, sumOf } from '../../../base/collections.ts';
import { qualifiedFigureName, readBuiltInFigure } from '../../../record/schema.ts';
import type { TrafficCourse } from '../../../traffic/course/traffic-course.ts';
import type { LongRunInput } from '../input.ts';
import { initialSnapshot } from '../observers/snapshots.ts';
import type { WindowPlayer } from './window-player.ts';

/**
 * Gives each closed loop the rate that its users achieve on the first layout, beside the other loads' usual traffic.
 */
export function withAchievedRates({ traffic, start }: LongRunInput, player: WindowPlayer): TrafficCourse {
  return traffic.course.loads.reduce((course, { name, users }, load) => {
    if (users === 0) return course;
    const at = usualMomentOf(course, load);
    const window = player.play(initialSnapshot(start), course, at);
    const goodputPerS = readBuiltInFigure(window, qualifiedFigureName(name, 'goodputPerS'));
    const plannedPerS = course.intensityAt(at).byLoad[load];
    return goodputPerS?.value && plannedPerS ? course.withSentShare(load, goodputPerS.value / plannedPerS) : course;
  }, traffic.course);
}

/** A moment at which the total rate is at its median, over the time in which a load is active. */
function usualMomentOf(course: TrafficCourse, load: number): number {
  const slices = [...course.allSlices()].sort((a, b) => a.intensity.perS - b.intensity.perS);
  let left = sumOf(slices, ({ requests }) => itemAt(requests, load)) / 2;
  for (const { atMs, requests } of slices) {
    left -= itemAt(requests, load);
    if (left < 0) return atMs;
  }
  return 0;
}
