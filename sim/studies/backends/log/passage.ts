import type { NamedFields } from '../../../traffic/readers/format.ts';
import type { LoggedRequest } from '../../../traffic/readers/logged-request.ts';
import { Tokens } from '../../../traffic/readers/shared/tokens.ts';
import { alb } from './alb.ts';
import { envoy, envoyFields } from './envoy.ts';
import { haproxy } from './haproxy.ts';
import { appendedFields, nginxReader } from './nginx.ts';
import type { Passage } from './proxied-request.ts';
import { traefikJson, traefikText } from './traefik.ts';

/** Gives undefined if the request was meant for no backend, or the server is none of the known proxies. */
type PassageReader = (format: string, request: LoggedRequest, line: string, named?: NamedFields) => Passage | undefined;

export function passageReader(): PassageReader {
  const nginx = nginxReader();
  const tokens = new Tokens();
  return (format, request, line, named) => {
    // Envoy logs a plain TCP connection with a dash for its method.
    if (request.method === '-') return undefined;
    const has = (field: string) => named?.some(([name]) => name === field);
    if (has('upstream_host') && !has('upstream_addr')) return envoy(request, Object.fromEntries(named ?? []));
    if (named !== undefined) return nginx(request, line, named);
    if (format === 'common-log') return traefikText(request, line) ?? nginx(request, line, appendedFields(line));
    if (format === 'traefik') return traefikJson(request, line);
    tokens.split(line, 0);
    if (format === 'haproxy') return haproxy(request, tokens);
    if (format === 'envoy') return envoy(request, envoyFields(tokens));
    return format === 'alb' ? alb(request, tokens) : undefined;
  };
}
