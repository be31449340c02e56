import { sum } from 'simple-statistics';
import { groupBy } from '../collections.ts';
import { InputError } from '../input/input-error.ts';
import { percent } from '../units.ts';
import { type Device, storedOn } from './device.ts';
import { naming } from './notes.ts';

const NO_HOSTS = 'the file names no hosts, so each disk counts as one; ceph osd df tree names them';

export interface DeviceFilter {
  /** The CRUSH root to read; by default the one with the most disks. */
  readonly root?: string | undefined;
  readonly class?: string | undefined;
  /**
   * Data does not move between classes, so a question about moves takes one: of the disks and hosts that it names, or
   * else of all, the class that holds most. `setting` is how the user chooses another.
   */
  readonly oneClass?: { readonly named: readonly string[]; readonly setting: string };
}

/** The disks that a run takes, and notes on the others. @throws InputError if there are none */
export function selectDevices(listed: readonly Device[], { root, class: wanted, oneClass }: DeviceFilter) {
  const found = listed.filter(({ weight }) => weight > 0);
  const all = found.filter(({ deviceClass }) => wanted === undefined || deviceClass === wanted);
  if (found.length > 0 && all.length === 0) {
    const classes = new Set(found.map((device) => device.deviceClass || 'none'));
    throw new InputError(`has no disks of the class '${wanted}'; accepted: ${[...classes].join(', ')}`);
  }
  const roots = groupBy(all, (device) => device.root);
  if (root !== undefined && !roots.has(root))
    throw new InputError(`has no disks below the root '${root}'; accepted: ${[...roots.keys()].join(', ')}`);
  const [most = []] = [...roots.values()].sort((a, b) => b.length - a.length);
  const rooted = root === undefined ? most : (roots.get(root) ?? []);
  if (rooted.length === 0) throw new InputError('has no disks with a weight above 0');

  const taken = wanted ?? (oneClass && largestClass(rooted, oneClass.named));
  const isTaken = (each: Device) => each.root === rooted[0]?.root && (!taken || each.deviceClass === taken);
  const devices = rooted.filter(isTaken);
  const left = rooted.filter((each) => !isTaken(each));
  const atRisk = spares(oneClass?.named ?? [], devices, left) ? [] : left.filter(({ usedBytes }) => usedBytes !== 0);
  const gone = listed.filter((each) => each.weight === 0 && isTaken(each) && (each.state || each.usedBytes));
  const isEmptied = ({ state, usedBytes }: Device) => state === 'out' && !usedBytes;
  const labels = (some: readonly Device[]) => some.map(({ name, state = 'weight 0' }) => `${name} (${state})`);
  const otherRoots = root === undefined ? [...roots.keys()].filter((name) => name !== rooted[0]?.root) : [];
  return {
    devices,
    warnings: [
      ...naming(
        'these roots are left out',
        otherRoots.map((name) => name || 'buckets without one'),
      ),
      ...(left.length > atRisk.length
        ? [`class ${taken} is taken; the others are left out, with ${left.length} of the disks (${oneClass?.setting})`]
        : []),
      ...naming('left out', labels(gone.filter(isEmptied))),
    ],
    cautions: [
      ...(devices.every(({ host }) => /^osd\.\d+$/.test(host)) ? [NO_HOSTS] : []),
      ...naming(`only class ${taken} is simulated (${oneClass?.setting}); these may fare worse`, classFills(atRisk)),
      ...naming('simulated as healthy', labels(devices.filter(({ state }) => state))),
      ...naming('left out with their data', labels(gone.filter((each) => !isEmptied(each)))),
      ...naming('listed twice, and counted twice', repeated(devices)),
    ],
  };
}

/** Whether a question names only disks and hosts that were taken whole. A rack, or a log, may strike any class. */
function spares(named: readonly string[], taken: readonly Device[], left: readonly Device[]): boolean {
  const has = (some: readonly Device[], wanted: string) =>
    some.some(({ name, host }) => [name, host, `${host}/${name}`].includes(wanted.replace(/^(?:host|disk):/, '')));
  return named.length > 0 && named.every((name) => /^data-\d+$/.test(name) || (has(taken, name) && !has(left, name)));
}

function classFills(devices: readonly Device[]): string[] {
  return Array.from(
    groupBy(devices, ({ deviceClass }) => deviceClass || 'no class'),
    ([name, own]) => {
      const fill = Math.max(...own.map(({ usedBytes = 0, capacityBytes = Infinity }) => usedBytes / capacityBytes));
      return fill > 0 ? `${name} (${percent(fill, { decimals: 0 })} full)` : name;
    },
  );
}

/** Disks without a name of their own have that of their host, and so may repeat. */
function repeated(devices: readonly Device[]): string[] {
  const named = devices.filter(({ name, host }) => name !== host);
  const byPath = groupBy(named, ({ name, host }) => `${host}/${name}`);
  return [...byPath].flatMap(([path, { length }]) => (length > 1 ? path : []));
}

function largestClass(devices: readonly Device[], named: readonly string[]): string | undefined {
  const classed = devices.filter(({ deviceClass }) => deviceClass !== '');
  if (new Set(classed.map(({ deviceClass }) => deviceClass)).size < 2) return undefined;
  const names = new Set(named.map((name) => name.replace(/^(?:host|disk|rack|zone|rack-of):/, '')));
  const struck = classed.filter(({ name, host, rack, zone }) => [name, host, rack, zone].some((at) => names.has(at)));
  const bytesOf = (some: readonly Device[]) => sum(some.map((each) => storedOn(each) || each.weight));
  const classes = groupBy(struck.length > 0 ? struck : classed, ({ deviceClass }) => deviceClass);
  return [...classes].sort(([, a], [, b]) => bytesOf(b) - bytesOf(a))[0]?.[0];
}
