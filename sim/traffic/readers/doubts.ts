import type { LoggedRequest } from './logged-request.ts';

/** Ways in which a replay differs from its log. */
const DOUBTS = {
  probe: 'health probes and admin calls are left out',
  refused: 'refused writes are left out',
  nameless: 'deletes of many keys that name none are left out',
  other: 'requests that are no get, put, head, delete or list of objects are left out',
  cached: 'cache hits are played as if they had reached the store',
  unforwarded: 'requests that the proxy passed to no server are played as if they had reached the store',
  pool: 'all pools behind the proxy are played as one store; requests to further pools',
  version: 'requests for one version of an object are played on the object itself',
  unserved: 'reads that failed or were redirected are played as if they had been served',
  partial: 'writes at an offset are played as puts that replace the object',
  site: 'the same path at another host counts as another object; requests to further hosts',
};
export type Doubt = keyof typeof DOUBTS;

/** Every log has a few reads that failed. */
const MIN_UNSERVED_SHARE = 0.01;
const MAX_EXAMPLES = 4;
/** A replay gives these answers, too. */
const REPLAYED = [304, 404, 410];
const VERSION = /\bversion[iI]d=(?!null\b)[^&]/;

/** Counts the requests that are left out, or played otherwise than they were logged. */
export class Doubts {
  readonly #found = new Map<Doubt, { count: number; readonly examples: Set<string> }>();
  #played = 0;
  #firstPool = '';

  add(doubt: Doubt, example = ''): void {
    const found = this.#found.get(doubt) ?? { count: 0, examples: new Set() };
    this.#found.set(doubt, found);
    found.count++;
    // Scanners send any bytes.
    if (found.examples.size < MAX_EXAMPLES && /^\w[\w.:?@ -]{0,60}$/.test(example)) found.examples.add(example);
  }

  played({ isCached, isUnforwarded, pool, target, query, status, method, firstByte }: LoggedRequest): void {
    this.#played++;
    if (isCached) this.add('cached');
    if (isUnforwarded) this.add('unforwarded');
    this.#firstPool ||= pool;
    if (pool !== '' && pool !== this.#firstPool) this.add('pool', pool);
    if (VERSION.test(target) || VERSION.test(query)) this.add('version');
    if (method === 'PUT' && firstByte > 0) this.add('partial');
    const isUnserved = status === 0 || (status >= 300 && !REPLAYED.includes(status));
    if (isUnserved && method !== 'POST') this.add('unserved', `status ${status}`);
  }

  notes(): readonly string[] {
    return [...this.#found].flatMap(([doubt, { count, examples }]) => {
      if (doubt === 'unserved' && count < MIN_UNSERVED_SHARE * this.#played) return [];
      const whole = doubt === 'unserved' || doubt === 'cached' ? ` of ${this.#played} requests` : '';
      return `${DOUBTS[doubt]}: ${count}${whole}${examples.size > 0 ? `, such as ${[...examples].join(', ')}` : ''}`;
    });
  }
}
