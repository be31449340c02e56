import { shuffleInPlace } from 'simple-statistics';
import { FlowNode, maxFlowShortfall } from '../max-flow.ts';
import { type ListedOwnership, type WeightedReplicaSet, withData } from './holders.ts';

/**
 * A layout as Garage computes its first: a maximum flow along shuffled arcs, in which `spread` copies of a partition go
 * to different zones and the others to any. Those fill the first zone that they try, so copies share a zone far more
 * often than by chance. Source: `generate_flow_graph` in Garage's src/rpc/layout/version.rs.
 */
export function zoneFlow({ holders, width, partitions }: ListedOwnership, spread: number, random: () => number) {
  const source = new FlowNode();
  const sink = new FlowNode();
  const stores = new Map(withData(holders).map((holder) => [new FlowNode(), holder]));
  for (const [store, { held }] of stores) store.addArc(held, sink);
  const zones = [...Map.groupBy(stores, ([, { zone }]) => zone).values()];
  const junctions = [source, ...stores.keys()];
  const entrances = Array.from({ length: partitions }, () => {
    const apart = source.addArc(spread);
    const anywhere = source.addArc(width - spread);
    const inZones = zones.map((own) => {
      const entrance = anywhere.addArc(width, apart.addArc(1));
      for (const [store] of own) entrance.addArc(1, store);
      return entrance;
    });
    junctions.push(apart, anywhere, ...inZones);
    return inZones;
  });
  for (const { arcs } of junctions) shuffleInPlace(arcs, random);
  // A listing of another number of copies leaves some without a place.
  if (maxFlowShortfall(source, sink) > 0) {
    for (const store of stores.keys()) store.addArc(partitions, sink);
    maxFlowShortfall(source, sink);
  }
  return entrances.map((inZones): WeightedReplicaSet => {
    const taken = inZones.flatMap(({ arcs }) => arcs.filter(({ left }) => left === 0));
    return { nodes: taken.flatMap(({ to }) => stores.get(to)?.node ?? []), share: 1 / partitions };
  });
}
