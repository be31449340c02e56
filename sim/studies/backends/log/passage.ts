import type { NamedFields } from '../../../traffic/readers/format.ts';
import type { LoggedRequest } from '../../../traffic/readers/logged-request.ts';
import { Tokens } from '../../../traffic/readers/tokens.ts';
import { appendedFields, nginxReader } from './nginx.ts';
import { outcomeOf, type Passage } from './proxied-request.ts';

/** Gives undefined for the line of a server that is none of the known proxies. */
type PassageReader = (format: string, request: LoggedRequest, line: string, named?: NamedFields) => Passage | undefined;

export function passageReader(): PassageReader {
  const nginx = nginxReader();
  const tokens = new Tokens();
  return (format, request, line, named) => {
    const has = (field: string) => named?.some(([name]) => name === field);
    if (has('upstream_host') && !has('upstream_addr')) return envoy(request, Object.fromEntries(named ?? []));
    if (named !== undefined || format === 'common-log') return nginx(request, line, named ?? appendedFields(line));
    tokens.split(line, 0);
    if (format === 'haproxy') return haproxy(request, tokens);
    if (format === 'envoy') return envoy(request, envoyFields(tokens));
    return format === 'alb' ? alb(request, tokens) : undefined;
  };
}

/** https://docs.haproxy.org/2.8/configuration.html#8.2.3 */
function haproxy({ timeMs, status }: LoggedRequest, tokens: Tokens): Passage {
  const [pool, backend = '<NOSRV>'] = tokens.text(3).split('/');
  const [receiveMs = 0, queueMs = 0, connectMs = 0, answerMs = 0, allMs = 0] = tokens.text(4).split('/').map(Number);
  const retries = tokens.text(10).split('/')[4] ?? '0';
  // The time to connect includes the pauses between retries.
  const retryMs = Number(retries) > 0 && answerMs >= 0 ? connectMs : 0;
  const waitMs = Math.max(0, queueMs) + retryMs;
  const tookMs = answerMs >= 0 ? connectMs - retryMs + answerMs : Math.max(0, allMs - receiveMs - waitMs);
  const attempts = backend.startsWith('<') ? [] : [{ backend, tookMs, outcome: outcomeOf(status) }];
  const isRedispatched = retries.startsWith('+');
  return { proxy: 'HAProxy', pool, stampMs: timeMs, ageMs: -Math.max(0, receiveMs), waitMs, attempts, isRedispatched };
}

type EnvoyFields = Readonly<Record<string, string>>;

/** Istio's lines have three more fields before the bytes, the last one in quotes, and name the cluster. */
function envoyFields(tokens: Tokens): EnvoyFields {
  return tokens.isQuoted(6)
    ? { upstream_service_time: tokens.text(10), upstream_host: tokens.text(15), upstream_cluster: tokens.text(16) }
    : { upstream_service_time: tokens.text(7), upstream_host: tokens.text(12) };
}

function envoy({ timeMs, status, tookMs: totalMs }: LoggedRequest, fields: EnvoyFields): Passage {
  const { upstream_host: host = '', upstream_cluster: pool, upstream_request_attempt_count: tries } = fields;
  const serviceMs = Number.parseFloat(fields['upstream_service_time'] ?? fields['x-envoy-upstream-service-time'] ?? '');
  const tookMs = Number.isNaN(serviceMs) ? totalMs : serviceMs;
  const backend = host.replace(/^tcp:\/\//, '');
  const attempts = backend.length > 1 && tookMs >= 0 ? [{ backend, tookMs, outcome: outcomeOf(status) }] : [];
  return { proxy: 'Envoy', pool, stampMs: timeMs, ageMs: 0, attempts, isRedispatched: Number(tries) > 1 };
}

/** A line has the time of the answer, and near its end that of the request. A failed attempt has no duration. */
function alb({ timeMs, status, tookMs: totalMs }: LoggedRequest, tokens: Tokens): Passage {
  const backend = tokens.text(4);
  const ageMs = timeMs - Date.parse(tokens.text(21)) || Math.max(0, totalMs);
  const targetMs = Number(tokens.text(6)) * 1_000;
  const tookMs = targetMs >= 0 ? targetMs : Math.max(0, ageMs);
  const attempts = backend === '-' ? [] : [{ backend, tookMs, outcome: outcomeOf(status) }];
  return { proxy: 'ALB', pool: /targetgroup\/([^/]+)/.exec(tokens.text(16))?.[1], stampMs: timeMs, ageMs, attempts };
}
