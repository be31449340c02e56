import { itemAt } from '../../../base/collections.ts';
import { type Bar, equalWeights, rotated, type Scale, type TraitGroup, times, trait } from '../../traits/trait.ts';
import { BackendTestBed, type BalancerSubject, picksDiffer, type Sent, zoneAt } from './pool.ts';
import { IDLE } from './shares.ts';
import { COLD } from './starts.ts';

const ZONES = times(3, zoneAt);
const BUSY = 0.6;

/** A balancer that ignores zones sends two requests in three to another zone. */
const CROSSING: Scale = {
  meaning: 'of the requests cross zones',
  unit: 'fraction',
  allowance: 0.05,
  good: 0.2,
  poor: 0.55,
  isOptional: true,
};

/** Each zone has one gateway and two backends. The gateways take turns, and each request has three replicas. */
function readFromAllZones(subject: BalancerSubject, seed: number, load: number): Sent[] {
  const pool = new BackendTestBed(subject, seed, equalWeights(6), { gateways: ZONES.length, replicas: 3 });
  return pool.play(300, load, (i) => pool.send(undefined, itemAt(pool.gateways, i % ZONES.length)));
}

/** Counts the requests with exactly one local replica, as in a cluster that keeps a copy in each zone. */
function keepsToLocalReplica(name: string, load: number, situation: string) {
  return trait<BalancerSubject>(name, CROSSING, (subject, seed) => {
    const reads = readFromAllZones(subject, seed, load)
      .map((sent, i) => ({ ...sent, home: zoneAt(i) }))
      .filter(({ eligible, home }) => eligible.filter(({ zone }) => zone === home).length === 1);
    const crossing = reads.filter(({ server, home }) => server.zone !== home);
    const bars = ZONES.map((zone): Bar => [zone, crossing.filter(({ home }) => home === zone).length]);
    return {
      value: crossing.length / reads.length,
      example: `${situation}, ${crossing.length} of ${reads.length} requests passed over a replica in their own zone`,
      picture: { of: 'requests that left the zone', bars },
    };
  });
}

export const LOCALITY: TraitGroup<BalancerSubject> = {
  title: 'Zones',
  isAttempted(create) {
    // The gateways keep their positions, which some balancers go by, so that only their zones differ between the runs.
    const play = (shift: number) => {
      const zones = rotated(ZONES, shift);
      const moved: typeof create = ({ seat, ...context }) =>
        create({ ...context, ...(seat && { seat: { ...seat, zone: itemAt(zones, seat.position), zones } }) });
      return readFromAllZones({ create: moved, start: COLD }, 1, BUSY);
    };
    return picksDiffer(play(0), play(1));
  },
  traits: [
    trait("requests stay in the gateway's zone", CROSSING, (subject, seed) => {
      const pool = new BackendTestBed(subject, seed, equalWeights(6), { gateways: ZONES.length });
      const shares = pool.shares(200, IDLE, () => pool.send(undefined, pool.gateways[seed % ZONES.length]));
      const own = zoneAt(seed);
      const zones = shares.grouped(ZONES, (position) => position % ZONES.length);
      return zones.reading(1 - zones.of(own).got / zones.count, `from a gateway in ${own}`, own);
    }),
    keepsToLocalReplica('the only local replica is preferred', IDLE, 'with idle backends'),
    keepsToLocalReplica('the local replica is preferred under load', BUSY, 'at 60 % load'),
  ],
};
