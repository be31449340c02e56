export type ProxyName = 'nginx' | 'HAProxy' | 'Envoy' | 'ALB';

/** One try of a request on a backend. */
export interface Attempt {
  readonly backend: string;
  readonly tookMs: number;
  /** `failed` is no answer, or a status of 500 or above. */
  readonly outcome: 'answered' | 'failed' | 'timeout';
}

/** What a line says of a request's way through a proxy. */
export interface Passage {
  readonly proxy: ProxyName;
  /** The group of backends, if the log names it. */
  readonly pool?: string | undefined;
  /** The line's most exact time, and how long before it the request arrived. */
  readonly stampMs: number;
  readonly ageMs: number;
  /** Time in the proxy before the first attempt that the line lists. */
  readonly waitMs?: number;
  /** In order; none if the proxy answered by itself. */
  readonly attempts: readonly Attempt[];
  /** True if earlier attempts went to backends that the line does not name. */
  readonly isRedispatched?: boolean;
}

export interface ProxiedRequest extends Omit<Passage, 'stampMs' | 'ageMs' | 'proxy'> {
  /** From the first arrival. */
  readonly atMs: number;
  /** As the client sent it: proxies hash it without decoding. */
  readonly target: string;
  readonly host: string;
}

export function outcomeOf(status: number): Attempt['outcome'] {
  return status === 504 ? 'timeout' : status >= 500 ? 'failed' : 'answered';
}
