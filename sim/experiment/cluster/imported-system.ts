import { z } from 'zod';
import { parseCode } from '../../algorithms/codes/code.ts';
import { groupBy } from '../../collections.ts';
import type { Notice } from '../../notices/notice.ts';
import { metadataConfigSchema } from '../../store/metadata/config.ts';
import type { Topology } from '../../topology/read.ts';
import {
  guardNotices,
  isGuarded,
  largeNodeNotices,
  paceNotices,
  ruleNotice,
  waitNotice,
} from '../../topology/rules.ts';
import {
  limitOn,
  OPERATOR_MS,
  SYSTEMS,
  type System,
  throttleOf,
  USUAL_BACKFILL_RATES,
  writeQuorumOf,
} from '../../topology/systems.ts';
import type { Scenario } from '../scenario.ts';
import { DEFAULT_WRITE_QUORUM } from '../schema/cluster-code.ts';

const OWN = metadataConfigSchema.parse({ members: ['-'] });

const fields = <Shape extends z.core.$ZodShape>(shape: Shape) => z.looseObject(shape).partial();

/** The part of a scenario that matters here. The check of the whole reports mistakes. */
const writtenSchema = z.object({
  faults: z.array(fields({ kind: z.string(), target: z.unknown() })).default([]),
  variants: z.record(z.string(), fields({ set: fields({}), code: z.unknown() })).default({}),
  cluster: fields({
    code: z.union([z.string(), z.number()]),
    replication: z.number(),
    data: fields({ count: z.number() }),
    settings: fields({ metadata: fields({ capacity: fields({}), transfers: fields({}), zoneGuard: fields({}) }) }),
  }),
});

type Written = z.output<typeof writtenSchema>;

/** How the system moves data unless the user gives a rate: a disk's slow and fast rate, and its transfers at once. */
export function usualSpeed(system: System, isDraining: boolean) {
  const [slow, fast] = USUAL_BACKFILL_RATES;
  if (system.name !== SYSTEMS.evenkeel.name)
    return { backfillRate: [slow, throttleOf(system, isDraining) ?? fast] as const, maxBackfills: 1 };
  const { perNode, bytesPerSecond } = OWN.transfers;
  return { backfillRate: [perNode * bytesPerSecond, perNode * bytesPerSecond] as const, maxBackfills: perNode };
}

interface Use {
  /** The scenario was written for another cluster, so it takes the system's speed too. */
  readonly isGuest: boolean;
  /** The disks have made-up capacities that never bind. */
  readonly isRoomAssumed: boolean;
}

/** Gives a long run the rules of the listed system, wherever the scenario sets none, and names those that it uses. */
export function withSystemOf(raw: object, { system, devices, pools }: Topology, { isGuest, isRoomAssumed }: Use) {
  const listing: Scenario['listing'] = {
    system: system.name,
    ...(isRoomAssumed && { isRoomAssumed }),
    cautions: [],
  };
  const written = writtenSchema.safeParse(raw).data;
  if (written === undefined || system.name === SYSTEMS.evenkeel.name) return { raw: { ...raw, listing }, rules: [] };
  const { cluster, faults } = written;
  const own = cluster.settings?.metadata ?? {};
  const has = (...kinds: string[]) => faults.some(({ kind = '' }) => kinds.includes(kind));
  const isDraining = has('drain', 'leave');
  const takesRate = isGuest && !setsPace(written) && cluster['backfillRate'] === undefined;
  const backfillRate = takesRate ? usualSpeed(system, isDraining).backfillRate[1] : cluster['backfillRate'];
  const perNode = Math.round(devices.length / (cluster.data?.count ?? devices.length));
  const ownLimit = own.capacity?.['noBackfill'];
  const limits = devices.map(({ capacityBytes = 0 }) => limitOn(system.limit, capacityBytes || 1));
  const limit = limits.reduce((a, b) => Math.max(a, b));
  const capacity = capacityOf(typeof ownLimit === 'number' ? ownLimit : limit, system.avoidsFullDisks);
  const { fill, maxFreeBytes } = system.limit;
  const isUneven = own.capacity === undefined && maxFreeBytes !== undefined && limits.some((each) => each < limit);
  const replay = has('failure-log') ? replayOn(system, own['replaceAfterMs'] !== undefined) : undefined;
  const transfers = {
    ...(backfillRate !== undefined && perNode > 1 && { perNode }),
    ...(system.sender !== OWN.transfers.sender && { sender: system.sender }),
    ...own.transfers,
  };
  const metadata = {
    ...replay?.wait,
    ...own,
    // The levels must stay in order, so a scenario that sets others keeps all of its own.
    ...(capacity && Object.keys(own.capacity ?? {}).every((level) => level === 'noBackfill') && { capacity }),
    ...(Object.keys(transfers).length > 0 && { transfers }),
    // Only evenkeel guards zones.
    ...((isGuest || replay) && { zoneGuard: { wholeZone: true, maxFraction: 1, ...replay?.guard, ...own.zoneGuard } }),
  };
  const rules: Notice[] = [
    ...paceNotices(system, isDraining, !takesRate),
    ...(takesRate ? largeNodeNotices(system, devices) : []),
    ...(limit > fill && maxFreeBytes && !own.capacity
      ? [ruleNotice(system, { rule: 'limit', fill, maxFreeBytes }, 'decisive')]
      : []),
    ...(replay?.rules ??
      (has('crash')
        ? guardNotices(system, 'operator', losesGuarded(written, system, devices) ? 'decisive' : 'detail')
        : [])),
  ];
  return {
    raw: {
      ...raw,
      listing: {
        ...listing,
        limitName: own.capacity ? 'capacity.noBackfill' : system.limit.name,
        ...(isUneven && { limit: { fill, maxFreeBytes } }),
      },
      cluster: {
        ...cluster,
        ...(pools.length === 0 && quorumIn(written, system)),
        backfillRate,
        settings: { ...cluster.settings, metadata },
      },
    },
    rules,
  };
}

