import type { RunRecord } from '../../../sim/record/schema.ts';
import { findIncident } from '../../compare/statistics/harm/incident.ts';
import { initialPlayerPosition } from '../../page/motion/moments.ts';
import { animationOf } from '../../page/motion/run-animation.ts';
import type { AnimationPanel } from '../../page/motion/scene.ts';
import { withUserNodeNames } from '../../page/node-names.ts';
import type { JudgedFigure } from '../result.ts';

/**
 * The records of the old and the new revision. `before` is empty for a committed baseline, which stores only figures.
 */
export interface Runs {
  readonly before: readonly RunRecord[];
  readonly now: readonly RunRecord[];
}

/**
 * Animations of a regressed variant under both revisions, on the seed with the median change. Undefined without the old
 * revision's records.
 */
export function oldAndNewAnimations(
  { variant, figure }: Pick<JudgedFigure, 'variant' | 'figure'>,
  runs: Runs,
  revision: string,
) {
  const own = (records: readonly RunRecord[]) => records.filter((record) => record.variant.name === variant);
  const read = ({ figures }: RunRecord) => figures[figure]?.value ?? null;
  const changed = own(runs.now)
    .flatMap((now) => own(runs.before).flatMap((before) => (before.seed === now.seed ? { before, now } : [])))
    .filter(({ before, now }) => read(before) !== read(now));
  const measured = changed
    .flatMap((pair) => {
      const before = read(pair.before);
      const now = read(pair.now);
      return before === null || now === null ? [] : { ...pair, change: now - before };
    })
    .sort((a, b) => a.change - b.change);
  // A seed on which one revision has no value is shown only if no seed has a measured change.
  const pair = measured[Math.floor(measured.length / 2)] ?? changed[0];
  if (pair === undefined) return undefined;
  const incident = findIncident(
    Object.entries({ before: pair.before, now: pair.now }).map(([name, record]) => ({
      ...record,
      variant: { ...record.variant, name },
    })),
  );
  const panel = (record: RunRecord, name: string, command: string): AnimationPanel => ({
    film: { ...animationOf(withUserNodeNames(record), { figure, incident }), variant: name, command },
    role: variant,
  });
  // The old record's own command names files in a temporary worktree, which has been deleted.
  const { command } = pair.now;
  const panels = [
    panel(pair.before, 'before', `# in a checkout of ${revision}\n${command}`),
    panel(pair.now, 'now', command),
  ];
  return {
    reels: panels,
    shot: initialPlayerPosition(
      panels.map(({ film }) => film),
      figure,
    ),
  };
}
