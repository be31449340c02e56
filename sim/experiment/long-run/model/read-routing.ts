import { createBalancer } from '../../../algorithms/balancers/registry.ts';
import { BackendTestBed, type BalancerSubject } from '../../../algorithms/balancers/traits/pool.ts';
import { COLD } from '../../../algorithms/balancers/traits/starts.ts';
import { itemAt } from '../../../base/collections.ts';
import { withFreshPrograms } from '../../custom/fresh-programs.ts';
import { redundancySchemeOf } from '../../schema/cluster-code.ts';
import type { ClusterSpec } from '../../schema/scenario-schema.ts';

/** Where the gateways send reads. */
export interface ReadRouting {
  /** Whether they go to the first replicas or shards, instead of evenly to all. */
  readonly prefersFirst: boolean;
  /** Whether they go to a replica in the gateway's zone. */
  readonly staysInZone: boolean;
  /** Whether a replica with a long queue loses most of them. */
  readonly avoidsQueues: boolean;
}

const EVEN: ReadRouting = { prefersFirst: false, staysInZone: false, avoidsQueues: false };

/** The test bed has two backends and one gateway in each of its three zones. */
const WEIGHTS = [1, 1, 1, 1, 1, 1];
const BED = { gateways: 3, replicas: 3, serviceMs: 10 };
const LOAD = 0.4;
const REQUESTS = 600;
/** A backend that is this much slower can serve an eighth of its even share. */
const SLOWNESS = 20;
/** A preference holds for this share of the picks at least. */
const NEARLY_ALL = 0.9;

/** Finds out what the balancer does by trying it, so that a custom one counts like a shipped one. */
export function readRoutingOf(cluster: ClusterSpec): ReadRouting {
  const { balancer } = cluster;
  if (redundancySchemeOf(cluster).striped) return { ...EVEN, prefersFirst: true };
  try {
    return withFreshPrograms({ balancer }, () => tryBalancer(balancer));
  } catch {
    // Custom code may rely on the user's own nodes. If it is broken, a window reports that with a call to replay.
    return EVEN;
  }
}

export function tryBalancer({ name, options }: ClusterSpec['balancer']): ReadRouting {
  const subject: BalancerSubject = { create: (context) => createBalancer(name, options, context), start: COLD };
  const bed = new BackendTestBed(subject, 1, WEIGHTS, BED);
  const calm = bed.play(REQUESTS, LOAD, (i) => bed.send(undefined, itemAt(bed.gateways, i % BED.gateways)));
  const local = calm.flatMap(({ server, eligible }, i) => {
    const { zone } = bed.at(i % BED.gateways);
    return eligible.some((each) => each.zone === zone) ? server.zone === zone : [];
  });
  const picksOf = (sent: typeof calm, id: string) => sent.filter(({ server }) => server.id === id).length;
  const busiest = bed.servers.reduce((a, b) => (picksOf(calm, b.id) > picksOf(calm, a.id) ? b : a));
  busiest.slowness = SLOWNESS;
  // A balancer that goes by latency needs some slow answers first.
  const strained = bed.play(3 * REQUESTS, LOAD).slice(-REQUESTS);
  return {
    prefersFirst: holdsNearlyAlways(calm.map(({ server, eligible }) => server === eligible[0])),
    staysInZone: holdsNearlyAlways(local),
    avoidsQueues: picksOf(strained, busiest.id) < picksOf(calm, busiest.id) / 2,
  };
}

function holdsNearlyAlways(picks: readonly boolean[]): boolean {
  return picks.filter(Boolean).length >= NEARLY_ALL * picks.length;
}
