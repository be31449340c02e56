import type { BackendsFacts, Mismatch, MismatchCause, Sign, SignFacts, SignOf } from '../../../sim/notices/backends.ts';
import {
  capitalised,
  countWithNoun,
  formatBytes,
  formatList,
  formatMs,
  formatNumber,
  formatPercent,
  formatShortList,
  shorten,
} from '../format.ts';
import { firstFittingHeadline } from '../headline.ts';
import { line } from '../lines.ts';
import type { Messages } from './messages.ts';

const SIGN_NAMES: Readonly<Record<Sign['kind'], string>> = {
  'failing-backend': 'a failing backend',
  'all-marked-down': 'backends that are marked down',
  shedding: 'shed load',
  'listen-queue': 'a full listen queue',
  sticky: 'sticky sessions',
  'proxy-queue': 'a queue in the proxy',
  'long-connections': 'long connections',
  'shared-bottleneck': 'a mild shared bottleneck',
  cache: 'caches',
  'several-balancers': 'several balancers',
};

const LEFT_OUT: Readonly<Record<BackendsFacts['left-out-of-replay']['what'], string>> = {
  sockets: 'WebSockets',
  polls: 'Long polls',
  refusals: 'Quick 4xx answers',
  own: 'Requests that the proxy answered by itself',
};

/**
 * If the other backends are this full while one sheds load, a better policy helps little. In real runs least-conn
 * halved the refusals at 0.76 (HAProxy), but saved only a twentieth of them at 0.87 (nginx).
 */
const MIN_FULL_SHARE = 0.85;

export const BACKENDS_MESSAGES: Messages<BackendsFacts> = {
  'sign-voids': (facts) => {
    const { evidence, remedy } = describeDiagnosis(facts);
    return [diagnosisHeadline(facts), ...(evidence ? [line('result', evidence)] : []), line('remedy', remedy)];
  },
  'replay-mismatch': ({ policy, stretch, cause, mismatches }) => {
    const what = stretch === 'whole' ? 'your log' : `the ${stretch} period of your log`;
    const found = formatList(mismatches.map(describeMismatch));
    return [
      `No reliable forecast: the replay of ${shorten(policy, 18)} does not match ${what}`,
      ...(found === '' ? [] : [line('result', `the replay gives ${found}`)]),
      line('doubt', `the likely cause: ${describeCause(cause)}`),
    ];
  },
  'other-pools': ({ pool, others }) =>
    `This is the pool of ${pool}; --pool chooses among ${formatShortList(others, 3)}`,
  'policy-assumed': ({ proxy, policy, versions, source }) =>
    `The policy is assumed to be ${policy}, the default of ${proxy}${versions && ` ${versions}`} (${source}); ` +
    '--current names another policy',
  'sign-beside': ({ isAdvised, ...facts }) => {
    const { found, remedy } = describeDiagnosis(facts);
    const condition = 'the forecast holds only if the workers share their counts of open requests';
    return `${found}: ${isAdvised ? condition : remedy}`;
  },
  'bad-answers-counted': () => 'The table counts a 4xx, a redirect or an empty page as an answer, not as an error',
  'replay-suspect': ({ suspect }) => {
    if ('count' in suspect) return `Among the errors, ${describeCause(suspect)}`;
    return `${suspect.kind === 'routes' ? 'A hash is not forecast' : 'The forecast may be off'}: ${describeCause(suspect)}`;
  },
  'all-backends-slow': () => 'If the backends share a processor or a database, the forecast may be far off',
  'slow-without-queue': ({ names }) =>
    `The forecast assumes that ${formatShortList(names, 2)} would be just as slow with fewer requests`,
  'weights-assumed': ({ weights }) =>
    `The shares suggest the weights ${formatShortList(weights.map(String))}, which all policies keep`,
  'left-out-of-replay': ({ what, count, isStretch }) =>
    `${LEFT_OUT[what]} are left out${isStretch ? ' of the worst period' : ''}: ${count}`,
  'times-to-header': () => "With `option logasap`, times end at an answer's header",
  'signs-unseen': ({ unseen }) => {
    const parts = Array.from(
      Map.groupBy(unseen, ({ needs }) => needs),
      ([needs, signs]) =>
        `${formatList(
          signs.map(({ kind }) => SIGN_NAMES[kind]),
          'or',
        )} (${needs})`,
    );
    return `This log cannot show ${parts.join(', nor ')}`;
  },
  'hash-without-caches': () => 'A hash is not forecast, since the replay has no caches',
  'no-queue-seen': () => 'No backend shows a queue, so their capacity is a guess',
  'proxy-defaults': ({ proxy, timeoutMs, tries, source, isTimeoutAssumed }) =>
    `Where the log shows nothing else, ${proxy} is replayed with a time-out of ${formatMs(timeoutMs)}` +
    `${isTimeoutAssumed ? ' (assumed: it has none by default)' : ''}, and tries ` +
    `${tries === null ? 'every backend' : countWithNoun(tries, 'backend')} for a request (${source})`,
};

