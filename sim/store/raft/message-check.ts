import type { Host, Message } from '../../host.ts';
import type { StoreEvent } from '../events.ts';
import {
  count,
  flag,
  isCount,
  isName,
  list,
  name,
  oneOf,
  optional,
  record,
  type Shape,
  text,
  variants,
} from '../messages/shape.ts';
import type { Entry, Payload, Snapshot } from './core/entry.ts';
import {
  type Envelope,
  isRaftMessage,
  isSnapshotPart,
  type RaftMessage,
  type RaftMessageOf,
  type SnapshotPart,
} from './core/messages.ts';
import { FIRST_LOG_VERSION } from './replicated-log.ts';

/** The fields of one kind of message beside those of the envelope. */
function body<Kind extends RaftMessage['kind']>(fields: Shape<Omit<RaftMessageOf<Kind>, 'kind' | keyof Envelope>>) {
  return record({ from: name, to: name, term: count, logVersion: optional(count), ...fields });
}

const change = record({ op: oneOf('admit', 'add', 'remove'), node: name, replaces: optional(name) });
const payload = variants<Payload>({
  empty: record({}),
  command: record({ text }),
  membership: record({ change }),
});
const membership = { voters: list(name), learners: list(name) };
const records = list(text);

const message = variants<RaftMessage>({
  'raft.vote': body<'raft.vote'>({ pre: flag, transfer: flag, lastIndex: count, lastTerm: count }),
  'raft.vote-reply': body<'raft.vote-reply'>({ pre: flag, granted: flag }),
  'raft.append': body<'raft.append'>({
    prevIndex: count,
    prevTerm: count,
    commit: count,
    entries: list(record<Entry>({ index: count, term: count, payload })),
  }),
  'raft.append-accepted': body<'raft.append-accepted'>({ index: count }),
  'raft.append-refused': body<'raft.append-refused'>({ index: count, hintIndex: count, hintTerm: count }),
  'raft.heartbeat': body<'raft.heartbeat'>({ commit: count, readRound: count }),
  'raft.heartbeat-reply': body<'raft.heartbeat-reply'>({ readRound: count }),
  'raft.snapshot': body<'raft.snapshot'>({
    snapshot: record<Snapshot>({ index: count, term: count, ...membership, records }),
  }),
  'raft.timeout-now': body<'raft.timeout-now'>({}),
  'raft.read': body<'raft.read'>({ read: count }),
  'raft.read-reply': body<'raft.read-reply'>({ read: count, index: count }),
});

const part = record({
  from: name,
  to: name,
  term: count,
  index: count,
  pointTerm: count,
  position: count,
  last: flag,
  records,
  ...membership,
});

/** Fast path for heartbeats, which come with nearly every read. The general check explains any failure. */
function isValidHeartbeat(found: RaftMessage): boolean {
  if (found.kind !== 'raft.heartbeat' && found.kind !== 'raft.heartbeat-reply') return false;
  const { from, to, term, readRound, logVersion = FIRST_LOG_VERSION } = found;
  const isCounted =
    isCount(term) && isCount(readRound) && (found.kind === 'raft.heartbeat-reply' || isCount(found.commit));
  return isCounted && isCount(logVersion) && isName(from) && isName(to);
}

/**
 * Refuses malformed messages before the algorithm sees them. They are counted, and reported whenever the count has
 * doubled. Whether a valid message is true cannot be checked here.
 */
export class MessageCheck {
  readonly #host: Host;
  #refused = 0;

  constructor(host: Host) {
    this.#host = host;
  }

  isValidMessage(found: Message): found is RaftMessage {
    return isRaftMessage(found) && (isValidHeartbeat(found) || this.#passes(message(found)));
  }

  isValidPart(found: Message): found is SnapshotPart {
    return isSnapshotPart(found) && this.#passes(part(found));
  }

  #passes(fault: string | undefined): boolean {
    if (fault === undefined) return true;
    this.#refused += 1;
    if ((this.#refused & (this.#refused - 1)) !== 0) return false;
    const { id, trace } = this.#host;
    const chose = `refuses malformed message ${this.#refused}`;
    const decision: StoreEvent = {
      kind: 'decision',
      by: 'raft',
      subject: id,
      chose,
      why: fault.slice(1),
      rejected: [],
    };
    trace.emit(decision);
    return false;
  }
}
