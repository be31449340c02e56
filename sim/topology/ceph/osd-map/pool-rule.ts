import { type CrushBucket, type CrushStep, crushKnobs } from '../../../algorithms/placements/crush/crush-map.ts';
import { CrushMapper } from '../../../algorithms/placements/crush/crush-mapper.ts';
import { OutOfTries } from '../../../algorithms/placements/crush/descent.ts';
import { InputError } from '../../../input/input-error.ts';
import { treeOf } from './crush-tree.ts';
import { type Crush, type Location, locationsIn, type OsdMap, type Pool, realName } from './osd-map.ts';

/** The limit on CRUSH's tries for one PG. It is several times what Ceph's default rules need to give up on a PG. */
const MAX_TRIES_PER_PG = 20_000;
const SPARE_TRIES = 200_000;

type DumpedRule = Crush['rules'][number];

/** One `choose` or `chooseleaf` step of a CRUSH rule. */
interface Level {
  readonly count: number;
  readonly isLeaf: boolean;
  /** The failure domain of each OSD; empty if the step chooses OSDs. */
  readonly domains: ReadonlyMap<number, { readonly id: number; readonly realName: string }>;
}

/** The steps from a `take` to its `emit`. */
export interface Block {
  readonly osds: ReadonlyMap<number, Location>;
  readonly levels: Level[];
}

/** A pool's CRUSH rule. It maps PGs to OSDs, and checks whether other placements would satisfy the rule. */
export class PoolRule {
  readonly blocks: readonly Block[];
  readonly #osds: OsdMap['osds'];
  readonly #steps: readonly CrushStep[];
  readonly #poolName: string;
  readonly #mapper: CrushMapper;
  readonly #result: Int32Array;
  readonly #reweightOf = (osd: number) => this.#osds.get(osd)?.reweight ?? 0;

  /** @throws InputError for a step or a bucket that is not supported */
  constructor(map: OsdMap, pool: Pool) {
    const { crush, osds } = map;
    const rule = crush.rules.find(({ rule_id }) => rule_id === pool.rule);
    if (!rule) throw new InputError(`lacks the rule ${pool.rule} of the pool ${pool.name} in its CRUSH map`);
    this.#osds = osds;
    this.#poolName = pool.name;
    this.#steps = rule.steps.map((step) => parseStep(step, rule, map, pool));
    this.blocks = blocksOf(this.#steps, pool.size, crush);
    this.#result = new Int32Array(pool.size);
    const { tunables } = crush;
    this.#mapper = new CrushMapper(takenBuckets(this.#steps), pool.size, {
      chooseTotalTries: tunables.choose_total_tries,
      chooseLocalTries: tunables.choose_local_tries,
      chooseLocalFallbackTries: tunables.choose_local_fallback_tries,
      chooseleafDescendOnce: tunables.chooseleaf_descend_once > 0,
      chooseleafVaryR: tunables.chooseleaf_vary_r,
      chooseleafStable: tunables.chooseleaf_stable > 0,
    });
    this.#mapper.grantTries(SPARE_TRIES);
  }

  /** The OSDs that CRUSH chooses for an input. @throws InputError if CRUSH would search for hours */
  osdsOf(input: number): readonly number[] {
    this.#mapper.grantTries(MAX_TRIES_PER_PG);
    try {
      const found = this.#mapper.map(this.#steps, input, this.#result.length, this.#result, this.#reweightOf);
      return Array.from(this.#result.subarray(0, found));
    } catch (error) {
      if (!(error instanceof OutOfTries)) throw error;
      throw new InputError(
        `makes CRUSH try more than ${MAX_TRIES_PER_PG} times for a PG of the pool ${this.#poolName}; ` +
          'accepted: a lower choose_total_tries or set_choose_tries, such as 100',
      );
    }
  }

  /** Finds the block of the rule that places the shard at this position on this OSD. */
  blockOf(position: number, osd: number): Block | undefined {
    let end = 0;
    for (const block of this.blocks) {
      end += placesIn(block.levels);
      if (position < end && block.osds.has(osd)) return block;
    }
    return undefined;
  }

  /** Whether the OSDs in `some` put no more shards into one failure domain than `all` do, at every step of the rule. */
  isNoCloser(some: readonly number[], all: readonly number[]): boolean {
    const most = (osds: readonly number[], level: Level) => Math.max(...shardsPerDomain(osds, level));
    return this.blocks.every(({ levels }) => levels.every((level) => most(some, level) <= most(all, level)));
  }

  /**
   * Whether a monitor would keep an upmap entry that gives these OSDs. The monitor's check is weaker than the rule: for
   * "three racks, two hosts in each" it does not count the hosts in a rack.
   *
   * Source: Ceph, `OSDMap::check_pg_upmaps` and `CrushWrapper::verify_upmap`.
   */
  passesMonitor(osds: readonly number[]): boolean {
    const isUsable = (osd: number) =>
      this.#reweightOf(osd) > 0 && this.blocks.some((block) => block.osds.get(osd)?.weight);
    const isSpread = ({ count, isLeaf, domains }: Level) => {
      const used = [...new Set(osds)].flatMap((osd) => domains.get(osd)?.id ?? []);
      return isLeaf ? new Set(used).size === used.length : new Set(used).size <= count;
    };
    const unchecked = [...osds];
    for (const block of this.blocks) {
      const places = placesIn(block.levels);
      if (!block.levels.every(isSpread) || !unchecked.splice(0, places).every((osd) => block.osds.has(osd)))
        return false;
    }
    return osds.every(isUsable);
  }

  /**
   * Encodes how many shards share each failure domain at each step. Two sets of OSDs are spread alike if their texts
   * are equal.
   */
  spreadOf(osds: readonly number[]): string {
    return this.blocks.flatMap(({ levels }) => levels.map((level) => shardsPerDomain(osds, level))).join(';');
  }

  /**
   * Whether moving one shard of a PG from `from` to `to` keeps its spread over failure domains at every step of the
   * rule.
   */
  keepsSpread(osds: readonly number[], from: number, to: number): boolean {
    const keeps = ({ domains }: Level) => {
      const source = domains.get(from)?.realName;
      const target = domains.get(to)?.realName;
      const shardsIn = (domain?: string) => osds.filter((osd) => domains.get(osd)?.realName === domain).length;
      return source === target || shardsIn(target) + 1 === shardsIn(source);
    };
    return (
      !osds.includes(to) &&
      this.blocks.every((block) => !block.osds.has(from) || (block.osds.has(to) && block.levels.every(keeps)))
    );
  }
}

