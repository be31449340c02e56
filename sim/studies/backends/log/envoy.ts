import type { LoggedRequest } from '../../../traffic/readers/logged-request.ts';
import type { Tokens } from '../../../traffic/readers/shared/tokens.ts';
import { attemptOf, CLIENT_LEFT, hasValue, type ProxyEntry } from './proxied-request.ts';

type EnvoyFields = Readonly<Record<string, string | undefined>>;

/**
 * Envoy's response flags for no healthy backend or a full circuit breaker, and for a broken connection or a time-out.
 */
const UNSERVED = /\b(?:UH|UO)\b/;
const BROKEN = /\b(?:UC|UF|UR|UPE|LR|UT|SI|UMSDR)\b/;

/** gRPC's status codes in numeric order, each with the equivalent HTTP status. */
const GRPC = Object.entries({
  ok: 200,
  canceled: CLIENT_LEFT,
  unknown: 500,
  invalidargument: 400,
  deadlineexceeded: 504,
  notfound: 404,
  alreadyexists: 409,
  permissiondenied: 403,
  resourceexhausted: 429,
  failedprecondition: 400,
  aborted: 409,
  outofrange: 400,
  unimplemented: 501,
  internal: 500,
  unavailable: 503,
  dataloss: 500,
  unauthenticated: 401,
});
const GRPC_BY_NAME = new Map(GRPC);
const GRPC_PATH = /^\/(?:\w+\.)+[A-Z]\w*\/[A-Z]\w*$/;

/**
 * Reads the fields of Envoy's default log format. Istio's lines have up to three more fields before the byte counts,
 * the last in quotes, and also name the cluster.
 */
export function envoyFields(tokens: Tokens): EnvoyFields {
  const more = [3, 2, 1].find((count) => tokens.isQuoted(3 + count)) ?? 0;
  const last = tokens.text(tokens.count - 1).replace(/^grpc[\w-]*=|"/g, '');
  return {
    response_flags: tokens.text(3),
    upstream_host: tokens.text(12 + more),
    upstream_cluster: more > 0 ? tokens.text(13 + more) : undefined,
    grpc_status: /^[A-Z]/.test(last) ? last : undefined,
  };
}

export function parseEnvoyLine(request: LoggedRequest, fields: EnvoyFields): ProxyEntry | undefined {
  const { upstream_host: host = '', upstream_cluster: pool, response_flags: flags = '' } = fields;
  // Envoy's upstream service time ends at the response header, so it is used only if the log has no duration.
  const serviceMs = Number.parseFloat(fields['upstream_service_time'] ?? fields['x-envoy-upstream-service-time'] ?? '');
  const uploadMs = Number(fields['request_duration']) || 0;
  const tookMs = request.tookMs >= 0 ? Math.max(0, request.tookMs - uploadMs) : serviceMs;
  const backend = host.replace(/^tcp:\/\//, '');
  const isUnserved = UNSERVED.test(flags);
  if (!isUnserved && !(backend.length > 1 && tookMs >= 0)) return undefined;
  const grpc = grpcStatus(fields['grpc_status'] ?? fields['grpc_status_number'] ?? fields['grpc-status']);
  const isBroken = BROKEN.test(flags);
  const hasLeft = request.status === 0 && !isBroken;
  const status = hasLeft ? CLIENT_LEFT : request.status === 200 ? (grpc ?? 200) : request.status;
  return {
    proxy: /^(?:in|out)bound\|/.test(pool ?? '') ? 'Istio' : 'Envoy',
    pool,
    stampMs: request.timeMs,
    ageMs: -uploadMs,
    attempts: isUnserved ? [] : [attemptOf(backend, tookMs, status, isBroken)],
    isRedispatched: Number(fields['upstream_request_attempt_count']) > 1,
    isSticky: hasValue(fields['sticky']),
    isQueued: flags.includes('UO') || undefined,
    lacksStatus: grpc === undefined && GRPC_PATH.test(request.target),
  };
}

function grpcStatus(text = ''): number | undefined {
  return /^\d+$/.test(text) ? GRPC[Number(text)]?.[1] : GRPC_BY_NAME.get(text.toLowerCase().replaceAll('_', ''));
}
