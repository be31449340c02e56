import type { ProxyLogAnalysis } from '../../../record/schema.ts';
import type { ProxyLog } from '../log/read-log.ts';
import { shareOf } from './measures.ts';

/** Lists the problems that this log cannot reveal, each with the field to log or the place to look instead. */
export function undetectableSigns(log: ProxyLog, isRoundRobin: boolean, isByUrl: boolean): ProxyLogAnalysis['unseen'] {
  const { proxy, requests, hasWholeSeconds } = log;
  const isNginx = proxy === 'nginx' || proxy === 'ingress-nginx';
  const isEnvoy = proxy === 'Envoy' || proxy === 'Istio';
  const cookie = isNginx ? 'log sticky=$cookie_NAME' : isEnvoy ? 'log "sticky": "%REQ(HEADER)%"' : 'see its settings';
  const exactTimes = isNginx ? 'log msec=$msec' : proxy === 'Traefik' ? 'log as JSON' : 'log milliseconds';
  const otherLog = 'only a log of round robin does';
  const needs = [
    ['failing-backend', shareOf(requests, ({ lacksStatus }) => lacksStatus) > 0.5 && 'log %GRPC_STATUS%'],
    ['sticky', requests.every(({ isSticky }) => isSticky === undefined) && cookie],
    ['proxy-queue', isEnvoy && 'see the statistic upstream_rq_pending_active'],
    ['shared-bottleneck', hasWholeSeconds && exactTimes],
    ['cache', isByUrl && otherLog],
    ['several-balancers', isRoundRobin ? hasWholeSeconds && exactTimes : otherLog],
  ] as const;
  return needs.flatMap(([kind, needs]) => (needs === false ? [] : { kind, needs }));
}
