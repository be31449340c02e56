import { sum } from 'simple-statistics';
import { InputError } from '../input/input-error.ts';
import { naming, noticeIf } from '../input/notices.ts';
import { type Device, storedOn } from './device.ts';

export interface DeviceFilter {
  /** The CRUSH root to read; by default the one with the most disks. */
  readonly root?: string | undefined;
  readonly class?: string | undefined;
  /**
   * Restricts the selection to one device class, because data does not move between classes. It takes the class with
   * the most data among the `named` disks and hosts, or else among all disks. `setting` names the option that chooses
   * another class.
   */
  readonly oneClass?: { readonly named: readonly string[]; readonly setting: string };
}

/** The one class that was selected. */
export interface SelectedDeviceClass {
  readonly name: string;
  /** Other classes to which the data of the named disks may belong. */
  readonly rivalClasses: readonly string[];
  /** The disks outside it. */
  readonly others: readonly Device[];
}

/**
 * Selects the disks for a run, with notices about the disks left out.
 *
 * @throws InputError if no disk is selected, or one is listed twice
 */
export function selectDevices(listed: readonly Device[], { root, class: wanted, oneClass }: DeviceFilter) {
  const found = listed.filter(({ weight }) => weight > 0);
  const all = found.filter((device) => wanted === undefined || isInClass(device, wanted));
  if (found.length > 0 && all.length === 0) {
    const classes = new Set(found.flatMap(classesOf).map((name) => name || 'none'));
    throw new InputError(`has no disks of the class '${wanted}'; accepted: ${[...classes].join(', ')}`);
  }
  const roots = Map.groupBy(all, (device) => device.root);
  if (root !== undefined && !roots.has(root))
    throw new InputError(`has no disks below the root '${root}'; accepted: ${[...roots.keys()].join(', ')}`);
  const [most = []] = [...roots.values()].sort((a, b) => b.length - a.length);
  const rooted = root === undefined ? most : (roots.get(root) ?? []);
  if (rooted.length === 0) throw new InputError('has no disks with a weight above 0');

  const [taken = wanted, ...rivalClasses] = oneClass && !wanted ? likeliestClasses(rooted, oneClass.named) : [];
  const isTaken = (each: Device) => each.root === rooted[0]?.root && (!taken || isInClass(each, taken));
  const devices = rooted.filter(isTaken).map((device) => (taken ? { ...device, deviceClass: taken } : device));
  refuseRepeatedDisks(devices);
  const left = rooted.filter((each) => !isTaken(each));
  const atRisk = namesOnlySelectedDevices(oneClass?.named ?? [], devices, left)
    ? []
    : left.filter(({ usedBytes }) => usedBytes !== 0);
  const gone = listed.filter((each) => each.weight === 0 && isTaken(each) && (each.state || each.usedBytes));
  const isEmptied = ({ state, usedBytes }: Device) => state === 'out' && !usedBytes;
  const inStates = (some: readonly Device[]) => some.map(({ name, state = null }) => ({ name, state }));
  const emptied = inStates(gone.filter(isEmptied));
  const holding = inStates([
    ...gone.filter((each) => !isEmptied(each)),
    ...left.filter(({ targetState }) => targetState === 'lost'),
  ]);
  const otherRoots = root === undefined ? [...roots.keys()].filter((name) => name !== rooted[0]?.root) : [];
  const ofClass = { taken: taken ?? '', setting: oneClass?.setting ?? '' };
  const others = left.map(({ name, deviceClass }) => ({ name, deviceClass }));
  return {
    devices,
    selection:
      taken === undefined
        ? undefined
        : { name: taken, rivalClasses, others: found.filter((each) => !isInClass(each, taken)) },
    notices: [
      ...noticeIf(
        devices.every(({ host }) => /^osd\.\d+$/.test(host)),
        'hosts-unnamed',
        {},
      ),
      ...noticeIf(atRisk.length > 0, 'classes-at-risk', { ...ofClass, others: maxFillByClass(atRisk) }),
      ...noticeIf(holding.length > 0, 'disks-left-out', { disks: holding, haveData: true }),
      ...naming('roots-left-out', otherRoots, {}),
      ...noticeIf(
        left.length > atRisk.length,
        'classes-left-out',
        { ...ofClass, disks: left.length, others },
        'detail',
      ),
      ...noticeIf(emptied.length > 0, 'disks-left-out', { disks: emptied, haveData: false }, 'detail'),
    ],
  };
}

/**
 * Whether a question names only disks, hosts and zones that are wholly in the selection. A rack or an outage log may
 * affect any class.
 */
function namesOnlySelectedDevices(
  named: readonly string[],
  taken: readonly Device[],
  left: readonly Device[],
): boolean {
  const has = (some: readonly Device[], wanted: string) =>
    some.some(({ name, host, zone }) =>
      [name, host, `${host}/${name}`, `zone:${zone}`].includes(wanted.replace(/^(?:host|disk):/, '')),
    );
  return named.length > 0 && named.every((name) => /^data-\d+$/.test(name) || (has(taken, name) && !has(left, name)));
}

function maxFillByClass(devices: readonly Device[]) {
  return Array.from(
    Map.groupBy(devices, ({ deviceClass }) => deviceClass || 'no class'),
    ([name, own]) => {
      const fill = Math.max(...own.map(({ usedBytes = 0, capacityBytes = Infinity }) => usedBytes / capacityBytes));
      return { name, fill };
    },
  );
}

/** Disks that are named after their host may repeat, and so may a failed disk beside its replacement. */
function refuseRepeatedDisks(devices: readonly Device[]): void {
  const named = devices.filter(({ name, host }) => name !== host);
  const alike = Map.groupBy(named, ({ zone, rack, host, name, state }) =>
    JSON.stringify([zone, rack, host, name, state]),
  );
  const repeated = [...alike.values()].find(({ length }) => length > 1)?.[0];
  if (repeated === undefined) return;
  throw new InputError(
    `lists ${repeated.name} on ${repeated.host} more than once; accepted: one line for each disk. ` +
      'Delete the repeated lines, or give each disk a name of its own',
  );
}

function classesOf({ deviceClass, tiers = [deviceClass] }: Device): readonly string[] {
  return tiers;
}

function isInClass(device: Device, name: string): boolean {
  return device.deviceClass === name || classesOf(device).includes(name);
}

/**
 * The class with the most data among the named disks, followed by those that have all these disks too. Classes of the
 * same disks count once.
 */
function likeliestClasses(devices: readonly Device[], named: readonly string[]): readonly string[] {
  const classed = devices.filter(({ deviceClass }) => deviceClass !== '');
  if (new Set(classed.map((device) => `${device.deviceClass} ${classesOf(device)}`)).size < 2) return [];
  const names = new Set(named.map((name) => name.replace(/^(?:host|disk|rack|zone|rack-of):/, '')));
  const targeted = classed.filter(({ name, host, rack, zone }) =>
    [name, host, rack, zone, `${zone}/${rack}`].some((at) => names.has(at)),
  );
  const asked = targeted.length > 0 ? targeted : classed;
  const bytesIn = (name: string) =>
    sum(asked.map((each) => (isInClass(each, name) ? storedOn(each) || each.weight : 0)));
  const alike = Map.groupBy(new Set(asked.flatMap(classesOf)), (name) =>
    classed.map((each) => isInClass(each, name)).join(),
  );
  return Array.from(alike.values(), ([name = '']) => name)
    .sort((a, b) => bytesIn(b) - bytesIn(a))
    .filter((name, rank) => rank === 0 || asked.every((each) => isInClass(each, name)));
}
