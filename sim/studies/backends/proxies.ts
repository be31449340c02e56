import { mapValues } from '../../collections.ts';
import type { ProxyName } from './log/proxied-request.ts';

/** A policy of a proxy: the balancer that has its algorithm, and the configuration that chooses it. */
interface Policy {
  readonly balancer: string;
  readonly options?: Readonly<Record<string, unknown>>;
  /** None for what a proxy does without a directive. */
  readonly lines: readonly string[];
  /** What else must hold for them to work. */
  readonly proviso?: string;
}

interface KnownProxy {
  /** Where the lines of a policy go. */
  readonly section: string;
  /** The simplest comes first. */
  readonly policies: Readonly<Record<string, Policy>>;
}

const ALB_ALGORITHM = 'load_balancing.algorithm.type';
const INGRESS_ALGORITHM = 'nginx.ingress.kubernetes.io/load-balance';

/** Lets nginx's workers share their rotation and their counts. */
const NGINX_ZONE = 'zone backends 1m;';
const NEEDS_ZONE = `Several workers need one zone line there, such as \`${NGINX_ZONE}\``;

export const PROXIES: Readonly<Record<ProxyName, KnownProxy>> = {
  nginx: {
    // Below `keepalive` a policy ends keep-alive. Above a backup server, `random` and `hash` are fatal.
    section: "nginx's upstream block, below the server lines and above any keepalive",
    policies: {
      'round-robin': { balancer: 'smooth-weighted-round-robin', lines: [] },
      'least-conn': { balancer: 'least-outstanding', lines: ['least_conn;'], proviso: NEEDS_ZONE },
      'random-two': { balancer: 'power-of-two', lines: ['random two least_conn;'], proviso: NEEDS_ZONE },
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
      // Like Envoy, HAProxy may draw one server twice.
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
        proviso: 'The route needs `hash_policy: [{ header: { header_name: ":path" } }]`',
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
      'random-two': { balancer: 'power-of-two', lines: ['strategy: p2c'], proviso: 'It needs Traefik 3.4 or newer' },
      'least-time': {
        balancer: 'least-time',
        lines: ['strategy: leasttime'],
        proviso: 'It needs Traefik 3.6 or newer',
      },
    },
  },
  ALB: {
    section: "the target group's attributes",
    policies: {
      'round-robin': { balancer: 'round-robin', lines: [`${ALB_ALGORITHM}=round_robin`] },
      'least-conn': {
        balancer: 'least-outstanding',
        lines: [`${ALB_ALGORITHM}=least_outstanding_requests`],
        proviso: 'It needs `slow_start.duration_seconds=0`, and sticky sessions bypass it',
      },
    },
  },
};

/** How to choose each policy. Where the log shows nginx's workers on their own, the zone is one of the lines. */
export function policyDirectives(proxy: ProxyName, hasWorkers: boolean) {
  const { section, policies } = PROXIES[proxy];
  const settings = mapValues(policies, ({ lines, proviso }) =>
    hasWorkers && proviso === NEEDS_ZONE
      ? { lines: [NGINX_ZONE, ...lines], proviso: 'If the block has a zone, keep that one' }
      : { lines: [...lines], proviso },
  );
  const provisos = Object.entries(settings).flatMap(([name, { proviso }]) =>
    proviso ? [[name, proviso] as const] : [],
  );
  return { section, directives: mapValues(settings, ({ lines }) => lines), provisos: Object.fromEntries(provisos) };
}

/** What the proxies call each policy, in lower case and without punctuation. */
const SPELLINGS: Readonly<Record<string, RegExp>> = {
  'round-robin': /^(?:roundrobin|w?rr)$/,
  'least-conn': /^least(?:conn|connections|outstandingrequests)$/,
  'random-two': /^(?:random(?:two|2)(?:leastconn)?|leastrequest|p2c)$/,
  'least-time': /^leasttime(?:header|lastbyte)?$/,
  'weighted-random': /^weightedrandom$/,
  'client-hash': /^(?:clienthash|hrw|iphash|source)$/,
  hash: /^(?:hash(?:(?:requesturi)?consistent)?|uri|ringhash)$/,
};

/** The policy that a proxy spells so: `least-conn` for `least_conn;` and for `balance leastconn`. */
export function parsePolicyName(text: string, proxy?: ProxyName): string | undefined {
  const plain = text.toLowerCase().replace(/^\s*(?:balance |lb_policy:|strategy:)|[\s_;()$-]/g, '');
  // HAProxy draws two unless it is given a number.
  if (proxy === 'HAProxy' && plain === 'random') return 'random-two';
  return Object.keys(SPELLINGS).find((policy) => SPELLINGS[policy]?.test(plain));
}
