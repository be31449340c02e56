import type { ClusterMap, MapNode } from '../../algorithms/cluster-map.ts';
import { codeIn } from '../../algorithms/codes/code.ts';
import { domainLimitOf } from '../../algorithms/codes/domain-limit.ts';
import { crowdedPartitions } from '../../algorithms/codes/exposure.ts';
import { Check } from '../check.ts';

/** Checks that each partition's replicas end up in distinct zones, since replicas in one zone fail together. */
export class ZoneSpreadCheck extends Check {
  readonly id = 'I8-zones';
  readonly statement =
    'Within the stated time after the last fault the replicas of every partition are in distinct zones, as far as there are zones with nodes that can take them.';
  override readonly kind = 'liveness';
  #notJudged = 'the run has not ended';

  /**
   * Judges the final map's spread over zones.
   *
   * @param canTake - Whether a node can hold a partition.
   * @param early - Why the store is excused from separating replicas, such as too little time; undefined if it is not.
   */
  close(
    map: ClusterMap | undefined,
    canTake: (node: MapNode, partition: number) => boolean,
    early: string | undefined,
    nowMs: number,
  ): void {
    if (map === undefined) {
      this.#notJudged = 'there was no cluster map';
      return;
    }
    if (early === undefined) this.#judgeShards(map, canTake, nowMs);
    const zoneOf = new Map(map.nodes.map(({ id, zone }) => [id, zone]));
    const crowded: number[] = [];
    const mostApart = Math.min(map.replication, new Set(zoneOf.values()).size);
    let wanted = 0;
    for (const [partition, { replicas }] of map.partitions.entries()) {
      const apart = new Set(replicas.map((id) => zoneOf.get(id))).size;
      // That a partition has too few owners is for I8 to judge.
      if (apart >= Math.min(mostApart, replicas.length)) continue;
      const zones = new Set(map.nodes.filter((node) => canTake(node, partition)).map(({ zone }) => zone));
      const possible = Math.min(map.replication, replicas.length, zones.size);
      if (apart >= possible) continue;
      wanted = Math.max(wanted, possible);
      crowded.push(partition);
    }
    if (crowded.length === 0) return this.tally.pass(map.partitions.length);
    if (early !== undefined) {
      this.#notJudged = `${crowded.length} partitions are in fewer than ${wanted} zones, but ${early}`;
      return;
    }
    const replicas = map.partitions[crowded[0] ?? 0]?.replicas ?? [];
    const where = replicas.map((id) => `${id} in ${zoneOf.get(id)}`).join(', ');
    this.tally.fail(
      `${crowded.length} partitions are in fewer than ${wanted} zones, among them ${crowded.slice(0, 5).join(', ')}: ${where}`,
      { timeMs: nowMs, key: `partition ${crowded[0]}`, event: 'end of the run' },
    );
  }

  /**
   * Checks that no failure domain holds more shards than the code can lose, at the widest level that the usable nodes
   * allow.
   */
  #judgeShards(map: ClusterMap, canTake: (node: MapNode, partition: number) => boolean, nowMs: number): void {
    const code = codeIn(map);
    if (!code.striped) return;
    const fit = map.nodes.filter((node) => map.partitions.every((_, partition) => canTake(node, partition)));
    const limit = domainLimitOf(code, fit);
    if (limit === undefined) return;
    const crowded = crowdedPartitions(map, limit.level);
    if (crowded.length === 0) return;
    const witness = { timeMs: nowMs, key: `partition ${crowded[0]}`, event: 'end of the run' };
    this.tally.fail(`${crowded.length} partitions have over ${limit.maxShards} shards in one ${limit.level}`, witness);
  }

  protected details(): [string, string] {
    return [`${this.tally.evaluated} partitions`, this.#notJudged];
  }
}
