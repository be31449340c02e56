import { UserError } from '../../base/errors.ts';
import type { Device } from '../../topology/device.ts';
import type { Topology } from '../../topology/read.ts';
import type { Level } from '../../topology/systems.ts';
import { findTarget, type WhatIfQuestion } from './question.ts';
import { nodeId } from './store-trial.ts';

const CHANGES = ['drain', 'lose', 'reweight', 'add', 'balance', 'growth'] as const;
const NEW_PLACE = 'a new zone:NAME or rack:NAME, or ';

type Scope = Pick<Topology, 'selection' | 'datacenter' | 'state'>;

/**
 * Finds the disks that the listed state and the requested changes affect, and turns both into the faults of a scenario.
 * Its data nodes are the listed disks, followed by the new ones.
 */
export function resolveChanges(listed: readonly Device[], question: WhatIfQuestion, scope: Scope = {}) {
  refuseOtherClasses(listed, question, scope);
  const { drain = [], lose = [], reweight = [] } = question;
  const domains = domainsOf(listed.filter(({ isRemoved }) => !isRemoved));
  const added = newDevices(domains, question);
  const devices = [...listed, ...added];
  const gone = (scope.state?.gone ?? [])
    .filter((name) => domains.every((domain) => domain.name !== name))
    .flatMap((name) => ['disk', 'host'].map((type) => ({ type, name, devices: [] })));
  const fated = (wanted: Device['targetState']) => listed.filter(({ targetState }) => targetState === wanted);
  const named = (flag: string, targets: readonly string[]) =>
    targets.flatMap((target) => findTarget(flag, target, [...gone, ...domains]).devices);
  const factors = new Map([
    ...reweight.flatMap(({ target, factor }) => named('--reweight', [target]).map((each) => [each, factor] as const)),
    ...[...fated('drained'), ...named('--drain', drain)].map((each) => [each, 0] as const),
  ]);
  const lost = new Set([...fated('lost'), ...named('--lose', lose)]);
  const drained = listed.filter((each) => factors.get(each) === 0 && !lost.has(each) && !each.isJoining);
  const remaining = devices.filter((each) => factors.get(each) !== 0 && !lost.has(each));
  const ofClass = scope.selection ? ` of the class ${scope.selection.name}` : '';
  if (remaining.length === 0 && scope.datacenter === undefined)
    throw new UserError(`the change leaves no disk${ofClass} in service; accepted: a part of the cluster`);
  const positions = new Map(devices.map((device, position) => [device, position]));
  const idsOf = (some: Iterable<Device>) => Array.from(some, (each) => nodeId(positions.get(each) ?? 0));
  const faults = [
    { kind: 'add-nodes', target: idsOf(remaining.filter(({ isJoining }) => isJoining)) },
    { kind: 'crash', mode: 'machine', target: idsOf([...lost].filter(({ isJoining }) => !isJoining)) },
    { kind: 'drain', target: idsOf(drained) },
    ...remaining.flatMap((each) => {
      const factor = factors.get(each);
      return factor ? { kind: 'set-weight', target: idsOf([each]), weight: factor * each.weight } : [];
    }),
  ];
  return {
    devices,
    /** The same disks, with their weights after the change. */
    reweighted: devices.map((each) => ({ ...each, weight: (factors.get(each) ?? 1) * each.weight })),
    factors,
    lostDevices: lost,
    faults: faults.filter(({ target }) => target.length > 0).map((fault) => ({ ...fault, at: '1s' })),
    lost: new Set(idsOf(lost)),
    remaining: new Set(idsOf(remaining)),
  };
}

/** How many failure domains of a level are listed, and how many are in service after the changes. */
export function countDomains(level: Level, topology: Topology, question: WhatIfQuestion) {
  const { devices, factors, lostDevices } = resolveChanges(topology.devices, question, topology);
  const remaining = devices.filter((disk) => factors.get(disk) !== 0 && !lostDevices.has(disk));
  const countOf = (disks: readonly Device[]) => new Set(disks.map((disk) => disk[level])).size;
  return { listed: countOf(topology.devices), remaining: countOf(remaining) };
}

export function hasChange(question: WhatIfQuestion): boolean {
  return CHANGES.some((change) => question[change]);
}

export function isDraining({ devices }: Topology, { drain }: WhatIfQuestion): boolean {
  return drain !== undefined || devices.some(({ targetState }) => targetState === 'drained');
}

