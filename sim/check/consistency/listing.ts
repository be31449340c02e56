import type { NodeId } from '../../host.ts';
import type { OperationEndEvent } from '../../record/operations.ts';
import type { ListedPage } from '../../store/events.ts';
import { SortedKeys } from '../../store/metadata/state/sorted-keys.ts';
import { Check, TIME_TOLERANCE_MS, type ViolationText } from '../check.ts';
import type { ObservedKeyHistory } from './key-history.ts';
import type { SampledKeyHistories } from './key-model.ts';
import type { ResurrectionCheck } from './resurrection.ts';

/**
 * How long a page of a listing waits for concurrent writes to end before it is judged. This exceeds the clients'
 * timeout.
 */
const WAIT_MS = 15_000;
/** Maximum number of waiting pages; if there are more, the oldest is judged early. */
const MAX_PENDING = 200;
/** The number of truncated pages whose last keys are remembered, to match them with their continuations. */
const MAX_PAGES = 1_024;
/** Maximum number of keys that are looked up to judge one page. */
const MAX_KEYS = 20_000;

interface Page {
  readonly listing: ListedPage;
  readonly node: NodeId;
  readonly endMs: number;
}

/**
 * Checks invariant I3: a page of a listing shows the keys as of one revision between its call and its answer, and the
 * following pages show the same revision. A version's generation is the revision that made it, so the model knows the
 * keys at each revision.
 */
export class ListingCheck extends Check {
  readonly id = 'I3';
  readonly statement =
    'Each page of a list equals the keys at one revision within its interval, complete and in order, and all pages of one listing show the same revision.';
  readonly #model: SampledKeyHistories;
  readonly #resurrection: ResurrectionCheck;
  readonly #clock = new RevisionClock();
  readonly #pending: Page[] = [];
  /** The revisions that truncated pages showed, keyed by the query and the page's last key. */
  readonly #ends = new Map<string, number[]>();
  #endsForgotten = false;
  /** A sorted index of the tracked keys, built when a listing first needs it. */
  #keys: SortedKeys | undefined;
  #unjudged = 0;

  constructor(model: SampledKeyHistories, resurrection: ResurrectionCheck) {
    super();
    this.#model = model;
    this.#resurrection = resurrection;
  }

  /** Checks that an acknowledged write got a generation above every revision that was visible before its call. */
  onWrite({ op, key, generation }: OperationEndEvent, calledMs: number, node: NodeId, nowMs: number): void {
    const before = this.#clock.before(calledMs);
    this.#clock.note(generation, nowMs);
    if (generation > before) return;
    this.tally.failAt(
      { timeMs: nowMs, node, key, event: op },
      (at) =>
        `a ${op} of ${key}, called at ${at(calledMs)}, made generation ${generation}, but revision ${before} had been shown before`,
    );
  }

