import { DOMAIN_LEVELS, type DomainLevel, domainSizes, shareDomain } from '../../codes/domain-limit.ts';
import type { Layout, LayoutNode, LayoutPartition } from './layout.ts';

/** A zone, rack or host of a layout's members. */
interface Domain {
  readonly number: number;
  /** The number of the domain that contains it; undefined for a zone. */
  readonly parent: number | undefined;
  readonly nodes: ReadonlySet<LayoutNode>;
  /** How many replicas of a partition must and may stand in it, unless they are spread less evenly now. */
  limits(partition: LayoutPartition): { readonly least: number; readonly most: number };
}

/** The failure domains that keep replicas apart: the zones, and racks and hosts where the zones do not suffice. */
export class DomainTree {
  readonly domains: Domain[] = [];
  readonly #narrowest = new Map<LayoutNode, number>();

  constructor(layout: Layout) {
    const members = layout.members();
    for (const level of limitingLevels(layout)) {
      const limits = limitsAt(level, layout);
      const left = new Set(members);
      for (const first of left) {
        const number = this.domains.length;
        const nodes = new Set(members.filter((node) => shareDomain(level, first, node)));
        this.domains.push({ number, parent: this.#narrowest.get(first), nodes, limits });
        for (const node of nodes) {
          this.#narrowest.set(node, number);
          left.delete(node);
        }
      }
    }
  }

  /** The number of a member's narrowest domain. */
  of(node: LayoutNode): number {
    return this.#narrowest.get(node) ?? 0;
  }
}

export function countIn({ nodes }: Domain, owners: readonly LayoutNode[]): number {
  return owners.filter((owner) => nodes.has(owner)).length;
}

/** Leaves out levels that forbid nothing more, since each domain adds a vertex for each partition to the flow. */
function limitingLevels(layout: Layout): DomainLevel[] {
  const members = layout.members();
  const replicas = layout.partitions[0]?.owners.length ?? 1;
  const count = (level: DomainLevel) => domainSizes(level, members).length;
  return DOMAIN_LEVELS.filter((level, depth) => {
    const wider = DOMAIN_LEVELS[depth - 1];
    if (wider === undefined) return true;
    if (count(level) === members.length || count(level) === count(wider)) return false;
    return layout.domainLimit === undefined ? count(wider) < replicas : level === layout.domainLimit.level;
  });
}

function limitsAt(level: DomainLevel, layout: Layout): Domain['limits'] {
  const { domainLimit } = layout;
  if (level !== 'zone' && domainLimit !== undefined) return () => ({ least: 0, most: domainLimit.maxShards });
  const { length } = domainSizes(level, layout.members());
  return ({ owners }) => ({ least: Math.floor(owners.length / length), most: Math.ceil(owners.length / length) });
}
