import { formatShortList } from '../../../../reports/answer/format.ts';
import { UserError } from '../../../base/errors.ts';
import { noticeIf } from '../../../input/notices.ts';
import type { ProxyEntry } from './proxied-request.ts';

/** A backend as a member of a pool. Requests that no backend took count for a member with an empty backend name. */
interface Member {
  readonly id: number;
  readonly pool: string | undefined;
  readonly backend: string;
  requests: number;
}

/** Caps the memory for URL folders, since a site may have a folder for each user. */
const MAX_FOLDERS = 100_000;

/**
 * Sorts the requests of a log into backend pools. If the log names no pools, backends belong together if they serve the
 * same top-level URL folder of the same site, and the pool is named after one of its backends.
 */
export class Pools {
  readonly #members = new Map<string, Member>();
  readonly #parents = new Map<string, string>();
  readonly #servedBy = new Map<string, string>();

  /** Counts a request, and returns the id of the pool member that served it. */
  add({ pool, attempts }: ProxyEntry, host: string, target: string): number {
    const peer =
      pool === undefined ? this.#mergeBackendsOfFolder(host + (/^\/[^/?]*\//.exec(target)?.[0] ?? ''), attempts) : '';
    const backend = attempts[0]?.backend ?? peer;
    const key = `${pool} ${backend}`;
    const member = this.#members.get(key) ?? { id: this.#members.size, pool, backend, requests: 0 };
    if (member.requests++ === 0) this.#members.set(key, member);
    return member.id;
  }

  /**
   * Chooses the pool to analyse, and returns the ids of its members; undefined if the log has no backends.
   *
   * @param wanted - The name of a pool or of one of its backends. The default is the busiest pool with several
   * backends.
   */
  choose(wanted: string | undefined) {
    // Under a hash policy, no two backends may ever share a folder. All backends then form one pool.
    const nameOf = ({ pool, backend }: Member) => pool ?? (this.#parents.size === 0 ? '' : this.#rootOf(backend));
    const pools = Array.from(Map.groupBy(this.#members.values(), nameOf), ([name, members]) => ({
      name,
      ids: new Set(members.map(({ id }) => id)),
      backends: members.map(({ backend }) => backend).filter(Boolean),
      requests: members.reduce((sum, { requests }) => sum + requests, 0),
    }))
      .filter(({ backends }) => backends.length > 0)
      .sort((a, b) => b.requests - a.requests);
    if (pools.length === 0) return undefined;
    const found =
      wanted === undefined
        ? (pools.find(({ backends }) => backends.length > 1) ?? pools[0])
        : pools.find(({ name, backends }) => name === wanted || backends.includes(wanted));
    const others = pools.filter((pool) => pool !== found).map(({ name }) => name);
    if (found === undefined)
      throw new UserError(
        `--pool: found '${wanted}'; accepted: a pool or a backend of the log: ${formatShortList(others)}`,
      );
    const facts = { pool: found.name, others };
    return {
      ids: found.ids,
      notices: noticeIf(others.length > 0, 'other-pools', facts, wanted ? 'detail' : 'decisive'),
    };
  }

  /** Puts the backends that serve the same URL folder into one pool, and returns one of them. */
  #mergeBackendsOfFolder(folder: string, attempts: ProxyEntry['attempts']): string {
    for (const { backend } of attempts) {
      const known = this.#servedBy.get(folder);
      const own = this.#rootOf(backend);
      const other = this.#rootOf(known ?? backend);
      if (known === undefined && this.#servedBy.size < MAX_FOLDERS)
        this.#servedBy.set(structuredClone(folder), structuredClone(own));
      if (own !== other) this.#parents.set(own, other);
    }
    return this.#servedBy.get(folder) ?? '';
  }

  #rootOf(backend: string): string {
    const parent = this.#parents.get(backend);
    return parent === undefined ? backend : this.#rootOf(parent);
  }
}