/** The question without the changes that name none of these disks. */
export function questionWithin(devices: readonly Device[], question: WhatIfQuestion): WhatIfQuestion {
  const { drain = [], lose = [], reweight = [], add = [], ...rest } = question;
  const names = namesIn(devices);
  const changes = {
    drain: drain.filter((target) => names.has(target)),
    lose: lose.filter((target) => names.has(target)),
    reweight: reweight.filter(({ target }) => names.has(target)),
    add: add.filter(({ like }) => names.has(like)),
  };
  return { ...rest, ...Object.fromEntries(Object.entries(changes).filter(([, { length }]) => length > 0)) };
}

function namesIn(devices: readonly Device[]): ReadonlySet<string> {
  return new Set(domainsOf(devices).flatMap(({ type, name }) => [name, `${type}:${name}`]));
}

/** @throws UserError for a change that names disks outside the one class that is computed */
function refuseOtherClasses(listed: readonly Device[], { drain = [], lose = [] }: WhatIfQuestion, scope: Scope): void {
  const { selection, datacenter } = scope;
  if (selection === undefined) return;
  const inside = namesIn(listed);
  const outside = namesIn(selection.others);
  const stray = [...drain, ...lose].find((target) => outside.has(target) && !inside.has(target));
  if (stray === undefined) return;
  const kind = datacenter === undefined ? 'class' : 'datacenter';
  throw new UserError(
    `--${drain.includes(stray) ? 'drain' : 'lose'}: found '${stray}', which is not in the ${kind} ${selection.name}; ` +
      `accepted: one ${kind} at a time, since no data moves between them`,
  );
}

/**
 * Lists the disks, hosts, racks and zones that a change can name. Disk and rack names may repeat, so each is also
 * listed by its path.
 */
function domainsOf(devices: readonly Device[]) {
  const level = (type: string, nameOf: (device: Device) => string, parentOf: (device: Device) => string = () => '') =>
    [...Map.groupBy(devices, nameOf)].flatMap(([name, members]) => {
      const places = [...Map.groupBy(members, parentOf)];
      const paths = places.map(([parent, within]) => ({ type, name: `${parent}/${name}`, devices: within }));
      return name === '' ? [] : [...paths, ...(places.length === 1 ? [{ type, name, devices: members }] : [])];
    });
  return [
    ...level(
      'disk',
      ({ name }) => name,
      ({ host }) => host,
    ),
    ...level('host', ({ host }) => host),
    ...level(
      'rack',
      ({ rack }) => rack,
      ({ zone }) => zone,
    ),
    ...level('zone', ({ zone }) => zone),
  ];
}

function newDevices(domains: ReturnType<typeof domainsOf>, { add = [] }: WhatIfQuestion): readonly Device[] {
  const ofType = (...types: string[]) => domains.filter(({ type }) => types.includes(type));
  // A node that has its host to itself is known by either name.
  const alone = new Set(ofType('host').flatMap(({ devices }) => (devices.length === 1 ? devices : [])));
  const nodes = ofType('disk').filter(({ devices }) => devices.every((device) => alone.has(device)));
  const hosts = add.flatMap(({ like, count, under }) => {
    const { devices } = findTarget('--add', like, [...ofType('host'), ...nodes]);
    const place = under === undefined ? {} : placeNamed(under, ofType('rack', 'zone'));
    const placed = devices.map((each) => ({ ...each, ...place }));
    return Array.from({ length: count }, () => placed);
  });
  return hosts.flatMap((devices, i) =>
    devices.map((each, disk) => ({
      ...each,
      host: `new-${i + 1}`,
      name: `new-${i + 1}.${disk}`,
      usedBytes: undefined,
      otherBytes: undefined,
      token: undefined,
      targetState: undefined,
      hasZeroCrushWeight: undefined,
      isJoining: true,
    })),
  );
}

/** A listed rack or zone, or a new one: `zone:NAME`, `rack:NAME` in the model's zone, or `rack:ZONE/NAME`. */
function placeNamed(target: string, known: ReturnType<typeof domainsOf>): Partial<Pick<Device, 'zone' | 'rack'>> {
  const [, type, name = ''] = /^(zone|rack):\/?(.*[^/])$/.exec(target) ?? [];
  if (type === undefined || known.some((each) => `${each.type}:${each.name}` === target)) {
    const { zone = '', rack = '' } = findTarget('--add', target, known, NEW_PLACE).devices[0] ?? {};
    return { zone, rack };
  }
  if (type === 'zone') return { zone: name };
  const slash = name.lastIndexOf('/');
  return { rack: name.slice(slash + 1), ...(slash > 0 && { zone: name.slice(0, slash) }) };
}
