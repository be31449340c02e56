import { crc32c, utf8 } from '../../algorithms/hashes/hash.ts';
/** What to list. */
export interface ListQuery {
  /** Only keys that begin with it; '' (the default) for all. */
  readonly prefix?: string | undefined;
  /**
   * Groups keys: those that are equal up to and including the delimiter, after the prefix, are returned as one common
   * prefix. '' (the default): no grouping.
   */
  readonly delimiter?: string | undefined;
  /** Only what sorts after it; '' (the default) from the start. A token takes its place. */
  readonly after?: string | undefined;
  /** Most keys and common prefixes of one page, from 1 to 1,000, which is the default. */
  readonly limit?: number | undefined;
  /** `next` of the page before, of a listing with the same prefix and delimiter. */
  readonly token?: string | undefined;
  /** Names of the attributes that entries carry; none by default. */
  readonly attributes?: readonly string[] | undefined;
}

const VERSION = '1';

/** Where a listing goes on, and which state it shows. */
export interface ListPosition {
  /** Only what sorts after it. */
  readonly after: string;
  readonly revision: number;
}

/**
 * The position in a listing as one opaque text: `1.<revision>.<check>.<after>`. The check (CRC32C) binds it to the
 * prefix and the delimiter of its listing, and detects a token that was cut or made up. It guards against mistakes, not
 * attacks: a token gives no access to anything.
 */
export function listToken(query: ListQuery, { after, revision }: ListPosition): string {
  return `${VERSION}.${revision}.${checkOf(query, after, revision)}.${encodeURIComponent(after)}`;
}

/** What a token says; undefined unless it was made by {@link listToken} for the same prefix and delimiter. */
export function readListToken(query: ListQuery, token: string): ListPosition | undefined {
  const [version, revisionText = '', check, ...rest] = token.split('.');
  const revision = Number(revisionText);
  if (version !== VERSION || !Number.isSafeInteger(revision) || revision < 0) return undefined;
  const after = decoded(rest.join('.'));
  return after !== undefined && check === checkOf(query, after, revision) ? { after, revision } : undefined;
}

function checkOf({ prefix = '', delimiter = '' }: ListQuery, after: string, revision: number): string {
  // Lengths keep the parts apart, whatever characters they have.
  const text = `${prefix.length} ${delimiter.length} ${revision} ${prefix}${delimiter}${after}`;
  const { bytes, length } = utf8(text);
  return crc32c(bytes, 0, 0, length).toString(16);
}

function decoded(text: string): string | undefined {
  try {
    return decodeURIComponent(text);
  } catch {
    return undefined;
  }
}
