import { Column } from '../../../traffic/trace/column.ts';
import { isClientErrorStatus, isServed, isWebSocket, latencyOf, type ProxyEntry } from './proxied-request.ts';

const ENDINGS = ['served', 'refused', 'retried', 'failed', 'socket'] as const;

/** The few fields of a request that are needed to choose the stretches. */
export interface RequestRow {
  readonly atMs: number;
  readonly tookMs: number;
  /** The id of the pool member, which identifies the request's backend and pool. */
  readonly member: number;
  readonly ending: (typeof ENDINGS)[number];
}

/** A compact table of a log's requests, at 17 bytes a row. */
export class RequestTable {
  readonly #atMs = new Column(Float64Array);
  readonly #tookMs = new Column(Float32Array);
  readonly #members = new Column(Int32Array);
  readonly #endings = new Column(Uint8Array);

  set(row: number, { atMs, tookMs, ending }: Omit<RequestRow, 'member'>, member: number): void {
    this.#atMs.set(row, atMs);
    this.#tookMs.set(row, tookMs);
    this.#members.set(row, member);
    this.#endings.set(row, ENDINGS.indexOf(ending));
  }

  /** Reads a row. A row that was never set has the member -1. */
  get(row: number): RequestRow {
    const ending = ENDINGS[this.#endings.get(row)] ?? 'served';
    return { atMs: this.#atMs.get(row), tookMs: this.#tookMs.get(row), member: this.#members.get(row), ending };
  }

  /** The requests that went to these pool members, without WebSockets. */
  *requestsOf(members: ReadonlySet<number>): Iterable<RequestRow> {
    for (let row = 0; row < this.#members.length; row++) {
      const request = this.get(row);
      if (members.has(request.member) && request.ending !== 'socket') yield request;
    }
  }

  free(): void {
    for (const column of [this.#atMs, this.#tookMs, this.#members, this.#endings]) column.clear();
  }
}

export function toRequestRow(entry: ProxyEntry): Omit<RequestRow, 'member'> {
  return { atMs: entry.stampMs - entry.ageMs, tookMs: latencyOf(entry), ending: endingOf(entry) };
}

function endingOf(entry: ProxyEntry): RequestRow['ending'] {
  if (isWebSocket(entry)) return 'socket';
  if (!isServed(entry)) return 'failed';
  if (entry.attempts.length > 1 || entry.isRedispatched) return 'retried';
  return entry.attempts.some(isClientErrorStatus) ? 'refused' : 'served';
}
