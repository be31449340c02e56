import { type IssuedKind, type Notice, type NoticeFacts, notice, type Severity } from '../notices/notice.ts';

type NamingKind = { [Kind in IssuedKind]: NoticeFacts[Kind] extends { names: unknown } ? Kind : never }[IssuedKind];
type Others<Facts> = Facts extends unknown ? Omit<Facts, 'names'> : never;

/**
 * One notice if the condition holds, else none. It is decisive by default, since a parser's assumptions may change the
 * answer.
 */
export function noticeIf<Kind extends IssuedKind>(
  isSo: boolean,
  kind: Kind,
  facts: NoticeFacts[Kind],
  severity: Severity = 'decisive',
): Notice[] {
  return isSo ? [notice(kind, severity, facts) as Notice] : [];
}

/** One notice that lists these names, or no notice if there are no names. */
export function naming<Kind extends NamingKind>(
  kind: Kind,
  all: Iterable<string>,
  others: Others<NoticeFacts[Kind]>,
  severity?: Severity,
): Notice[] {
  const names = [...new Set(all)];
  return noticeIf(names.length > 0, kind, { names, ...others } as object as NoticeFacts[Kind], severity);
}
