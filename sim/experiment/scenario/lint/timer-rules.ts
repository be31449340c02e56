import { notice } from '../../../notices/notice.ts';
import type { Warning } from '../../warning.ts';
import { valueAt } from '../file/set-path.ts';
import type { LoadedScenario } from '../loaded-scenario.ts';
import { CONSTRAINED_TIMER_PATHS } from '../timers.ts';
import { rawVariantScenario } from '../variant.ts';
import type { VariantWithLoadEstimate } from './rule.ts';

/**
 * Reports the default timers that were adjusted to fit timers that the user set. If the adjustments differ between
 * variants, they may decide the comparison.
 */
export function adjustedTimerWarnings(loaded: LoadedScenario, variants: readonly VariantWithLoadEstimate[]): Warning[] {
  const all = variants.map((variant) => ({ name: variant.name, timers: followedIn(loaded, variant) }));
  const first = all.find(({ timers }) => timers.length > 0);
  if (first === undefined) return [];
  const { name, timers } = first;
  const areShared = all.every((each) => JSON.stringify(each.timers) === JSON.stringify(timers));
  const facts = { timers, variant: areShared ? null : name };
  return [{ path: 'cluster.settings', notice: notice('timers-follow', areShared ? 'detail' : 'decisive', facts) }];
}

function followedIn(loaded: LoadedScenario, { name, scenario, settings, unwritten }: VariantWithLoadEstimate) {
  const written = rawVariantScenario(loaded, name);
  return CONSTRAINED_TIMER_PATHS.flatMap((timer) => {
    const path = `cluster.settings.${timer}`;
    const ms = valueAt(scenario, path);
    const isWritten = path in settings || valueAt(written, path) !== undefined;
    const follows = !isWritten && unwritten?.chosen[path] === undefined;
    return typeof ms === 'number' && follows ? { name: timer.slice(timer.indexOf('.') + 1), ms } : [];
  });
}
