import { z } from 'zod';
import type { Placement, PlacementDefinition, PlacementNode, PlacementTable, ReplicaSet } from '../placement.ts';
import { type Candidates, Spread } from '../shared/spread.ts';
import { type ClusterTree, clusterTree, crushTypes } from './cluster-tree.ts';
import { type CrushReweight, type CrushRule, type CrushStep, noItem, tunableProfiles } from './crush-map.ts';
import { CrushMapper } from './crush-mapper.ts';
import { customRule, ruleOver } from './custom-rule.ts';

const options = z.strictObject({
  unitWeight: z
    .number()
    .positive()
    .default(1)
    .describe('Weight that is 1.0 in the crush map, whose fixed point holds 1/65,536 to 64 of them; in Ceph a TiB.'),
  tunables: z
    .enum(['jewel', 'hammer', 'firefly', 'bobtail', 'argonaut'])
    .default('jewel')
    .describe(
      'Retry behaviour after a failed draw: a profile as in `ceph osd crush tunables`. A rule may override each tunable.',
    ),
  departed: z
    .enum(['out', 'removed'])
    .default('out')
    .describe(
      'A node that leaves is out (only its data moves), or removed as by `ceph osd crush remove` (more moves).',
    ),
  rule: customRule,
});

export type CrushOptions = z.infer<typeof options>;

/** A rule and how many replicas it is asked for. */
interface RuleQuery {
  readonly rule: CrushRule;
  readonly size: number;
}

/**
 * Runs `chooseleaf firstn 0 type zone`. If that gives too few, it runs a rule that goes through all zones to distinct
 * racks, then hosts, then devices, as operators write for clusters with few zones. Remaining nodes come last, in the
 * order of their ids.
 *
 * A custom rule is followed exactly, as in Ceph. If it finds too few replicas, Ceph would accept that; here the rules
 * above add the others.
 */
class CrushPlacement implements Placement, Candidates {
  readonly #tree: ClusterTree;
  readonly #mapper: CrushMapper;
  readonly #reweight: CrushReweight | undefined;
  readonly #spread: Spread;
  readonly #customRule: CrushRule;
  readonly #queries = new Map<number, readonly RuleQuery[]>();
  readonly #devices: Int32Array;
  /** Number of the last lookup that met the node. */
  readonly #met: Float64Array;
  #lookUp = 0;
  #partition = 0;
  #current: readonly RuleQuery[] = [];
  /** How many of them have been made. */
  #asked = 0;
  #found = 0;
  #at = 0;
  #last = 0;

  constructor(nodes: readonly PlacementNode[], chosen: CrushOptions, before?: PlacementTable) {
    const tree = clusterTree(nodes, chosen.unitWeight, chosen.departed === 'out' ? before : undefined);
    this.#tree = tree;
    this.#reweight = tree.out === 0 ? undefined : (device) => (tree.places.has(device) ? 0x10000 : 0);
    this.#mapper = new CrushMapper([this.#tree.root], nodes.length, tunableProfiles[chosen.tunables]);
    this.#customRule = ruleOver(this.#tree.root, chosen.rule);
    this.#spread = new Spread(nodes);
    this.#devices = new Int32Array(nodes.length);
    this.#met = new Float64Array(nodes.length);
  }

  replicas(partition: number, count: number): ReplicaSet {
    this.#lookUp++;
    this.#partition = partition;
    this.#current = this.#queriesFor(count);
    this.#asked = 0;
    this.#found = 0;
    this.#at = 0;
    this.#last = 0;
    return this.#customRule.length === 0 ? this.#spread.pick(this, count) : this.#spread.takeInOrder(this, count);
  }

  table(): PlacementTable {
    return this.#tree.table;
  }

  next(): number {
    for (;;) {
      while (this.#at < this.#found) {
        // An indep step leaves holes.
        const place = this.#tree.places.get(this.#devices[this.#at++] ?? noItem);
        if (place !== undefined && this.#meet(place)) return place;
      }
      const query = this.#current[this.#asked++];
      if (query === undefined) break;
      this.#found = this.#mapper.map(query.rule, this.#partition, query.size, this.#devices, this.#reweight);
      this.#at = 0;
    }
    while (this.#last < this.#met.length) if (this.#meet(this.#last++)) return this.#last - 1;
    return -1;
  }

  /** False if this lookup has met the node before. */
  #meet(place: number): boolean {
    if (this.#met[place] === this.#lookUp) return false;
    this.#met[place] = this.#lookUp;
    return true;
  }

  #queriesFor(count: number): readonly RuleQuery[] {
    const known = this.#queries.get(count);
    if (known !== undefined) return known;
    const builtIn = spreadRules(this.#tree, count).map((rule) => ({ rule, size: this.#devices.length }));
    const queries = this.#customRule.length === 0 ? builtIn : [{ rule: this.#customRule, size: count }, ...builtIn];
    this.#queries.set(count, queries);
    return queries;
  }
}

/**
 * Rules for replicas in distinct zones, else in distinct racks of all zones, else on distinct hosts, else on distinct
 * devices.
 */
function spreadRules({ root, widest }: ClusterTree, count: number): readonly CrushRule[] {
  const widths = [widest.root, widest.zone, widest.rack, widest.host];
  const types = [crushTypes.zone, crushTypes.rack, crushTypes.host, crushTypes.device];
  return types.map((_, depth) => {
    const path = types.slice(0, depth + 1).map((type, level): CrushStep => {
      const op = level === depth ? 'chooseleaf' : 'choose';
      return { op, mode: 'firstn', count: Math.min(count, widths[level] ?? count), type };
    });
    return [{ op: 'take', bucket: root }, ...path, { op: 'emit' }];
  });
}

export const crush: PlacementDefinition<CrushOptions> = {
  name: 'crush',
  summary:
    'Draws straws of hash and weight from the root over zones, racks and hosts to nodes, and again where two replicas collide.',
  source:
    'S. Weil et al., "CRUSH" (SC 2006); Ceph’s straw2 and tunables, bit-exact with crushtool 16.2.15. Numbers of nodes and buckets are hashes of their names.',
  complexity: 'Lookup O(replicas × (zones + racks of a zone + hosts of a rack + nodes of a host)); memory O(nodes).',
  weakness:
    'As uneven as chance, which is why Ceph corrects it by upmaps; a join or a change of weight moves 2 to 3 times the least, because it changes all levels above; few zones of unequal weight get uneven shares.',
  disruption: 2.5,
  options,
  create: (nodes, chosen, before) => new CrushPlacement(nodes, chosen, before),
  setsDomains: ({ rule }) => rule.length > 0,
};
