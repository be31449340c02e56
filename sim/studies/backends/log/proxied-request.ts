export type ProxyName = 'nginx' | 'ingress-nginx' | 'HAProxy' | 'Envoy' | 'Istio' | 'ALB' | 'Traefik';

/** One try of a request on a backend. */
export interface Attempt {
  readonly backend: string;
  readonly tookMs: number;
  readonly status: number;
  /** `failed` is no whole answer, or a status from 500. At a `timeout`, proxy or client stopped waiting. */
  readonly outcome: 'answered' | 'failed' | 'timeout';
}

/** What a line says of a request's way through a proxy. A flag is undefined if the log has no field for it. */
export interface ProxyEntry {
  readonly proxy: ProxyName;
  /** The group of backends, if the log names it. */
  readonly pool?: string | undefined;
  /** The line's most exact time, and how long before it the request arrived. */
  readonly stampMs: number;
  readonly ageMs: number;
  /** Orders the lines of one time stamp, if their order in the file does not. */
  readonly serial?: number;
  /** Time in the proxy before the first attempt that the line lists. */
  readonly waitMs?: number;
  /** In order; none if the proxy failed the request because no backend could take it. */
  readonly attempts: readonly Attempt[];
  /** True if earlier attempts went to backends that the line does not name. */
  readonly isRedispatched?: boolean;
  /** True if a cookie chose the backend. */
  readonly isSticky?: boolean | undefined;
  /** True if it met the proxy's limit on open requests. */
  readonly isQueued?: boolean | undefined;
  /** True for a gRPC call whose own status is not logged. */
  readonly lacksStatus?: boolean;
  /** The pool's other open requests, if the line was written before the answer's body. */
  readonly openAtHeader?: number | undefined;
}

export interface ProxiedRequest extends Omit<ProxyEntry, 'stampMs' | 'ageMs' | 'proxy'> {
  /** From the first arrival. */
  readonly atMs: number;
  /** As the client sent it: proxies hash it without decoding. */
  readonly target: string;
  readonly client: string;
  /** Of the answer; -1 if the log lacks them. */
  readonly sentBytes: number;
}

type Attempted = Pick<ProxyEntry, 'attempts' | 'waitMs'>;

/** nginx's status for a client that left before its answer. All readers use it. */
export const CLIENT_LEFT = 499;
export const SWITCHING_PROTOCOLS = 101;

/** @param isBroken - True if the attempt failed whatever its status says. */
export function attemptOf(backend: string, tookMs: number, status: number, isBroken = false): Attempt {
  const isLate = status === 504 || status === CLIENT_LEFT;
  return { backend, tookMs, status, outcome: isLate ? 'timeout' : isBroken || status >= 500 ? 'failed' : 'answered' };
}

/** True for a 4xx, which may be the fault of the client or of the backend. */
export function isClientErrorStatus({ outcome, status }: Attempt): boolean {
  return outcome === 'answered' && status >= 400;
}

export function isServed({ attempts }: Attempted): boolean {
  return attempts.at(-1)?.outcome === 'answered';
}

/** A WebSocket is logged as one request that lasts as long as its connection. */
export function isWebSocket({ attempts }: Attempted): boolean {
  return attempts.at(-1)?.status === SWITCHING_PROTOCOLS;
}

export function latencyOf({ waitMs = 0, attempts }: Attempted): number {
  return attempts.reduce((ms, { tookMs }) => ms + tookMs, waitMs);
}

/** Whether a field has a value; undefined without the field. */
export function hasValue(text: string | undefined): boolean | undefined {
  return text === undefined ? undefined : text !== '' && text !== '-';
}
