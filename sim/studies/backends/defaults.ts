import { type Notice, notice } from '../../notices/notice.ts';
import type { ProxyName } from './log/proxied-request.ts';

interface DefaultPolicy {
  readonly policy: string;
  /** In which it is the default; '' for all. */
  readonly versions: string;
  readonly source: string;
}

/** What a proxy does unless its configuration says otherwise. */
interface Defaults {
  /** The first counts where the log does not show which one wrote it. */
  readonly policies: readonly [DefaultPolicy, ...DefaultPolicy[]];
  readonly timeoutMs: number;
  /** True if it has no time-out by default. The replay needs one. */
  readonly isTimeoutAssumed?: true;
  /** How many backends it tries if it cannot connect; null for all. */
  readonly tries: number | null;
  /** How long it leaves a backend out after a failure. */
  readonly failTimeoutMs?: number;
  /** Of time-out and tries, with the version that was read. */
  readonly source: string;
}

const roundRobinDefault = (source: string, versions = '') => ({ policy: 'round-robin', versions, source });

export const PROXY_DEFAULTS: Readonly<Record<ProxyName, Defaults>> = {
  nginx: {
    policies: [roundRobinDefault('ngx_http_upstream_module')],
    timeoutMs: 60_000,
    tries: null,
    failTimeoutMs: 10_000,
    source: 'nginx 1.31: proxy_read_timeout, proxy_next_upstream, max_fails and fail_timeout',
  },
  'ingress-nginx': {
    policies: [roundRobinDefault('load-balance in its ConfigMap')],
    timeoutMs: 60_000,
    tries: 3,
    source: 'ingress-nginx 1.15: proxy-read-timeout and proxy-next-upstream-tries',
  },
  HAProxy: {
    policies: [
      roundRobinDefault('CHANGELOG of 3.3-dev8', 'before 3.3'),
      { policy: 'random-two', versions: 'from 3.3', source: 'balance in configuration.txt' },
    ],
    timeoutMs: 50_000,
    isTimeoutAssumed: true,
    tries: 1,
    source: 'HAProxy 3.4: timeout server and retry-on; that it does not redispatch is assumed',
  },
  Envoy: {
    policies: [roundRobinDefault('lb_policy in cluster.proto')],
    timeoutMs: 15_000,
    tries: 1,
    source: 'API v3: timeout and retry_policy in route_components.proto',
  },
  Istio: {
    policies: [
      { policy: 'random-two', versions: 'from 1.14', source: 'LEAST_REQUEST in its change notes' },
      roundRobinDefault('change notes of 1.14', 'before 1.14'),
    ],
    timeoutMs: 60_000,
    isTimeoutAssumed: true,
    tries: 3,
    source: 'Istio 1.32: route.go and retry.go; from 1.24 it does not retry a 503',
  },
  Traefik: {
    policies: [roundRobinDefault('strategy wrr in its reference of services')],
    timeoutMs: 60_000,
    isTimeoutAssumed: true,
    tries: 1,
    source: 'Traefik 3.7: responseHeaderTimeout; that it does not retry is assumed',
  },
  ALB: {
    policies: [roundRobinDefault('load_balancing.algorithm.type in its user guide')],
    timeoutMs: 60_000,
    tries: 1,
    source: 'user guide of 2023: idle timeout; that it does not retry is assumed',
  },
};

/** Where the default has changed between versions, the order of the picks shows which one wrote the log. */
export function defaultPolicy(proxy: ProxyName, takesTurns: boolean | undefined): { policy: string; notice: Notice } {
  const { policies } = PROXY_DEFAULTS[proxy];
  const chosen = policies.find(({ policy }) => (policy === 'round-robin') === takesTurns) ?? policies[0];
  // A rotation proves round robin. Other picks fit many policies.
  const severity = chosen.policy === 'round-robin' ? 'detail' : 'decisive';
  return { policy: chosen.policy, notice: notice('policy-assumed', severity, { proxy, ...chosen }) };
}

export function defaultsNotice(proxy: ProxyName): Notice {
  const { timeoutMs, isTimeoutAssumed = false, tries, source } = PROXY_DEFAULTS[proxy];
  return notice('proxy-defaults', 'detail', { proxy, timeoutMs, isTimeoutAssumed, tries, source });
}