/** Nobody steps in while a list of outages is played, except where the store never repairs by itself. */
function replayOn(system: System, hasWait: boolean) {
  const { wait, guard } = system;
  return {
    wait: { replaceAfterMs: wait.diskMs },
    guard: {
      ...(guard && { ...guard, wholeRack: false }),
      ...(wait.hostMs > wait.diskMs && !hasWait && { wholeHostAfterMs: wait.hostMs }),
    },
    rules: hasWait ? [] : [waitNotice(system, wait.hostMs >= OPERATOR_MS ? 'decisive' : 'detail')],
  };
}

/** Which rack a run loses may differ by seed, so any counts. In a cluster without racks a host stands in for one. */
function losesGuarded({ faults }: Written, system: System, devices: Topology['devices']): boolean {
  const losesRack = faults.some(({ kind, target }) => kind === 'crash' && /\b(rack|zone)(-of)?:/.test(String(target)));
  const domains = groupBy(devices, ({ zone, rack, host }) => (zone || rack ? `${zone}/${rack}` : host));
  return losesRack && [...domains.values()].some((down) => isGuarded(system, devices, new Set(down)));
}

/** A quorum fits only its own number of copies, so it is left out where a variant changes that. */
function quorumIn({ cluster, variants }: Written, system: System): { writeQuorum?: number } {
  const code = parseCode(cluster.code ?? cluster.replication ?? 3);
  const isVaried = Object.values(variants).some(
    ({ code, set = {} }) => code !== undefined || Object.keys(set).some((path) => /\.(code|replication)$/.test(path)),
  );
  if (code === undefined || code.striped || isVaried || cluster['writeQuorum'] !== undefined) return {};
  const writeQuorum = writeQuorumOf(system, code.width);
  return system.name === SYSTEMS.any.name || writeQuorum === DEFAULT_WRITE_QUORUM ? {} : { writeQuorum };
}

/** A store that places by hash gets room to pass its limit, so that the run shows the excess instead of avoiding it. */
function capacityOf(fill: number, avoidsFullDisks: boolean) {
  const { nearFull, noBackfill } = OWN.capacity;
  if (fill === noBackfill && !avoidsFullDisks) return undefined;
  const repair = avoidsFullDisks ? fill : Math.min(1, fill + OWN.capacity.repair - noBackfill);
  return { nearFull: Math.min(nearFull, fill), noBackfill: fill, readOnly: repair, repair };
}

/** A variant may change the rate or the transfers of a disk. Other settings of transfers need evenkeel's own pace. */
function setsPace({ cluster, variants }: Written): boolean {
  const paths = Object.values(variants).flatMap(({ set = {} }) => Object.keys(set));
  return (
    cluster.settings?.metadata?.transfers !== undefined ||
    paths.some((path) => /\.metadata\.transfers(?!\.(?:bytesPerSecond|perNode)$)/.test(path))
  );
}
