import { formatSome } from '../../../../reports/answer/format.ts';
import { groupBy } from '../../../collections.ts';
import { UserError } from '../../../experiment/user-error.ts';
import { noticeIf } from '../../../input/notices.ts';
import type { ProxyEntry } from './proxied-request.ts';

/** A backend in a pool. Requests that no backend took have a member without one. */
interface Member {
  readonly id: number;
  readonly pool: string | undefined;
  readonly backend: string;
  requests: number;
}

/** A site may have a folder for each user. */
const MAX_FOLDERS = 100_000;

/**
 * Sorts the requests of a log into pools. If the log names none, backends belong together if they serve the same first
 * folder of the same site, and one of them lends the pool its name.
 */
export class Pools {
  readonly #members = new Map<string, Member>();
  readonly #parents = new Map<string, string>();
  readonly #servedBy = new Map<string, string>();

  /** Counts a request, and gives the id of its member. */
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
   * The ids of a pool's members; undefined if the log has no backends.
   *
   * @param wanted - A pool or one of its backends; by default the busiest pool that has several.
   */
  choose(wanted: string | undefined) {
    // Under a hash, no two backends may share a folder.
    const nameOf = ({ pool, backend }: Member) => pool ?? (this.#parents.size === 0 ? '' : this.#rootOf(backend));
    const pools = Array.from(groupBy(this.#members.values(), nameOf), ([name, members]) => ({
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
      throw new UserError(`--pool: found '${wanted}'; accepted: a pool or a backend of the log: ${formatSome(others)}`);
    const facts = { pool: found.name, others };
    return {
      ids: found.ids,
      notices: noticeIf(others.length > 0, 'other-pools', facts, wanted ? 'detail' : 'decisive'),
    };
  }

  /** Gives a backend that serves the folder. */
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
