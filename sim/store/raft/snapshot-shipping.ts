import type { CallHandler, CallId, Host, TimerId } from '../../host.ts';
import { isPartTaken, type PartTaken, type RaftMessageOf, type SnapshotPart } from './core/messages.ts';
import { addressOf } from './identity.ts';
import type { RaftLogConfig } from './raft-log-config.ts';

/**
 * Sends snapshots in parts of bounded size, one at a time to each receiver, so that neither a message nor a queue grows
 * with the state. A lost part is sent again; a receiver that has restarted is sent the same snapshot from its
 * beginning. After `electionTicks` attempts at one part the transfer is abandoned; a follower that still needs a
 * snapshot gets a new one.
 *
 * @returns a function that cancels the transfer.
 */
export function sendSnapshot(
  { network, timers }: Host,
  { partBytes, tickMs, electionTicks }: RaftLogConfig,
  message: RaftMessageOf<'raft.snapshot'>,
  onProgress: () => void,
  onEnd: () => void,
): () => void {
  let position = 0;
  let tries = 0;
  let call: CallId = 0;
  let timer: TimerId = 0;
  const send = () => {
    tries += 1;
    call = network.call(addressOf(message.to), partOf(message, position, partBytes), 3 * tickMs, handler, 0);
  };
  const handler: CallHandler = {
    onReply(_tag, response) {
      const next = isPartTaken(response) ? response.next : undefined;
      if (next === undefined || next >= message.snapshot.records.length) return onEnd();
      position = next;
      tries = 0;
      onProgress();
      send();
    },
    onCallFailed() {
      if (tries >= electionTicks) onEnd();
      else timer = timers.after(tickMs, { onTimer: send }, 0);
    },
  };
  send();
  return () => {
    network.cancel(call);
    timers.cancel(timer);
  };
}

/** A record longer than `partBytes` is sent alone. */
function partOf(message: RaftMessageOf<'raft.snapshot'>, position: number, partBytes: number): SnapshotPart {
  const { from, to, term, snapshot } = message;
  const { index, voters, learners, records } = snapshot;
  let end = position;
  let controlBytes = 0;
  for (; end < records.length; end++) {
    const { length } = records[end] ?? '';
    if (end > position && controlBytes + length > partBytes) break;
    controlBytes += length;
  }
  return {
    kind: 'raft.part',
    from,
    to,
    term,
    index,
    pointTerm: snapshot.term,
    voters,
    learners,
    position,
    records: records.slice(position, end),
    last: end === records.length,
    controlBytes,
  };
}

/** Assembles the parts of a snapshot. One snapshot at a time: that of the newest leader. */
export class SnapshotAssembly {
  #first: SnapshotPart | undefined;
  #records: string[] = [];

  /** Accepts a part if it is next in order. Returns the reply, and the snapshot once complete. */
  take(part: SnapshotPart): {
    readonly answer: PartTaken;
    readonly whole: RaftMessageOf<'raft.snapshot'> | undefined;
  } {
    const first = this.#first;
    if (first !== undefined && part.term < first.term) return { answer: wants(undefined), whole: undefined };
    if (first === undefined || !sameSnapshot(first, part)) {
      this.#first = part;
      this.#records = [];
    }
    if (part.position !== this.#records.length) return { answer: wants(this.#records.length), whole: undefined };
    for (const record of part.records) this.#records.push(record);
    const answer = wants(this.#records.length);
    if (!part.last) return { answer, whole: undefined };
    const { from, to, term, index, pointTerm, voters, learners } = part;
    const snapshot = { index, term: pointTerm, voters, learners, records: this.#records };
    this.#first = undefined;
    this.#records = [];
    return { answer, whole: { kind: 'raft.snapshot', from, to, term, snapshot } };
  }
}

function sameSnapshot(a: SnapshotPart, b: SnapshotPart): boolean {
  return a.from === b.from && a.term === b.term && a.index === b.index;
}

function wants(next: number | undefined): PartTaken {
  return { kind: 'raft.part-taken', next };
}
