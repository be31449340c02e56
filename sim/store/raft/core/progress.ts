/**
 * How a leader sends to one follower. `probe`: one append at a time, until it is known where the logs diverge;
 * `replicate`: appends follow each other without waiting; `snapshot`: none, until the snapshot is answered.
 */
export type ProgressState = 'probe' | 'replicate' | 'snapshot';

/** The leader's view of one member's log, as in etcd's raft (design notes "Progress", 2015). */
export class Progress {
  state: ProgressState = 'probe';
  /** The highest index known to be durable on the member. */
  match = 0;
  /** Where the next append begins; always above `match`. */
  next: number;
  /** Whether the follower has sent a message since the quorum was last checked. */
  recentlyActive: boolean;
  /** Ticks since its last message. */
  silentTicks = 0;
  /** Index of the snapshot under way, 0 without. */
  pendingSnapshot = 0;
  readonly inflight: Inflight;
  #waits = false;
  #snapshotIsOld = false;
  /** The highest commit index sent. */
  #sentCommit = 0;

  constructor(next: number, maxInflight: number, recentlyActive: boolean) {
    this.next = next;
    this.recentlyActive = recentlyActive;
    this.inflight = new Inflight(maxInflight);
  }

  /** Nothing may be sent until it answers. */
  get paused(): boolean {
    return this.#waits || this.state === 'snapshot';
  }

  becomeProbe(): void {
    // After a snapshot, probing resumes right behind it.
    const next = Math.max(this.match, this.state === 'snapshot' ? this.pendingSnapshot : 0) + 1;
    this.#reset('probe');
    this.next = next;
    this.#sentCommit = Math.min(this.#sentCommit, next - 1);
  }

  becomeReplicate(): void {
    this.#reset('replicate');
    this.next = this.match + 1;
  }

  becomeSnapshot(index: number): void {
    this.#reset('snapshot');
    this.pendingSnapshot = index;
    this.next = index + 1;
    this.#sentCommit = index;
  }

  /** Part of the snapshot has arrived. */
  renewSnapshot(): void {
    this.#snapshotIsOld = false;
  }

  /** Called at intervals. A snapshot that was sent before the last call seems to be lost and is sent again. */
  ageSnapshot(): void {
    if (this.state !== 'snapshot') return;
    if (this.#snapshotIsOld) {
      this.pendingSnapshot = 0;
      this.becomeProbe();
      this.#waits = true;
    } else {
      this.#snapshotIsOld = true;
    }
  }

  /** A heartbeat was answered, so one more append may be sent despite unanswered ones. */
  resume(): void {
    this.#waits = false;
  }

  sent(entries: number, commit: number): void {
    if (this.state === 'replicate') {
      if (entries > 0) {
        this.next += entries;
        this.inflight.add(this.next - 1);
      }
      this.#waits = this.inflight.full;
    } else if (this.state === 'probe' && entries > 0) {
      this.#waits = true;
    }
    this.sentCommit(commit);
  }

  sentCommit(commit: number): void {
    this.#sentCommit = commit;
  }

  lacksCommit(commit: number): boolean {
    return commit > this.#sentCommit && this.#sentCommit < this.next - 1;
  }

  /** False if `index` was already acknowledged. */
  acknowledge(index: number): boolean {
    if (index <= this.match) return false;
    this.match = index;
    this.next = Math.max(this.next, index + 1);
    this.#waits = false;
    return true;
  }

  /** Handles a rejected append after `index`; the logs may match at `hint`. False if the rejection is stale. */
  refuse(index: number, hint: number): boolean {
    if (this.state === 'replicate') {
      if (index <= this.match) return false;
      this.next = this.match + 1;
    } else {
      if (this.next - 1 !== index) return false;
      this.next = Math.max(Math.min(index, hint + 1), this.match + 1);
      this.#waits = false;
    }
    this.#sentCommit = Math.min(this.#sentCommit, this.next - 1);
    return true;
  }

  #reset(state: ProgressState): void {
    this.state = state;
    this.#waits = false;
    this.#snapshotIsOld = false;
    this.pendingSnapshot = 0;
    this.inflight.clear();
  }
}

/** The appends that a follower has not answered, by their last index: the window that bounds pipelining. */
class Inflight {
  readonly #capacity: number;
  #ends: number[] = [];

  /** @param capacity - At least 1. */
  constructor(capacity: number) {
    this.#capacity = capacity;
  }

  get count(): number {
    return this.#ends.length;
  }

  get full(): boolean {
    return this.#ends.length >= this.#capacity;
  }

  /** A message that ends at `index` was sent; indices rise. */
  add(index: number): void {
    this.#ends.push(index);
  }

  /** Acknowledgements are cumulative. */
  freeTo(index: number): void {
    let freed = 0;
    while ((this.#ends[freed] ?? Number.POSITIVE_INFINITY) <= index) freed += 1;
    if (freed > 0) this.#ends.splice(0, freed);
  }

  clear(): void {
    this.#ends = [];
  }
}