/** How many shards these steps choose below one bucket. */
export function placesIn(levels: readonly Level[]): number {
  return levels.reduce((product, { count }) => product * count, 1);
}

function shardsPerDomain(osds: readonly number[], { domains }: Level): readonly number[] {
  return Array.from(Map.groupBy(osds, (osd) => domains.get(osd)?.realName).values(), ({ length }) => length).sort();
}

function parseStep(
  { op, item, num, type }: DumpedRule['steps'][number],
  rule: DumpedRule,
  map: OsdMap,
  pool: Pool,
): CrushStep {
  const { crush } = map;
  const refuse = (step: string, accepted: string): never => {
    throw new InputError(`has the step ${step} in the rule ${rule.rule_name}; accepted: ${accepted}`);
  };
  if (op === 'emit') return { op };
  if (op === 'take') {
    const top = crush.buckets.find(({ id }) => id === item) ?? refuse(`take ${item}`, 'take of a bucket');
    return { op, bucket: treeOf(top, map, pool) };
  }
  if (op.includes('msr'))
    refuse(op, 'no MSR rules. For an estimate, give --cluster the file of `ceph osd df tree` alone, with --code');
  const knob = crushKnobs.find((known) => known === op);
  if (knob) return { op: knob, value: num };
  if (!/^choose(leaf)?_(firstn|indep)$/.test(op)) refuse(op, 'take, choose, chooseleaf, emit and set_…');
  return {
    op: op.startsWith('chooseleaf') ? 'chooseleaf' : 'choose',
    mode: op.endsWith('indep') ? 'indep' : 'firstn',
    count: num,
    type: crush.types.find(({ name }) => name === type)?.type_id ?? refuse(`${op} ${type}`, 'a type of the map'),
  };
}

function takenBuckets(steps: readonly CrushStep[]): readonly CrushBucket[] {
  return steps.flatMap((step) => (step.op === 'take' ? step.bucket : []));
}

function blocksOf(steps: readonly CrushStep[], size: number, crush: Crush): readonly Block[] {
  // An OSD below several taken buckets belongs to the one with the lowest id, as for a monitor.
  const below = (tops: readonly CrushBucket[]) =>
    locationsIn(
      crush,
      crush.buckets.filter(({ id }) => tops.some((top) => top.id === id)).sort((a, b) => a.id - b.id),
    );
  const all = [...below(takenBuckets(steps))];
  const blocks: Block[] = [];
  for (const step of steps) {
    if (step.op === 'take') blocks.push({ osds: below([step.bucket]), levels: [] });
    if (step.op !== 'choose' && step.op !== 'chooseleaf') continue;
    const domains = all.flatMap(([osd, { path }]) => {
      const bucket = path.find(({ type_id }) => type_id === step.type);
      return bucket ? [[osd, { id: bucket.id, realName: realName(bucket) }] as const] : [];
    });
    const count = step.count > 0 ? step.count : size + step.count;
    blocks.at(-1)?.levels.push({ count, isLeaf: step.op === 'chooseleaf', domains: new Map(domains) });
  }
  return blocks;
}
