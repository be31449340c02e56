import { isDeepStrictEqual } from 'node:util';
import { propertiesOf } from '../../base/collections.ts';
import { targetsIn } from '../../experiment/cluster/fault-targets.ts';
import { valueAt } from '../../experiment/scenario/file/set-path.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import { baselineNameOf, type LoadedScenario } from '../../experiment/scenario/loaded-scenario.ts';
import { rawVariantScenario } from '../../experiment/scenario/variant.ts';
import { mostCopiesOf } from '../../experiment/schema/ordered-copies.ts';
import { overlaps } from '../changed-variant.ts';
import { type HostCount, hostCountOf, hostNumberOf } from '../host-count.ts';
import { numberOf, type Resizable, resizedToHosts, sameDataOn } from '../resize.ts';
import { levelsBetween } from './load-limit.ts';
import { type ClusterSizes, UNCHANGED_PARTS_NOTE } from './sizes.ts';

const STORED = 'cluster.stored';

/** The sizes of a cluster that is written as hosts. They count the hosts of all groups that are in service. */
export function hostSizesOf(loaded: LoadedScenario, names: readonly string[], most: number): ClusterSizes {
  const variants = names.map((name) => {
    const subject = { ...resolveVariant(loaded, name), raw: rawVariantScenario(loaded, name) };
    return { name, subject, counted: hostCountOf(subject.scenario), paths: Object.keys(subject.settings) };
  });
  const groups = [...new Set(variants.flatMap(({ counted }) => counted.group ?? []))];
  // The other variants take their data from the baseline's, whatever size it has.
  const { [STORED]: stored } = sameDataOn(0, resolveVariant(loaded, baselineNameOf(loaded)).scenario);
  const settingsFor = (hosts: number) => {
    const resized = variants.map((each) => ({
      ...each,
      settings: resizedToHosts(each.subject, { counted: each.counted, hosts: hosts - each.counted.others.hosts }),
    }));
    const entries = resized.flatMap(({ name, paths, settings }) =>
      Object.entries(settings).flatMap(([path, value]) => {
        if (path === STORED && !paths.includes(STORED)) return [];
        const isShared = resized.every(
          (each) => !overlaps(path, each.paths) && isDeepStrictEqual(each.settings[path], value),
        );
        return [[isShared ? path : `variants.${name}.set.${path}`, value] as const];
      }),
    );
    return { ...(stored !== undefined && { [STORED]: stored }), ...Object.fromEntries(entries) };
  };
  const varied = groups.length === 0 ? 'hosts' : `hosts in group ${groups.join(' or ')}`;
  return {
    counts: levelsBetween(Math.max(...variants.map(({ subject, counted }) => fewestHosts(subject, counted))), most),
    settingsFor,
    note: `Only the number of ${varied} varies. ${UNCHANGED_PARTS_NOTE}`,
  };
}

/** The smallest cluster has a host for each replica and each rack, and every host and disk that the scenario names. */
function fewestHosts({ scenario: { cluster, faults }, raw }: Resizable, counted: HostCount): number {
  const { hosts, others, disksPerHost, lastDisk } = counted;
  const named = [...targetsIn(faults), ...Object.keys(propertiesOf(valueAt(raw, 'cluster.data.overrides')))]
    .flatMap((name) => [hostNumberOf(name, counted), hosts - Math.floor((lastDisk - numberOf(name)) / disksPerHost)])
    .filter((number) => number <= hosts);
  const racks = cluster.zones.length * cluster.racksPerZone;
  return Math.max(mostCopiesOf({ cluster, faults }), racks, others.hosts + Math.max(1, ...named));
}
