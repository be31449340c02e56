import { lastOf } from '../../collections.ts';
import { SAME_INSTANT_MS } from '../check.ts';
import type { KeyWatch } from './key-watch.ts';

/** Stands for the checksum of an empty object, which is 0 and would mean unknown. */
export const EMPTY = -1;

/** A version that surely existed: acknowledged, or returned by a read. */
export interface KnownVersion {
  readonly generation: number;
  /** 0: unknown (a copy or a put of a range that was not read yet), or deleted. */
  readonly checksum: number;
  readonly deleted: boolean;
  /** Reads that start later must see it or a newer one. */
  readonly sinceMs: number;
  /** Acknowledged to its writer, not only read. */
  readonly acknowledged: boolean;
}

/** Versions remembered of one key. A read older than all of them is not judged. */
const VERSIONS = 24;
/** Writes of unknown outcome remembered of one key. */
const UNKNOWNS = 24;

/** The possible and certain versions of one key, derived from the answers to clients. */
export class KeyHistory {
  /** Cached by `WatchedKeys`: the key's watch, if linearizability is checked for it. */
  watch: KeyWatch | undefined = undefined;
  /** Cached by `WatchedKeys`: the key is not in its sample, and never will be. */
  unsampled = false;
  /** Operations on the key since then. */
  unsampledOperations = 0;
  /** A write is in doubt, and its blocks may be in any partition. */
  scattered = false;
  /** Oldest first; generations rise. */
  readonly #versions: KnownVersion[] = [];
  /** The last of them, which nearly every operation reads: saves access to the rest of the history. */
  #newest: KnownVersion | undefined = undefined;
  readonly #unknownPuts: number[] = [];
  #forgotten = false;
  #unknownDeletes = 0;
  #forgottenPuts = false;

  get newest(): KnownVersion | undefined {
    return this.#newest;
  }

  /** The newest version that was acknowledged to its writer. */
  get acknowledged(): KnownVersion | undefined {
    return this.#versions.findLast((version) => version.acknowledged);
  }

  /** The version that was the newest at a revision of the metadata; 'forgotten' when only newer ones are remembered. */
  atRevision(revision: number): KnownVersion | 'none' | 'forgotten' {
    const version = this.#versions.findLast(({ generation }) => generation <= revision);
    return version ?? (this.#forgotten ? 'forgotten' : 'none');
  }

  /** A write of unknown outcome may have made a version. */
  get mayBeWritten(): boolean {
    return this.#forgottenPuts || this.#unknownPuts.length > 0;
  }

  /** A delete of unknown outcome may take effect at any later time. */
  get mayBeDeleted(): boolean {
    return this.#unknownDeletes > 0;
  }

  /** A write of unknown outcome had this content, so such a version may exist. */
  mayHold(checksum: number): boolean {
    return this.#forgottenPuts || this.#unknownPuts.includes(checksum);
  }

  /** The version of a generation, if it is remembered. */
  version(generation: number): KnownVersion | undefined {
    if (this.#newest?.generation === generation) return this.#newest;
    for (let i = this.#versions.length - 1; i >= 0; i--) {
      const version = this.#versions[i];
      if (version !== undefined && version.generation <= generation) {
        return version.generation === generation ? version : undefined;
      }
    }
    return undefined;
  }

  /** True if some remembered version has this content. */
  held(checksum: number): boolean {
    return this.#versions.some((version) => version.checksum === checksum && !version.deleted);
  }

  /**
   * Whether a get called at `calledMs` returned the newest acknowledged version, which was certain by then. Nearly all
   * do, and need no further checks.
   */
  isPlainGet(generation: number, checksum: number, calledMs: number): boolean {
    const newest = this.#newest;
    if (newest === undefined || newest.generation !== generation || newest.checksum !== checksum) return false;
    return checksum !== 0 && newest.acknowledged && isCertain(newest, calledMs);
  }

  /** False where the generation may be one of those that were forgotten. */
  remembers(generation: number): boolean {
    return !this.#forgotten || generation >= (this.#versions[0]?.generation ?? 0);
  }

  /**
   * The newest version that was certain before `calledMs`, which an operation called then must see; 'forgotten'
   * when only newer ones are remembered.
   */
  floor(calledMs: number): KnownVersion | 'none' | 'forgotten' {
    if (this.#newest !== undefined && isCertain(this.#newest, calledMs)) return this.#newest;
    for (let i = this.#versions.length - 1; i >= 0; i--) {
      const version = this.#versions[i];
      if (version !== undefined && isCertain(version, calledMs)) return version;
    }
    return this.#forgotten ? 'forgotten' : 'none';
  }

  /** A version newer than `generation` that deleted the key, if one is known. */
  deletedAfter(generation: number): boolean {
    return this.#versions.some((version) => version.deleted && version.generation > generation);
  }

  /** A version was acknowledged or read. Keeps what is already known, unless it becomes more certain. */
  learn(version: KnownVersion): void {
    let place = this.#versions.length;
    while (place > 0 && (this.#versions[place - 1]?.generation ?? 0) >= version.generation) place--;
    const same = this.#versions[place];
    if (same === undefined || same.generation !== version.generation) {
      this.#versions.splice(place, 0, version);
    } else if (version.acknowledged && !same.acknowledged) {
      const checksum = version.deleted ? 0 : version.checksum || same.checksum;
      this.#versions[place] = { ...version, checksum, sinceMs: same.sinceMs };
    } else if (same.checksum === 0 && !same.deleted) {
      this.#versions[place] = { ...same, checksum: version.checksum };
    }
    if (this.#versions.length > VERSIONS) {
      this.#versions.shift();
      this.#forgotten = true;
    }
    this.#newest = lastOf(this.#versions);
  }

  /** A write ended with unknown outcome. Checksum 0: its content is unknown, too. */
  doubtPut(checksum: number): void {
    if (checksum !== 0 && this.#unknownPuts.length < UNKNOWNS) this.#unknownPuts.push(checksum);
    else this.#forgottenPuts = true;
  }

  doubtDelete(): void {
    this.#unknownDeletes++;
  }
}

function isCertain(version: KnownVersion, calledMs: number): boolean {
  return version.sinceMs < calledMs - SAME_INSTANT_MS;
}
