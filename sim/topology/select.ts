import { sum } from 'simple-statistics';
import { groupBy } from '../collections.ts';
import { InputError } from '../input/input-error.ts';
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
  const left = rooted.length - devices.length;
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
      ...(left > 0
        ? [`class ${taken} is taken; the others are left out, with ${left} of the disks (${oneClass?.setting})`]
        : []),
      ...naming('left out', labels(gone.filter(isEmptied))),
    ],
    cautions: [
      ...(devices.every(({ host }) => /^osd\.\d+$/.test(host)) ? [NO_HOSTS] : []),
      ...naming('simulated as healthy', labels(devices.filter(({ state }) => state))),
      ...naming('left out with their data', labels(gone.filter((each) => !isEmptied(each)))),
    ],
  };
}

function largestClass(devices: readonly Device[], named: readonly string[]): string | undefined {
  const classed = devices.filter(({ deviceClass }) => deviceClass !== '');
  if (new Set(classed.map(({ deviceClass }) => deviceClass)).size < 2) return undefined;
  const names = new Set(named.map((name) => name.replace(/^(?:host|disk|rack-of):/, '')));
  const struck = classed.filter(({ name, host }) => names.has(name) || names.has(host));
  const bytesOf = (some: readonly Device[]) => sum(some.map((each) => storedOn(each) || each.weight));
  const classes = groupBy(struck.length > 0 ? struck : classed, ({ deviceClass }) => deviceClass);
  return [...classes].sort(([, a], [, b]) => bytesOf(b) - bytesOf(a))[0]?.[0];
}
