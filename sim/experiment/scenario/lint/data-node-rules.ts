import type { FieldIssue } from '../../../base/errors.ts';
import { isObject } from '../../../input/fields.ts';
import { isLongRun, otherBytesOn } from '../../real-size.ts';
import { dataNodeIds } from '../../schema/scenario-schema.ts';
import { type Warning, warning } from '../../warning.ts';
import { leafPaths } from '../file/left-out.ts';
import { DISK_CAPACITY } from '../file/listed-disks.ts';
import { isAtOrBelow } from '../file/override.ts';
import { valueAt } from '../file/set-path.ts';
import type { LoadedScenario, ResolvedVariant } from '../loaded-scenario.ts';
import { settingsOfVariant } from '../variant.ts';
import { placeOfSetting, replacedSettingIssues } from './replaced-settings.ts';

const ALL_NODES = 'cluster.data';
const OVERRIDES = 'cluster.data.overrides';

/** A setting that the user gave, and why it does not change the cluster. */
interface Unplayed {
  readonly setting: string;
  readonly because: 'listing' | 'overrides' | 'stated-volume' | 'ordinary-run';
}

/** Warns of settings of data nodes that the user gave, and that do not change the cluster that is played. */
export function unplayedDataNodeWarnings(loaded: LoadedScenario, resolved: readonly ResolvedVariant[]): Warning[] {
  const found = resolved.flatMap((variant) => unplayedIn(loaded, variant));
  return [...Map.groupBy(found, ({ setting, because }) => `${setting} ${because}`).values()].flatMap((same) => {
    return same.slice(0, 1).flatMap(({ setting, because }) => {
      if (because === 'listing') return warning(setting, 'replaced-by-listing', { setting });
      if (because !== 'ordinary-run' || same.length < resolved.length) return [];
      return warning(setting, 'setting-cannot-act', { setting, need: 'long-run' });
    });
  });
}

/** Finds settings of data nodes that another of the user's settings replaces. */
export function hiddenDataNodeSettingIssues(loaded: LoadedScenario, variant: ResolvedVariant): FieldIssue[] {
  return unplayedIn(loaded, variant).flatMap(({ setting, because }) => {
    // The file's own value is a default for further nodes, or a hand-written listing that `stored` departs from.
    const changesListing = because === 'stated-volume' && loaded.clusterSource !== undefined;
    if (placeOfSetting(loaded, variant, setting) === 'file' && !changesListing) return [];
    if (because === 'stated-volume') {
      const advice = "write `stored: imported` to play each disk's used bytes";
      return replacedSettingIssues(loaded, variant, { setting, by: 'cluster.stored' }, advice);
    }
    // A group of settings may be overridden only in part.
    if (because !== 'overrides' || isObject(valueAt(variant.scenario, setting))) return [];
    const advice = 'every node has its own value there, so change those, or leave them out';
    const by = variant.scenario.cluster.data.overrides['data-1']?.group ? `${ALL_NODES}.groups` : OVERRIDES;
    return replacedSettingIssues(loaded, variant, { setting, by }, advice);
  });
}

function unplayedIn(loaded: LoadedScenario, { name, scenario }: ResolvedVariant): Unplayed[] {
  const { clusterSource: source } = loaded;
  const { data, stored = 'imported' } = scenario.cluster;
  const sets = loaded.overrides.filter(({ origin }) => origin === '--set');
  const chosen = [...sets, ...settingsOfVariant(loaded, name)].flatMap(({ path, value }) =>
    path.endsWith('.disk') && typeof value === 'string' ? `${path}.kind` : leafPaths(path, value),
  );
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
    .map((setting): Unplayed => ({ setting, because: source ? 'listing' : 'overrides' }));

  // One note stands for all nodes that have the setting.
  const addFirst = (field: string, because: Unplayed['because'], isUnplayed: (id: string) => boolean) => {
    const id = ids.find((each) => given.has(`${OVERRIDES}.${each}.${field}`) && isUnplayed(each));
    if (id !== undefined) unplayed.push({ setting: `${OVERRIDES}.${id}.${field}`, because });
  };
  const usedOn = (id: string) => data.overrides[id]?.disk?.used ?? data.disk?.used ?? 0;
  if (!isLongRun(scenario)) addFirst('otherBytes', 'ordinary-run', (id) => otherBytesOn(data, id) <= usedOn(id));
  else if (stored !== 'imported') addFirst('disk.used', 'stated-volume', (id) => otherBytesOn(data, id) < usedOn(id));
  return unplayed;
}
