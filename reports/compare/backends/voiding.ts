import type { LoggedBackends, Sign, Suspect } from '../../../sim/record/schema.ts';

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

/** True for a backend that fails by what the replay takes for answers, such as a 404 or a quick redirect. */
export function failsWithoutErrors(sign: Sign): boolean {
  return sign.kind === 'failing-backend' && !sign.isReplayed;
}

/** True if a finding leaves no forecast standing. */
export function voidsAllForecasts(finding: Sign | Suspect): boolean {
  if (finding.kind === 'failing-backend') return failsWithoutErrors(finding);
  if (finding.kind === 'long-connections') return finding.route === null;
  return VOIDING_KINDS.includes(finding.kind);
}

/** True if a policy would gain less than its forecast says, since its counts of open requests would be off. */
export function makesForecastOptimistic(sign: Sign): boolean {
  return sign.kind === 'several-balancers' || (sign.kind === 'long-connections' && !voidsAllForecasts(sign));
}

/** A policy whose forecast is void is not even played. */
export function isForecastVoid(
  policy: string,
  { signs, suspects }: Pick<LoggedBackends, 'signs' | 'suspects'>,
): boolean {
  return [...signs, ...suspects].some(
    (finding) =>
      voidsAllForecasts(finding) || (isHashPolicy(policy) && (finding.kind === 'cache' || finding.kind === 'routes')),
  );
}
