import type { Sign } from '../../../record/schema.ts';
import { isServed, type ProxiedRequest } from '../log/proxied-request.ts';
import type { ProxyLog } from '../log/read-log.ts';
import { shareOf } from './measures.ts';
import { withoutIds } from './routes.ts';

const MIN_SHARE = 0.005;

/** Detects nginx's "no live upstreams": nginx has marked every backend as failed, and answers 502 by itself. */
export function markedDownSign({ proxy, requests }: ProxyLog): readonly Sign[] {
  const count = requests.filter(({ attempts }) => attempts.length === 0).length;
  const failing = requests.filter(({ attempts }) => attempts.some(({ outcome }) => outcome !== 'answered'));
  if (proxy !== 'nginx' || count < MIN_SHARE * requests.length || failing.length === 0) return [];
  const routeOf = ({ target }: ProxiedRequest) => withoutIds(target.replace(/\?.*/, ''));
  const [[route, own] = ['', []]] = [...Map.groupBy(failing, routeOf)].sort(([, a], [, b]) => b.length - a.length);
  const isRare = shareOf(requests.filter(isServed), (request) => routeOf(request) === route) < 0.1;
  return [
    {
      kind: 'all-marked-down',
      count,
      share: count / requests.length,
      failures: failing.length,
      route: isRare && own.length >= 0.8 * failing.length ? route : null,
    },
  ];
}
