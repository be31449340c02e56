import { itemAt } from '../../../collections.ts';
import { qualifiedFigureName, readBuiltInFigure } from '../../../record/schema.ts';
import type { TrafficCourse } from '../../../traffic/course/traffic-course.ts';
import { loadsByPath } from '../../../traffic/schema.ts';
import { trafficOfWindow } from '../../demand/window-length.ts';
import type { LongRunInput } from '../long-run.ts';
import { initialSnapshot } from '../observers/snapshots.ts';
import type { WindowPlayer } from './window-player.ts';

/** Gives each closed loop the rate that its users achieve on the first layout, at the time when they begin. */
export function withAchievedRates({ scenario, traffic, start }: LongRunInput, player: WindowPlayer): TrafficCourse {
  return loadsByPath(scenario.traffic).reduce((course, [, { at = 0 }], load) => {
    const { name, users } = itemAt(course.loads, load);
    if (users === 0) return course;
    const window = player.play(initialSnapshot(start), trafficOfWindow(scenario, course, at));
    const goodputPerS = readBuiltInFigure(window, qualifiedFigureName(name, 'goodputPerS'));
    const plannedPerS = course.intensityAt(at).byLoad[load];
    return goodputPerS?.value && plannedPerS ? course.withSentShare(load, goodputPerS.value / plannedPerS) : course;
  }, traffic.course);
}