  onListing(listing: ListedPage, calledMs: number, node: NodeId, nowMs: number): void {
    const { revision } = listing;
    const page = { listing, node, endMs: nowMs };
    this.#judgeOrder(page);
    this.#judgeRevision(page, calledMs);
    this.#clock.note(revision, nowMs);
    if (listing.more) this.#rememberEnd(listing);
    this.#pending.push(page);
    while ((this.#pending[0]?.endMs ?? nowMs) < nowMs - WAIT_MS) this.#judgeNext(true);
    if (this.#pending.length > MAX_PENDING) this.#judgeNext(false);
  }

  /** Judges the remaining pages at the end of the run. `unfinished` counts the operations that never ended. */
  close(unfinished: number): void {
    while (this.#pending.length > 0) this.#judgeNext(unfinished === 0);
  }

  protected details(): [string, string] {
    const skipped = this.#unjudged > 0 ? `; ${this.#unjudged} entries not judged` : '';
    return [`${this.tally.evaluated} judgements of pages and entries${skipped}`, `no keys were listed${skipped}`];
  }

  #judgeRevision({ listing, node, endMs }: Page, calledMs: number): void {
    const { revision, after, continues } = listing;
    const parents = continues ? this.#ends.get(placeOf(listing, after)) : undefined;
    if (parents?.includes(revision)) return this.tally.pass();
    if (parents !== undefined && !this.#endsForgotten) {
      return this.#fail(
        { listing, node, endMs },
        `shows revision ${revision}, the page that it continues ${parents.join(' or ')}`,
      );
    }
    const before = this.#clock.before(calledMs);
    if (revision >= before || continues) return this.tally.pass();
    this.#fail(
      { listing, node, endMs },
      (at) => `shows revision ${revision}, older than ${before} at its call at ${at(calledMs)}`,
    );
  }

  /** Checks that a page is well formed: sorted, within its prefix and limit, and grouped by its delimiter. */
  #judgeOrder(page: Page): void {
    const { prefix, delimiter, after, limit, entries, prefixes, revision } = page.listing;
    let last = '';
    for (const { key, generation } of entries) {
      if (last !== '' && key <= last) return this.#fail(page, `has ${key} after ${last}`);
      if (!key.startsWith(prefix) || key <= after) return this.#fail(page, `has ${key}, which it was not asked for`);
      if (generation > revision) {
        return this.#fail(page, `has ${key} with generation ${generation}, but shows revision ${revision}`);
      }
      if (groupOf(key, prefix, delimiter) !== undefined)
        return this.#fail(page, `has ${key}, which belongs to a group`);
      last = key;
    }
    for (const [i, group] of prefixes.entries()) {
      if (groupOf(group, prefix, delimiter) !== group || (i > 0 && group <= (prefixes[i - 1] ?? ''))) {
        return this.#fail(page, `has the prefix ${group}, which is none, or not in order`);
      }
    }
    if (entries.length + prefixes.length > limit) this.#fail(page, `has more than the ${limit} that were asked for`);
    else this.tally.pass();
  }

  /** Judges the oldest waiting page. `complete` says that all operations that may have affected it have ended. */
  #judgeNext(complete: boolean): void {
    const page = this.#pending.shift();
    if (page === undefined) return;
    const { entries, revision } = page.listing;
    for (const { key, generation } of entries) this.#judgeEntry(page, key, generation, revision, complete);
    this.#judgeMissing(page, complete);
  }

  #judgeEntry(page: Page, key: string, generation: number, revision: number, complete: boolean): void {
    const history = this.#model.known(key);
    const version = history === undefined ? 'none' : history.atRevision(revision);
    if (version === 'forgotten') return this.#skip();
    const known = version === 'none' ? 0 : version.generation;
    if (version !== 'none' && version.deleted)
      this.#resurrection.onSeen(key, generation, version, 'list', page.node, page.endMs);
    if (known === generation && version !== 'none' && !version.deleted) return this.tally.pass();
    if (known >= generation) {
      const what = version !== 'none' && version.deleted ? 'deleted it' : 'is newer';
      return this.#fail(
        page,
        `of revision ${revision} has ${key} with generation ${generation}; ${known} ${what}`,
        key,
      );
    }
    if (history?.mayBeWritten === true || !complete || (history === undefined && !this.#model.follows(key)))
      return this.#skip();
    this.#fail(page, `of revision ${revision} has ${key} with generation ${generation}, which nobody made`, key);
  }

  #judgeMissing(page: Page, complete: boolean): void {
    const { prefix, delimiter, after, entries, prefixes, revision, more } = page.listing;
    const shown = new Set(entries.map(({ key }) => key));
    const last = lastOf(page.listing);
    const groups = new Set<string>();
    let looked = 0;
    for (const key of this.#sortedKeys().from(laterKey(prefix, after))) {
      if (!key.startsWith(prefix)) {
        if (key > prefix) break;
        continue;
      }
      if (key <= after || shown.has(key)) continue;
      const group = groupOf(key, prefix, delimiter);
      // The previous page ended with this common prefix, so its keys are already covered.
      if (group !== undefined && group === after) continue;
      if (more && (group ?? key) > last) break;
      if (++looked > MAX_KEYS) return this.#skip();
      const history = this.#model.known(key);
      if (history === undefined || !isThere(history, revision)) continue;
      if (group !== undefined) groups.add(group);
      if (group !== undefined && prefixes.includes(group)) continue;
      if (history.mayBeDeleted || !complete) this.#skip();
      else this.#fail(page, `of revision ${revision} lacks ${key}, which was there`, key);
    }
    for (const group of prefixes) {
      if (groups.has(group)) this.tally.pass();
      else if (!complete || this.#model.share < 1 || this.#mayHold(group)) this.#skip();
      else this.#fail(page, `of revision ${revision} has the prefix ${group}, where nothing was`, group);
    }
    this.tally.pass();
  }

  /** True if a write of unknown outcome, or a forgotten one, may have created a key under this prefix. */
  #mayHold(group: string): boolean {
    for (const key of this.#sortedKeys().from(group)) {
      if (!key.startsWith(group)) return false;
      const history = this.#model.known(key);
      if (history?.mayBeWritten === true || history?.atRevision(0) === 'forgotten') return true;
    }
    return false;
  }

  #sortedKeys(): SortedKeys {
    if (this.#keys !== undefined) return this.#keys;
    const keys = new SortedKeys(this.#model.keys());
    this.#model.listener = { onKey: (key) => keys.add(key), onDropped: (key) => keys.delete(key) };
    this.#keys = keys;
    return keys;
  }

  #rememberEnd(listing: ListedPage): void {
    const place = placeOf(listing, lastOf(listing));
    const revisions = this.#ends.get(place) ?? [];
    if (!revisions.includes(listing.revision)) revisions.push(listing.revision);
    this.#ends.set(place, revisions);
    if (this.#ends.size <= MAX_PAGES) return;
    for (const oldest of this.#ends.keys()) {
      this.#ends.delete(oldest);
      break;
    }
    this.#endsForgotten = true;
  }

  #skip(): void {
    this.#unjudged++;
  }

  #fail({ listing: { prefix, after }, node, endMs }: Page, what: ViolationText, key = prefix): void {
    const from = after === '' ? '' : ` after ${after}`;
    this.tally.failAt(
      { timeMs: endMs, node, key, event: 'list' },
      (at) => `the list of ${JSON.stringify(prefix)}${from} ${typeof what === 'string' ? what : what(at)}`,
    );
  }
}

