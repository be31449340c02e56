import { mapValues } from '../../base/collections.ts';
import type { ProxyName } from './log/proxied-request.ts';

/**
 * A proxy's balancing policy: the evenkeel balancer with the same algorithm, and the configuration that turns it on.
 */
interface Policy {
  readonly balancer: string;
  readonly options?: Readonly<Record<string, unknown>>;
  /** The configuration lines that select the policy. Empty if it needs no directive. */
  readonly lines: readonly string[];
  /** Any further requirement for the configuration lines to work. */
  readonly prerequisite?: string;
}

interface KnownProxy {
  /** The place in the proxy's configuration where a policy's lines go. */
  readonly section: string;
  /** The proxy's policies by name, simplest first. */
  readonly policies: Readonly<Record<string, Policy>>;
}

const ALB_ALGORITHM = 'load_balancing.algorithm.type';
const INGRESS_ALGORITHM = 'nginx.ingress.kubernetes.io/load-balance';

/** This directive lets nginx's workers share their round-robin position and their connection counts. */
const NGINX_ZONE = 'zone backends 1m;';
const NEEDS_ZONE = `Several workers need one zone line there, such as \`${NGINX_ZONE}\``;

export const PROXIES: Readonly<Record<ProxyName, KnownProxy>> = {
  nginx: {
    // The position matters: a policy below `keepalive` disables keep-alive, and `random` or `hash` above a backup
    // server is an error.
    section: "nginx's upstream block, below the server lines and above any keepalive",
    policies: {
      'round-robin': { balancer: 'smooth-weighted-round-robin', lines: [] },
      'least-conn': { balancer: 'least-outstanding', lines: ['least_conn;'], prerequisite: NEEDS_ZONE },
      'random-two': { balancer: 'power-of-two', lines: ['random two least_conn;'], prerequisite: NEEDS_ZONE },
      hash: { balancer: 'nginx-hash-consistent', lines: ['hash $request_uri consistent;'] },
    },
  },
  'ingress-nginx': {
    section: "the Ingress's metadata.annotations",
    policies: {
      'round-robin': { balancer: 'round-robin', lines: [`${INGRESS_ALGORITHM}: round_robin`] },
      ewma: { balancer: 'ewma', lines: [`${INGRESS_ALGORITHM}: ewma`] },
    },
  },
  HAProxy: {
    section: "HAProxy's backend section",
    policies: {
      'round-robin': { balancer: 'haproxy-roundrobin', lines: ['balance roundrobin'] },
      'least-conn': { balancer: 'haproxy-leastconn', lines: ['balance leastconn'] },
      // Like Envoy, HAProxy may draw the same server twice.
      'random-two': { balancer: 'weighted-least-request', lines: ['balance random(2)'] },
      hash: {
        balancer: 'haproxy-consistent',
        options: { hashBalanceFactor: 125 },
        lines: ['balance uri', 'hash-type consistent', 'hash-balance-factor 125'],
      },
    },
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
      hash: {
        balancer: 'envoy-ring-hash',
        lines: ['lb_policy: RING_HASH'],
        prerequisite: 'The route needs `hash_policy: [{ header: { header_name: ":path" } }]`',
      },
    },
  },
  Istio: {
    section: "spec.trafficPolicy of the service's DestinationRule",
    policies: {
      'random-two': { balancer: 'weighted-least-request', lines: ['loadBalancer: { simple: LEAST_REQUEST }'] },
      'round-robin': { balancer: 'earliest-deadline-first', lines: ['loadBalancer: { simple: ROUND_ROBIN }'] },
    },
  },
  Traefik: {
    section: "the service's loadBalancer",
    policies: {
      'round-robin': { balancer: 'earliest-deadline-first', lines: ['strategy: wrr'] },
      'random-two': {
        balancer: 'power-of-two',
        lines: ['strategy: p2c'],
        prerequisite: 'It needs Traefik 3.4 or newer',
      },
      'least-time': {
        balancer: 'least-time',
        lines: ['strategy: leasttime'],
        prerequisite: 'It needs Traefik 3.6 or newer',
      },
    },
  },
  Caddy: {
    section: "Caddy's reverse_proxy block",
    // `random_choose` is left out: it is no power of two choices, since it may take the busier of its two backends.
    policies: {
      random: { balancer: 'random', lines: ['lb_policy random'] },
      'round-robin': { balancer: 'round-robin', lines: ['lb_policy round_robin'] },
      'least-conn': { balancer: 'join-shortest-queue', lines: ['lb_policy least_conn'] },
      hash: { balancer: 'rendezvous', lines: ['lb_policy uri_hash'] },
    },
  },
  ALB: {
    section: "the target group's attributes",
    policies: {
      'round-robin': { balancer: 'round-robin', lines: [`${ALB_ALGORITHM}=round_robin`] },
      'least-conn': {
        balancer: 'least-outstanding',
        lines: [`${ALB_ALGORITHM}=least_outstanding_requests`],
        prerequisite: 'It needs `slow_start.duration_seconds=0`, and sticky sessions bypass it',
      },
    },
  },
};

/**
 * The configuration lines for each policy. If the log shows that nginx's workers balance independently, a `zone` line
 * is added.
 */
export function policyDirectives(proxy: ProxyName, hasWorkers: boolean) {
  const { section, policies } = PROXIES[proxy];
  const settings = mapValues(policies, ({ lines, prerequisite }) =>
    hasWorkers && prerequisite === NEEDS_ZONE
      ? { lines: [NGINX_ZONE, ...lines], prerequisite: 'If the block has a zone, keep that one' }
      : { lines: [...lines], prerequisite },
  );
  const provisos = Object.entries(settings).flatMap(([name, { prerequisite }]) =>
    prerequisite ? [[name, prerequisite] as const] : [],
  );
  return { section, directives: mapValues(settings, ({ lines }) => lines), provisos: Object.fromEntries(provisos) };
}

/** The proxies' own names for each policy, in lower case and without punctuation. */
const SPELLINGS: Readonly<Record<string, RegExp>> = {
  'round-robin': /^(?:roundrobin|w?rr)$/,
  'least-conn': /^least(?:conn|connections|outstandingrequests)$/,
  'random-two': /^(?:random(?:two|2)(?:leastconn)?|leastrequest|p2c)$/,
  'least-time': /^leasttime(?:header|lastbyte)?$/,
  'weighted-random': /^weightedrandom$/,
  'client-hash': /^(?:clienthash|hrw|(?:client)?iphash|source)$/,
  hash: /^(?:hash(?:(?:requesturi)?consistent)?|uri(?:hash)?|ringhash)$/,
};

/**
 * Maps a proxy's spelling of a policy to evenkeel's name: both `least_conn;` and `balance leastconn` give `least-conn`.
 */
export function parsePolicyName(text: string, proxy?: ProxyName): string | undefined {
  const plain = text.toLowerCase().replace(/^\s*(?:balance |lb_policy:?|strategy:)|[\s_;()$-]/g, '');
  // HAProxy's `random` draws two servers by default.
  if (proxy === 'HAProxy' && plain === 'random') return 'random-two';
  return Object.keys(SPELLINGS).find((policy) => SPELLINGS[policy]?.test(plain));
}
