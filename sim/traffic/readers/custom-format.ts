import { TrafficError } from '../traffic-error.ts';
import { BadField, type TraceFormat } from './format.ts';
import { accessLog } from './shared/access-log.ts';
import { fieldsOf } from './shared/fields.ts';
import { isMessage } from './shared/messages.ts';
import { addedField } from './shared/vocabulary.ts';

/**
 * Variables of nginx and directives of Apache, with their names in `fields.ts`. A dash marks an irrelevant variable.
 */
const VARIABLES: Readonly<Record<string, string>> = {
  $time_local: 'time',
  '%t': 'time',
  $time_iso8601: 'isoTime',
  $msec: 'epochTime',
  $remote_addr: 'client',
  '%h': 'client',
  '%a': 'client',
  $http_x_forwarded_for: 'forwarded',
  '%{X-Forwarded-For}i': 'forwarded',
  $request: 'request',
  '%r': 'request',
  $request_method: 'method',
  '%m': 'method',
  $request_uri: 'url',
  $uri: 'url',
  '%U': 'url',
  '%q': 'query',
  $args: 'query',
  $query_string: 'query',
  $http_range: 'range',
  '%{Range}i': 'range',
  $status: 'status',
  '%s': 'status',
  $body_bytes_sent: 'sent',
  $bytes_sent: 'sent',
  '%b': 'sent',
  '%B': 'sent',
  '%O': 'sent',
  $request_length: 'received',
  '%I': 'received',
  $request_time: 'seconds',
  '%T': 'seconds',
  '%{ms}T': 'milliseconds',
  '%D': 'microseconds',
  '%{us}T': 'microseconds',
  $host: 'host',
  $http_host: 'host',
  $server_name: 'host',
  '%v': 'host',
  '%V': 'host',
  '%{Host}i': 'host',
  '%{Varnish:hitmiss}x': 'cache',
  '%{Varnish:handling}x': 'cache',
  ...Object.fromEntries([...'luHpPAkL'].map((letter) => [`%${letter}`, '-'])),
};

/**
 * Groups of variables that carry the same information, the most precise first. Only the best variable of each group is
 * read.
 */
const ALTERNATIVES = [
  '%D %{us}T %{ms}T $request_time %T',
  '$msec $time_iso8601 $time_local %t',
  '$request_uri $uri',
  '$request %r $uri %U',
  '$body_bytes_sent %B %b $bytes_sent %O',
  '$http_host $host %{Host}i %V $server_name %v',
].map((list) => list.split(' '));

/** Patterns for the variables that follow a path without a separator. */
const JOINED: Readonly<Record<string, string>> = { '%q': '((?:\\?\\S*?)?)', $is_args: '(\\?|(?=[ "]|$))' };

const VARIABLE = /(\$\w+|\$\{\w+\}|%[<>]?(?:\{[^}]*\})?[a-z])/i;

/** True if this is a server's log configuration, not the name of a format. */
export function isCustomFormat(text: string): boolean {
  return VARIABLE.test(text);
}

/**
 * The format that nginx's `log_format` or Apache's `LogFormat` describes. @throws TrafficError if it lacks a time or a
 * request
 */
export function customFormat(text: string): TraceFormat {
  const variables: string[] = [];
  // Both nginx and Apache wrap the format in quotes of their own, which are removed here.
  const parts = text.replaceAll('\\"', '"').replace(/'\s*'/g, '').split(VARIABLE);
  const pattern = parts.map((part, i) => {
    if (i % 2 === 0) return part.split(/\s+/).map(RegExp.escape).join(' +');
    variables.push(part.replace(/^\$\{(\w+)\}$/, '$$$1').replace(/^%[<>]/, '%'));
    if (part in JOINED) return JOINED[part];
    if (part === '%t') return '\\[(.*?)\\]';
    // After a retry, the upstream variables hold lists that contain blanks.
    if (/^\$upstream_(?:addr|status|\w+_(?:time|length))$/.test(part)) return '((?:, | : |[^ ])*?)(?<!,)';
    return parts[i - 1]?.endsWith('"') ? '((?:[^"\\\\]|\\\\.)*?)' : '(.*?)';
  });
  const known = variables.map((each) => VARIABLES[each] ?? addedField(/\{(.*)\}/.exec(each)?.[1] ?? each));
  const names = known.map((name = '-', i) => (hasBetterAlternative(variables, i) ? '-' : name));
  const hasTarget = names.includes('request') || names.includes('url');
  if (!hasTarget || !names.some((name) => /time$/i.test(name)))
    throw new TrafficError(`found '${text}'; accepted: a log format with a time and a request`, {
      path: 'traffic.format',
    });
  const fields = names.flatMap((name) => fieldsOf(name));
  const line = new RegExp(`^${pattern.join('')}$`);
  return accessLog({
    name: 'own-format',
    title: text,
    gridMs: names.includes('epochTime') ? 0 : 1000,
    reader: () => ({
      unread: () => variables.filter((_, i) => known[i] === undefined),
      named: (found) => (line.exec(found) ?? []).slice(1).map((value, i) => [parts[2 * i + 1] ?? '', value]),
      isMessage: (found) => !line.test(found) && isMessage(found),
      take(found, request) {
        const [, ...texts] = line.exec(found) ?? [];
        if (texts.length === 0) throw new BadField('line', found, text);
        for (const [i, field] of fields.entries()) {
          const value = texts[i] ?? '';
          if (field?.take(request, value, 0, value.length) === false)
            throw new BadField(field.name, value, field.accepted);
        }
        return true;
      },
    }),
  });
}

function hasBetterAlternative(variables: readonly string[], position: number): boolean {
  const variable = variables[position] ?? '';
  const better = ALTERNATIVES.flatMap((list) => list.slice(0, Math.max(0, list.indexOf(variable))));
  return variables.indexOf(variable) < position || better.some((each) => variables.includes(each));
}
