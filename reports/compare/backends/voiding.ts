import type { ProxyLogAnalysis, Sign, Suspect } from '../../../sim/record/schema.ts';

const VOIDING_KINDS: readonly (Sign | Suspect)['kind'][] = [
  'all-marked-down',
  'sticky',
  'proxy-queue',
  'shedding',
  'shared-bottleneck',
  'other-policy',
  'no-rotation',
  'header-times',
];

/** True for a policy or balancer that picks by the URL. */
export function isHashPolicy(policy: string): boolean {
  return /hash|-ring$|^(?:ketama|maglev|rendezvous|haproxy-(?:consistent|map))$/.test(policy);
}

/** Whether a backend fails with responses that the replay counts as successes, such as a 404 or a quick redirect. */
export function failsWithoutErrors(sign: Sign): boolean {
  return sign.kind === 'failing-backend' && !sign.isReplayed;
}

/** Whether a finding in the log makes the forecasts of all policies unreliable. */
export function voidsAllForecasts(finding: Sign | Suspect): boolean {
  if (finding.kind === 'failing-backend') return failsWithoutErrors(finding);
  if (finding.kind === 'long-connections') return finding.route === null;
  return VOIDING_KINDS.includes(finding.kind);
}

/** Whether real gains would be smaller than forecast, because a policy would have wrong counts of open requests. */
export function makesForecastOptimistic(sign: Sign): boolean {
  return sign.kind === 'several-balancers' || (sign.kind === 'long-connections' && !voidsAllForecasts(sign));
}

/** Whether a finding in the log makes this policy's forecast unreliable. Such a policy is not simulated at all. */
export function isForecastVoid(
  policy: string,
  { signs, suspects }: Pick<ProxyLogAnalysis, 'signs' | 'suspects'>,
): boolean {
  return [...signs, ...suspects].some(
    (finding) =>
      voidsAllForecasts(finding) || (isHashPolicy(policy) && (finding.kind === 'cache' || finding.kind === 'routes')),
  );
}
