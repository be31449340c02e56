import { balancers } from '../../algorithms/balancers/registry.ts';
import { mapValues } from '../../base/collections.ts';
import { UserError } from '../../base/errors.ts';
import { didYouMean } from '../../base/names.ts';
import { expandOverrides } from '../../experiment/scenario/file/algorithm-list.ts';
import { overrides } from '../../experiment/scenario/file/override.ts';
import { parseJsonOrText } from '../../experiment/scenario/file/set-path.ts';
import { isObject } from '../../input/fields.ts';
import type { ComparisonOptions } from '../compare/options.ts';
import type { Fit } from './fit/fit.ts';
import type { ProxyName } from './log/proxied-request.ts';
import { PROXIES, parsePolicyName } from './proxies.ts';
import { backendNodeId } from './scenario.ts';

/**
 * The replay has only one client, so hashing by client address is simulated as a random pick. No forecast is given for
 * it.
 */
const CLIENT_HASH_STAND_IN = { 'client-hash': { balancer: 'weighted-random', options: undefined } };

/**
 * Resolves a name in `--variants`. evenkeel's balancer names take precedence: `ring-hash` is not Envoy's `RING_HASH`.
 */
export function resolveVariantName(text: string): string {
  return balancers.has(text) ? text : (parsePolicyName(text) ?? text);
}

/** Resolves `--current`. Here the proxy's meaning of `random` takes precedence: in HAProxy it draws two servers. */
export function resolveCurrentPolicy(text: string, proxy: ProxyName): string {
  return text === 'random' ? (parsePolicyName(text, proxy) ?? text) : resolveVariantName(text);
}

/**
 * The variants to compare: the proxy's own policies and any balancers that the user adds, starting with the policy in
 * use.
 */
export function variantsOf(
  root: string,
  proxy: ProxyName,
  { backends, rules }: Pick<Fit, 'backends' | 'rules'>,
  {
    balancers: list = '',
    variants: named = [],
    current,
  }: Pick<ComparisonOptions, 'balancers'> & { readonly variants?: readonly string[]; readonly current: string },
): Readonly<Record<string, unknown>> {
  const servers = Object.fromEntries(backends.map(({ name }, i) => [backendNodeId(i), name]));
  // nginx's balancers lower the weight of a backend only for failures that the proxy counts.
  const uncounted = rules.failTimeoutMs === 0 ? { maxFails: 0 } : undefined;
  const fitted: Readonly<Record<string, object | undefined>> = {
    'smooth-weighted-round-robin': uncounted,
    'least-outstanding': uncounted,
    'nginx-hash-consistent': { ...uncounted, servers },
  };
  // A common policy that this proxy lacks is simulated only if the user names it.
  const asked = [current, ...named.map(resolveVariantName)];
  const lent = Object.entries({
    ...PROXIES[proxy === 'Istio' ? 'Envoy' : 'nginx'].policies,
    ...(current === 'client-hash' && CLIENT_HASH_STAND_IN),
  });
  const policies = { ...Object.fromEntries(lent.filter(([name]) => asked.includes(name))), ...PROXIES[proxy].policies };
  const own = mapValues(policies, ({ balancer: name, options }) => ({
    balancer: { name, options: fitted[name] ?? options },
  }));
  const isJson = /^\s*[[{]/.test(list);
  const names = list.split(',').map((name) => resolveVariantName(name.trim()));
  const others = names.filter((name) => !(name in own)).map((name) => PROXIES.nginx.policies[name]?.balancer ?? name);
  const added = [balancers.has(current) ? current : '', isJson ? list : others.join()].flatMap((each) => {
    const variants =
      each === ''
        ? undefined
        : expandOverrides(overrides('--balancers', { balancers: parseJsonOrText(each) }), root)[0]?.value;
    return isObject(variants) ? Object.entries(variants).filter(([name]) => !(name in own)) : [];
  });
  const all: Readonly<Record<string, unknown>> = { ...own, ...Object.fromEntries(added) };
  if (Object.hasOwn(all, current)) return { [current]: all[current], ...all };
  const known = Object.keys(all);
  throw new UserError(
    `--current: found '${current}'${didYouMean(current, known)}; accepted: ${known.join(', ')}, or another balancer`,
  );
}