/** The headline for a problem found in a proxy's log. */
export function diagnosisHeadline(facts: SignFacts): string {
  const { headlines, found } = describeDiagnosis(facts);
  return firstFittingHeadline(...headlines, found);
}

interface SignText {
  /** Alternative headlines, the longest first. */
  readonly headlines: readonly string[];
  /** The evidence that the headline leaves out. */
  readonly evidence?: string;
  /** The finding with its evidence. */
  readonly found: string;
  readonly remedy: string;
}

/** Describes a problem found in a proxy's log, such as a failing backend or sticky sessions, and its remedy. */
export function describeDiagnosis({ sign, proxy, adaptive, isStretch }: SignFacts): SignText {
  switch (sign.kind) {
    case 'failing-backend':
      return describeFailingSign(sign, adaptive, isStretch);
    case 'all-marked-down':
      return describeAllMarkedDown(sign);
    case 'shedding':
      return describeShedding(sign, adaptive);
    case 'listen-queue':
      return describeListenQueue(sign, adaptive);
    case 'sticky':
      return {
        ...asNoForecast(
          `${sign.by === 'cookie' ? 'cookies' : 'client addresses'} ` +
            `pin ${formatPercent(sign.share)} of the requests to a backend`,
        ),
        remedy: 'a policy moves only the others, so drain a slow backend, or let the backends share their sessions',
      };
    case 'proxy-queue':
      return {
        ...asNoForecast(`${formatPercent(sign.share)} of the requests met ${proxy}'s limit on open requests`),
        remedy: `add backends, or raise ${proxy === 'HAProxy' ? '`maxconn`' : 'circuit breakers'} if they have room`,
      };
    case 'long-connections': {
      const what = countWithNoun(sign.count, sign.route === null ? 'WebSocket' : 'long poll');
      const where = sign.route === null ? '' : ` on ${shorten(sign.route, 32)}`;
      return {
        ...asNoForecast(`${formatPercent(sign.share)} of the open time is in ${what}${where}`),
        remedy: `give them a pool of their own; ${adaptive} counts them as load`,
      };
    }
    case 'shared-bottleneck':
      return {
        ...withEvidence(
          'The backends share a bottleneck',
          `the latency of each follows the others' open requests (correlation ${formatNumber(sign.correlation, 2)})`,
        ),
        remedy: 'look at their database or host; no policy relieves that',
      };
    case 'cache':
      return {
        ...withEvidence(
          'The backends keep caches',
          `a URL is ${formatNumber(sign.factor, 2)} × faster on one that has just served it`,
        ),
        remedy: 'try a hash of the URL, and watch p99 and the busiest backend',
      };
    case 'several-balancers':
      return {
        ...withEvidence(
          'Several workers or proxies balance on their own',
          `the order deviates from round robin by about ${formatNumber(sign.drift, 2)} requests per backend`,
        ),
        remedy:
          proxy === 'nginx'
            ? 'try least-conn with a `zone`, and watch p99; without one it gains little'
            : `try ${adaptive} on part of the traffic, and watch p99`,
      };
  }
}

function asNoForecast(finding: string): Omit<SignText, 'remedy'> {
  return { headlines: [`No forecast: ${finding}`], found: capitalised(finding) };
}

function withEvidence(headline: string, evidence: string): Omit<SignText, 'remedy'> {
  return { headlines: [headline], evidence, found: `${headline}, since ${evidence}` };
}

type Failing = SignOf<'failing-backend'>;

function describeFailingSign(sign: Failing, adaptive: string, isStretch: boolean): SignText {
  const what = describeFailingBackend(sign) + (isStretch ? ', in the period examined' : '');
  const name = shorten(sign.backend, 40);
  const brief = `${describeFailureMode(sign, true)} ${formatRequestShare(sign.share)}${sign.during ? ' for a time' : ''}`;
  return {
    headlines: [`${name} ${sign.during ? 'was' : 'is'} failing: it ${brief}`, `${name} is failing`],
    evidence: `it ${what}`,
    found: `${shorten(sign.backend)} ${what}`,
    remedy: `take it out${sign.during === null ? '' : ' when it does'}; ${adaptive} sends more to one that fails fast`,
  };
}

function describeAllMarkedDown(sign: SignOf<'all-marked-down'>): SignText {
  return {
    ...withEvidence(
      `nginx marked all backends down, and answered 502 to ${formatPercent(sign.share)} of the requests`,
      `${countWithNoun(sign.failures, 'failed request')}` +
        `${sign.route === null ? '' : `, most on ${shorten(sign.route)},`} ` +
        'reached max_fails on each, and from 1.11.5 nginx then tries none until fail_timeout has passed',
    ),
    remedy:
      sign.route === null
        ? 'unless they were all really down, raise max_fails on the server lines, or set it to 0; no policy helps'
        : 'raise max_fails on the server lines, or take that route’s status out of proxy_next_upstream',
  };
}