function isThere(history: ObservedKeyHistory, revision: number): boolean {
  const version = history.atRevision(revision);
  return typeof version === 'object' && !version.deleted;
}

/** The common prefix that stands for a key in a list with a delimiter; undefined if the key stands for itself. */
function groupOf(key: string, prefix: string, delimiter: string): string | undefined {
  if (delimiter === '') return undefined;
  const at = key.indexOf(delimiter, prefix.length);
  return at < 0 ? undefined : key.slice(0, at + delimiter.length);
}

/** Returns the last key or common prefix on a page of a listing. */
function lastOf({ entries, prefixes }: ListedPage): string {
  const key = entries.at(-1)?.key ?? '';
  const group = prefixes.at(-1) ?? '';
  return laterKey(key, group);
}

function placeOf({ prefix, delimiter }: ListedPage, last: string): string {
  return JSON.stringify([prefix, delimiter, last]);
}

/** Size of the ring buffer of recent revisions. It must be a power of two. */
const REMEMBERED = 1_024;

/** Tracks a lower bound on the metadata's revision over time, from the revisions that clients saw in answers. */
class RevisionClock {
  readonly #timesMs = new Float64Array(REMEMBERED);
  readonly #revisions = new Float64Array(REMEMBERED);
  #count = 0;
  #newest = 0;

  /** Records that the revision was at least `revision` at `nowMs`. */
  note(revision: number, nowMs: number): void {
    if (revision <= this.#newest) return;
    this.#newest = revision;
    const slot = this.#count++ & (REMEMBERED - 1);
    this.#timesMs[slot] = nowMs;
    this.#revisions[slot] = revision;
  }

  /** The newest revision that was certain before `calledMs`; 0 if none is remembered. */
  before(calledMs: number): number {
    const oldest = Math.max(0, this.#count - REMEMBERED);
    for (let i = this.#count - 1; i >= oldest; i--) {
      const slot = i & (REMEMBERED - 1);
      if ((this.#timesMs[slot] ?? 0) < calledMs - TIME_TOLERANCE_MS) return this.#revisions[slot] ?? 0;
    }
    return 0;
  }
}

function laterKey(a: string, b: string): string {
  return a > b ? a : b;
}
