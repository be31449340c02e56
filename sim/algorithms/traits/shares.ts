import { itemAt, sumOf } from '../../base/collections.ts';
import { type Bar, highest, type TraitResult, times } from './trait.ts';

/** How many requests or replicas a node got, and how many its weight entitles it to. */
export interface Share {
  readonly id: string;
  readonly got: number;
  readonly fair: number;
}

/** What was shared out among which nodes. It gives the results that balancers and placements have in common. */
export class Shares {
  readonly nodes: readonly Share[];
  readonly count: number;
  /** `requests`, `replicas`. */
  readonly #noun: string;

  constructor(noun: string, nodes: readonly Share[]) {
    this.#noun = noun;
    this.nodes = nodes;
    this.count = sumOf(nodes, ({ got }) => got);
  }

  of(id: string): Share {
    return this.nodes.find((node) => node.id === id) ?? { id, got: 0, fair: 0 };
  }

  /** The part that would have to go to other nodes for fair shares. */
  misplaced(situation = ''): TraitResult {
    const error = ({ got, fair }: Share) => Math.abs(got - fair);
    const value = sumOf(this.nodes, error) / 2 / Math.max(1, this.count);
    return this.reading(value, situation, highest(this.nodes, error).id);
  }

  /** What one node got, as a part of its fair share. */
  portion(id: string, situation: string): TraitResult {
    const { got, fair } = this.of(id);
    return this.reading(got / fair, situation, id);
  }

  /** What one node got beyond its fair share, as a part of all. */
  excess(id: string, situation: string): TraitResult {
    const { got, fair } = this.of(id);
    return this.reading(Math.max(0, got - fair) / this.count, situation, id);
  }

  /** The part of its fair share that one node did not get. */
  shortfall(id: string, situation: string): TraitResult {
    const { got, fair } = this.of(id);
    return this.reading(Math.max(0, 1 - got / fair), situation, id);
  }

  /** Adds nodes up, so that chance cancels out and a bias shows. `groupOf` gives a position in `labels`. */
  grouped(labels: readonly string[], groupOf: (position: number) => number): Shares {
    const groups = labels.map((id, group) => {
      const members = this.nodes.filter((_, position) => groupOf(position) === group);
      return { id, got: sumOf(members, ({ got }) => got), fair: sumOf(members, ({ fair }) => fair) };
    });
    return new Shares(this.#noun, groups);
  }

  /** The nodes of a large cluster in six runs of their table. */
  inSixths(): Shares {
    const size = this.nodes.length / 6;
    const labels = times(6, (group) => `nodes ${group * size + 1} to ${(group + 1) * size}`);
    return this.grouped(labels, (position) => Math.floor(position / size));
  }

  /** Compares the short and the long names of `SIMILAR_NAMINGS`. */
  byLengthOfName(): TraitResult {
    const labels = times(2, (position) => `names like ${itemAt(this.nodes, position).id}`);
    return this.grouped(labels, (position) => position % 2).misplaced();
  }

  /** A value of the caller's, with the share of one node as its example. */
  reading(value: number, situation: string, id: string): TraitResult {
    const { got, fair } = this.of(id);
    const found = `${id} got ${got} of ${this.count} ${this.#noun}; a fair share is ${Math.round(fair)}`;
    const bars = this.nodes.map((node): Bar => [node.id, node.got, node.fair]);
    const picture = { of: this.#noun, mark: 'a fair share', bars };
    return { value, example: situation === '' ? found : `${situation}, ${found}`, picture };
  }
}
