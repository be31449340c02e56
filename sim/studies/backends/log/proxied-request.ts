export type ProxyName = 'nginx' | 'ingress-nginx' | 'HAProxy' | 'Envoy' | 'Istio' | 'ALB' | 'Traefik' | 'Caddy';

/** One try of a request on a backend. */
export interface Attempt {
  readonly backend: string;
  readonly tookMs: number;
  readonly status: number;
  /**
   * `failed` means an incomplete answer or a 5xx status. `timeout` means that the proxy or the client stopped waiting.
   */
  readonly outcome: 'answered' | 'failed' | 'timeout';
}

/**
 * One log line's account of how a request passed through a proxy. A flag is undefined if the log has no field for it.
 */
export interface ProxyEntry {
  readonly proxy: ProxyName;
  /** The name of the backend pool, if the log has it. */
  readonly pool?: string | undefined;
  /** The most exact time stamp in the line. The request arrived `ageMs` before it. */
  readonly stampMs: number;
  readonly ageMs: number;
  /** A sequence number that orders lines with the same time stamp, if their order in the file does not. */
  readonly serial?: number;
  /** Time in the proxy before the first attempt that the line lists. */
  readonly waitMs?: number;
  /** The attempts in order. Empty if the proxy failed the request because no backend could take it. */
  readonly attempts: readonly Attempt[];
  /** True if earlier attempts went to backends that the line does not name. */
  readonly isRedispatched?: boolean;
  /** True if a cookie chose the backend. */
  readonly isSticky?: boolean | undefined;
  /** True if the request had to wait because of the proxy's limit on open requests. */
  readonly isQueued?: boolean | undefined;
  /** True for a gRPC call whose own status is not logged. */
  readonly lacksStatus?: boolean;
  /**
   * The number of other open requests in the pool. Set only if the line was logged before the response body was sent.
   */
  readonly openAtHeader?: number | undefined;
}

export interface ProxiedRequest extends Omit<ProxyEntry, 'stampMs' | 'ageMs' | 'proxy'> {
  /** The arrival time, counted from the first request's arrival. */
  readonly atMs: number;
  /** The URL as the client sent it, since proxies hash it without decoding. */
  readonly target: string;
  /** The same for all requests from one address. */
  readonly client: number;
  /** The size of the response; -1 if the log does not have it. */
  readonly sentBytes: number;
}

type Attempted = Pick<ProxyEntry, 'attempts' | 'waitMs'>;

/** nginx's status for a client that closed the connection before its answer. The parsers of all proxies use it. */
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

/** Whether a log field has a value other than `-`; undefined if the log lacks the field. */
export function hasValue(text: string | undefined): boolean | undefined {
  return text === undefined ? undefined : text !== '' && text !== '-';
}
