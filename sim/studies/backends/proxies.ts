import type { ProxyName } from './log/proxied-request.ts';

/** A policy of a proxy: the balancer that has its algorithm, and the configuration that chooses it. */
interface Policy {
  readonly balancer: string;
  readonly options?: Readonly<Record<string, unknown>>;
  /** None for what a proxy does without a directive. */
  readonly lines: readonly string[];
}

interface KnownProxy {
  /** Where the lines of a policy go. */
  readonly section: string;
  readonly policies: Readonly<Record<string, Policy>>;
  readonly defaults: { readonly timeoutMs: number; readonly retries: boolean; readonly failTimeoutMs: number };
}

const ALB_ALGORITHM = 'load_balancing.algorithm.type';

export const PROXIES: Readonly<Record<ProxyName, KnownProxy>> = {
  nginx: {
    section: "nginx's upstream block",
    policies: {
      'round-robin': { balancer: 'smooth-weighted-round-robin', lines: [] },
      'least-conn': { balancer: 'least-outstanding', lines: ['least_conn;'] },
      'random-two': { balancer: 'power-of-two', lines: ['random two least_conn;'] },
      hash: { balancer: 'nginx-hash-consistent', lines: ['hash $request_uri consistent;'] },
    },
    defaults: { timeoutMs: 60_000, retries: true, failTimeoutMs: 10_000 },
  },
  HAProxy: {
    section: "HAProxy's backend section",
    policies: {
      'round-robin': { balancer: 'haproxy-roundrobin', lines: ['balance roundrobin'] },
      'least-conn': { balancer: 'haproxy-leastconn', lines: ['balance leastconn'] },
      // Like Envoy, HAProxy may draw one server twice.
      'random-two': { balancer: 'weighted-least-request', lines: ['balance random(2)'] },
      hash: {
        balancer: 'haproxy-consistent',
        options: { hashBalanceFactor: 125 },
        lines: ['balance uri', 'hash-type consistent', 'hash-balance-factor 125'],
      },
    },
    // HAProxy has no time-out by default. This is the one in Debian's configuration.
    defaults: { timeoutMs: 50_000, retries: false, failTimeoutMs: 0 },
  },
  Envoy: {
    section: "Envoy's cluster",
    policies: {
      'round-robin': { balancer: 'earliest-deadline-first', lines: ['lb_policy: ROUND_ROBIN'] },
      'least-conn': {
        balancer: 'weighted-least-request',
        options: { choiceCount: 16 },
        lines: ['lb_policy: LEAST_REQUEST', 'least_request_lb_config: { choice_count: 16 }'],
      },
      'random-two': { balancer: 'weighted-least-request', lines: ['lb_policy: LEAST_REQUEST'] },
      hash: { balancer: 'envoy-ring-hash', lines: ['lb_policy: RING_HASH # with a hash_policy on :path in the route'] },
    },
    defaults: { timeoutMs: 15_000, retries: false, failTimeoutMs: 0 },
  },
  ALB: {
    section: "the target group's attributes",
    policies: {
      'round-robin': { balancer: 'round-robin', lines: [`${ALB_ALGORITHM}=round_robin`] },
      'least-conn': { balancer: 'least-outstanding', lines: [`${ALB_ALGORITHM}=least_outstanding_requests`] },
    },
    defaults: { timeoutMs: 60_000, retries: false, failTimeoutMs: 0 },
  },
};

/** What the proxies call each policy, in lower case and without punctuation. */
const SPELLINGS: Readonly<Record<string, RegExp>> = {
  'round-robin': /^(?:roundrobin|rr)$/,
  'least-conn': /^least(?:conn|connections|outstandingrequests)$/,
  'random-two': /^(?:random(?:two|2)(?:leastconn)?|leastrequest)$/,
  hash: /^(?:hash(?:(?:requesturi)?consistent)?|uri|ringhash)$/,
};

/** The policy that a proxy spells so: `least-conn` for `least_conn;` and for `balance leastconn`. */
export function policyCalled(text: string): string | undefined {
  const plain = text.toLowerCase().replace(/^\s*(?:balance |lb_policy:)|[\s_;()$-]/g, '');
  return Object.keys(SPELLINGS).find((policy) => SPELLINGS[policy]?.test(plain));
}
