import type { NodeId } from '../../host.ts';
import type { StoreEvent } from '../../store/events.ts';
import { Check } from '../check.ts';

/** The event that a member of the metadata Raft group applied a committed log entry. */
export type RaftAppliedEvent = Extract<StoreEvent, { kind: 'raft-applied' }>;

/** Size of the ring buffer that holds the newest log entries. It must be a power of two. */
const WINDOW = 65_536;
/**
 * Beyond the ring buffer, only every n-th entry is remembered. n starts here, and doubles whenever more than
 * {@link MAX_MARKS} are kept.
 */
const FIRST_STRIDE = 256;
const MAX_MARKS = 4_096;

/** The last entry that a member applied, with the digest of all entries up to it; undefined if unknown. */
interface Position {
  index: number;
  chain: number | undefined;
}

/**
 * Checks invariant I4: Raft's state machine safety (Ongaro and Ousterhout, "In search of an understandable consensus
 * algorithm", 2014, section 5.4). Each entry's digest is folded into a running one, as in a hash chain. So members that
 * agree once agree on everything before, and the memory stays bounded.
 */
export class LogAgreementCheck extends Check {
  readonly id = 'I4';
  readonly statement =
    'All metadata nodes apply the same entries in the same order, each once, for ever and across restarts; terms never fall along the log.';
  readonly #indices = new Float64Array(WINDOW);
  readonly #terms = new Float64Array(WINDOW);
  readonly #digests = new Float64Array(WINDOW);
  readonly #chains = new Float64Array(WINDOW);
  readonly #marks = new Map<number, number>();
  #stride = FIRST_STRIDE;
  readonly #positions = new Map<NodeId, Position>();
  /** The index of the newest log entry that any member has applied. */
  #lastIndex = 0;
  #lastTerm = 0;

  /** The index and term of the newest log entry that is known to be committed. */
  get committed(): { readonly index: number; readonly term: number } {
    return { index: this.#lastIndex, term: this.#lastTerm };
  }

  onApplied({ index, term, digest }: RaftAppliedEvent, node: NodeId, nowMs: number): void {
    const witness = { timeMs: nowMs, node, event: 'raft-applied' };
    const position = this.#positionOf(node, index);
    if (index !== position.index + 1) {
      this.tally.failAt(witness, `${node} applied entry ${index} after ${position.index}`);
      position.chain = this.#chainAt(index - 1);
    }
    const chain = position.chain === undefined ? undefined : fold(fold(position.chain, term), digest);
    position.index = index;
    position.chain = chain;
    if (index > this.#lastIndex) {
      this.#append(index, term, digest, chain, node, nowMs);
      return;
    }
    const slot = index & (WINDOW - 1);
    const otherTerm = this.#terms[slot] ?? 0;
    const other = this.#digests[slot] ?? 0;
    if (this.#indices[slot] === index && (otherTerm !== term || other !== digest)) {
      return this.tally.failAt(
        witness,
        `${node} applied entry ${index} of term ${term} with digest ${digest}; another member applied one of term ${otherTerm} with digest ${other}`,
      );
    }
    const known = this.#chainAt(index);
    if (known !== undefined && chain !== undefined && known !== chain) {
      position.chain = known;
      return this.tally.failAt(
        witness,
        `what ${node} applied up to entry ${index} differs from what another member did`,
      );
    }
    this.tally.pass();
  }

  /** Records that a member installed a snapshot, and will next apply the entry after `index`. */
  onSnapshot(node: NodeId, index: number): void {
    const position = this.#positions.get(node);
    // The member may have taken the snapshot itself, of entries that it has applied.
    if (position !== undefined && position.index >= index) return;
    this.#positions.set(node, { index, chain: this.#chainAt(index) });
  }

  /** Forgets a member's position, since a restarted process replays its log from its last snapshot. */
  onRestart(node: NodeId): void {
    this.#positions.delete(node);
  }

  protected details(): [string, string] {
    return [
      `${this.tally.evaluated} entries applied, on ${this.#positions.size} members`,
      'no entry was applied by a replicated log',
    ];
  }

  #positionOf(node: NodeId, index: number): Position {
    let position = this.#positions.get(node);
    if (position === undefined) {
      position = { index: index - 1, chain: this.#chainAt(index - 1) };
      this.#positions.set(node, position);
    }
    return position;
  }

  #append(index: number, term: number, digest: number, chain: number | undefined, node: NodeId, nowMs: number): void {
    const lastTerm = this.#lastTerm;
    // The digest is unknown after a snapshot of entries that no member was seen to apply, so a new hash chain begins.
    const link = chain ?? fold(fold(0, term), digest);
    const position = this.#positions.get(node);
    if (position !== undefined) position.chain = link;
    this.#lastIndex = index;
    this.#lastTerm = term;
    const slot = index & (WINDOW - 1);
    this.#indices[slot] = index;
    this.#terms[slot] = term;
    this.#digests[slot] = digest;
    this.#chains[slot] = link;
    if (index % this.#stride === 0) this.#mark(index, link);
    if (term >= lastTerm) return this.tally.pass();
    this.tally.failAt(
      { timeMs: nowMs, node, event: 'raft-applied' },
      `${node} applied entry ${index} of term ${term} after one of term ${lastTerm}`,
    );
  }

  #mark(index: number, chain: number): void {
    this.#marks.set(index, chain);
    if (this.#marks.size <= MAX_MARKS) return;
    this.#stride *= 2;
    for (const marked of this.#marks.keys()) if (marked % this.#stride !== 0) this.#marks.delete(marked);
  }

  #chainAt(index: number): number | undefined {
    if (index === 0) return 0;
    const slot = index & (WINDOW - 1);
    return this.#indices[slot] === index ? this.#chains[slot] : this.#marks.get(index);
  }
}

/** Mixes a value into a running 32-bit digest, using word-wise FNV-1a with a final mix. */
function fold(digest: number, value: number): number {
  let hash = Math.imul(digest ^ (value | 0), 0x01000193) ^ Math.imul(Math.floor(value / 4_294_967_296), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 15), 0x735a2d97);
  return (hash ^ (hash >>> 16)) >>> 0;
}