function describeShedding(sign: SignOf<'shedding'>, adaptive: string): SignText {
  const isFull = sign.othersFill >= MIN_FULL_SHARE;
  const refused = `${formatPercent(sign.share)} of the requests with ${sign.status}`;
  return {
    ...withEvidence(
      isFull
        ? `The backends are short of capacity: they refuse ${refused}`
        : `The backends are short of capacity at times: they refuse ${refused}`,
      `each refuses at once when it has many open, mostly ${formatClockPeriod(sign.during)}, while the others are ` +
        `${formatPercent(sign.othersFill)} full`,
    ),
    remedy: isFull
      ? 'add backends, or let them queue more; another policy would gain little'
      : `try ${adaptive}, which uses that headroom, and add backends if errors remain`,
  };
}

function describeListenQueue(sign: SignOf<'listen-queue'>, adaptive: string): SignText {
  return {
    ...withEvidence(
      `Listen queues overflow: ${formatPercent(sign.share)} of the requests wait a second or more to connect`,
      `requests that reach ${formatShortList(
        sign.backends.map((name) => shorten(name)),
        4,
      )} when busiest take whole seconds longer`,
    ),
    remedy: `raise the backlog of those servers, or try ${adaptive}, which keeps their queues shorter`,
  };
}

function describeFailureMode({ status, fast, during }: Failing, isBrief = false): string {
  const isPast = during !== null;
  if (status < 400 && fast === undefined) return isPast ? 'broke off' : 'breaks off';
  const what = fast?.others.status === status ? `with ${formatBytes(fast.bytes)}` : status;
  const when = fast === undefined ? '' : isBrief ? ' at once' : ` in ${formatMs(fast.tookMs)}`;
  return `${isPast ? 'answered' : 'answers'} ${what}${when} to`;
}

function formatRequestShare(share: number): string {
  return `${share > 0.995 ? 'all' : `${formatPercent(share)} of`} its requests`;
}

function describeFailingBackend(sign: Failing): string {
  const { share, othersShare, during, fast } = sign;
  const period = during ? ` ${formatClockPeriod(during)}` : '';
  const own = `${describeFailureMode(sign)} ${formatRequestShare(share)}${period}`;
  if (fast === undefined) return `${own} (the others: ${formatPercent(othersShare)})`;
  const { status, bytes, tookMs } = fast.others;
  return `${own}, where the others answer ${status}${bytes > 0 ? ` with ${formatBytes(bytes)}` : ''} in ${formatMs(tookMs)}`;
}

/** Formats a period as clock times, `from 09:00:15 to 09:00:27`. The period's times count from `clockMs`. */
export function formatClockPeriod({ fromMs, untilMs }: { fromMs: number; untilMs: number }, clockMs = 0): string {
  const clock = (ms: number) => new Date(clockMs + ms).toISOString().slice(11, 19);
  return `from ${clock(fromMs)} to ${clock(untilMs)}`;
}

function describeCause(cause: MismatchCause): string {
  switch (cause.kind) {
    case 'other-policy':
      return `the proxy picks backends as ${cause.policy} does; say so with --current ${cause.policy}`;
    case 'no-rotation':
      return 'backends do not take turns; name the policy with --current, unless sessions stick or lines are missing';
    case 'header-times':
      return 'answers take far longer than their headers, at which the log stops; remove `option logasap`';
    case 'routes':
      return `${shorten(cause.route)} takes ${formatNumber(cause.factor, 2)} × as long as other routes`;
    case 'unserved':
      return `the proxy failed ${countWithNoun(cause.count, 'request')} because no backend could take them`;
    case 'clients-left':
      return `clients gave up on ${countWithNoun(cause.count, 'request')}`;
    case 'closed-loop':
      return 'clients wait for an answer before they send again, so the load follows the latency';
    case 'other-load':
      return 'the backends queue while they seem idle, so they have other load; merge the logs of all proxies';
    case 'stalls':
      return 'backends stall and then answer in a bunch, as after a garbage collection';
    case 'ring':
      return "the proxy's hash has another key, other weights or other server names than the replay's";
    case 'weights':
      return 'the backends have weights, which only a steady round robin reveals';
    case 'all-slow':
      return 'all backends were slow at once, so they may share a host or a database';
    case 'whole-seconds':
      return 'times in whole seconds hide the queues; log milliseconds';
    case 'few':
      return 'the p99 rests on a few requests; use a longer log';
    case 'unknown':
      return 'service times depend on something that the log lacks; try another part with --from and --until';
  }
}

function describeMismatch({ figure, backend, logged, replayed }: Mismatch): string {
  if (figure === 'errors') return `${formatNumber(Math.round(replayed))} errors (logged: ${formatNumber(logged)})`;
  if (figure === 'share') return `${backend} a share of ${formatPercent(replayed)} (logged: ${formatPercent(logged)})`;
  return `a ${figure === 'getP50Ms' ? 'p50' : 'p99'} of ${formatMs(replayed)} (logged: ${formatMs(logged)})`;
}
