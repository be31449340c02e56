import { groupBy } from '../../../base/collections.ts';
import { isLongRun, otherBytesOn } from '../../real-size.ts';
import { dataNodeIds } from '../../schema/scenario-schema.ts';
import { type Warning, warning } from '../../warning.ts';
import { leafPaths } from '../file/left-out.ts';
import { DISK_CAPACITY } from '../file/listed-disks.ts';
import { isAtOrBelow } from '../file/override.ts';
import { valueAt } from '../file/set-path.ts';
import type { LoadedScenario, ResolvedVariant } from '../loaded-scenario.ts';
import { settingsOfVariant } from '../variant.ts';

const ALL_NODES = 'cluster.data';
const OVERRIDES = 'cluster.data.overrides';

/** A setting that the user gave, and why it does not change the cluster. */
interface Unplayed {
  readonly setting: string;
  readonly because: 'listing' | 'overrides' | 'stated-volume' | 'ordinary-run';
  readonly variant: string;
}

/** Warns of settings of data nodes that the user gave, and that do not change the cluster that is played. */
export function unplayedDataNodeWarnings(loaded: LoadedScenario, resolved: readonly ResolvedVariant[]): Warning[] {
  const found = resolved.flatMap((variant) => unplayedIn(loaded, variant));
  return [...groupBy(found, ({ setting, because }) => `${setting} ${because}`).values()].flatMap((same) => {
    const variants = same.map(({ variant }) => variant);
    return same.slice(0, 1).flatMap(({ setting, because }) => {
      if (because === 'listing') return warning(setting, 'replaced-by-listing', { setting });
      if (because === 'ordinary-run')
        return same.length < resolved.length
          ? []
          : warning(setting, 'setting-cannot-act', { setting, need: 'long-run' });
      const by = because === 'overrides' ? OVERRIDES : 'cluster.stored';
      return warning(by, 'replaced-by-setting', { setting, by, variants });
    });
  });
}

function unplayedIn(loaded: LoadedScenario, { name: variant, scenario }: ResolvedVariant): Unplayed[] {
  const { clusterSource: source } = loaded;
  const { data, stored = 'imported' } = scenario.cluster;
  const sets = loaded.overrides.filter(({ origin }) => origin === '--set');
  const chosen = [...sets, ...settingsOfVariant(loaded, variant)].flatMap(({ path, value }) => leafPaths(path, value));
  const written = leafPaths(ALL_NODES, source?.written ?? valueAt(loaded.raw, ALL_NODES));
  const given = new Set([...written, ...chosen].filter((path) => isAtOrBelow({ path }, ALL_NODES)));
  const ids = dataNodeIds(scenario);

  const isHidden = (path: string) => {
    const field = path.slice(ALL_NODES.length + 1);
    const isResized = source !== undefined && path === DISK_CAPACITY && chosen.includes(path);
    return (
      !isResized && ids.every((id) => ![undefined, valueAt(data, field)].includes(valueAt(data.overrides[id], field)))
    );
  };
  const unplayed = [...given]
    .filter(isHidden)
    .map((setting): Unplayed => ({ setting, because: source ? 'listing' : 'overrides', variant }));

  // One note stands for all nodes that have the setting.
  const addFirst = (field: string, because: Unplayed['because'], isUnplayed: (id: string) => boolean) => {
    const id = ids.find((each) => given.has(`${OVERRIDES}.${each}.${field}`) && isUnplayed(each));
    if (id !== undefined) unplayed.push({ setting: `${OVERRIDES}.${id}.${field}`, because, variant });
  };
  const usedOn = (id: string) => data.overrides[id]?.disk?.used ?? data.disk?.used ?? 0;
  if (!isLongRun(scenario)) addFirst('otherBytes', 'ordinary-run', (id) => otherBytesOn(data, id) <= usedOn(id));
  else if (stored !== 'imported') addFirst('disk.used', 'stated-volume', (id) => otherBytesOn(data, id) < usedOn(id));
  return unplayed;
}
