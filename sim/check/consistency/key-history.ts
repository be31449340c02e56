import { lastOf } from '../../base/collections.ts';
import { TIME_TOLERANCE_MS } from '../check.ts';
import type { LinearizabilityMonitor } from './linearizability-monitor.ts';

/** A sentinel for the checksum of an empty object. Its real checksum is 0, which here means unknown. */
export const EMPTY_CHECKSUM_SENTINEL = -1;

/** A version that surely existed: acknowledged, or returned by a read. */
export interface KnownVersion {
  readonly generation: number;
  /** The content's checksum; 0 for a deletion, or if it is unknown because a copy or ranged put was not read yet. */
  readonly checksum: number;
  readonly deleted: boolean;
  /** The time at which the version became certain. Reads that start later must see it or a newer one. */
  readonly sinceMs: number;
  /** True if the version was acknowledged to its writer; false if it was only seen by a read. */
  readonly acknowledged: boolean;
}

/** The number of versions that are remembered per key. A read older than all of them is not judged. */
const VERSIONS = 24;
/** The number of puts of unknown outcome whose checksums are remembered per key. */
const UNKNOWNS = 24;

/** The possible and certain versions of one key, derived from the answers to clients. */
export class ObservedKeyHistory {
  /** The key's linearizability monitor, if it has one. `MonitoredKeys` caches it here. */
  monitor: LinearizabilityMonitor | undefined = undefined;
  /** True once the key is known to be outside the sample that is checked for linearizability. */
  unsampled = false;
  /** The number of operations since the key was found to be outside the sample, used to detect hot keys. */
  unsampledOperations = 0;
  /** True once a write of the key has an unknown outcome, since that write's blocks may be in any partition. */
  scattered = false;
  /** The remembered versions of the key, in ascending order of generation. */
  readonly #versions: KnownVersion[] = [];
  /** Caches the newest version, which is all that most operations need. */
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

  /** Whether a write of unknown outcome may have created a version of the key. */
  get mayBeWritten(): boolean {
    return this.#forgottenPuts || this.#unknownPuts.length > 0;
  }

  /** Whether the key had a delete of unknown outcome, which may take effect at any later time. */
  get mayBeDeleted(): boolean {
    return this.#unknownDeletes > 0;
  }

  /** Whether a write of unknown outcome may have created a version with this checksum. */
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
   * gets do, and need no further checks.
   */
  isPlainGet(generation: number, checksum: number, calledMs: number): boolean {
    const newest = this.#newest;
    if (newest === undefined || newest.generation !== generation || newest.checksum !== checksum) return false;
    return checksum !== 0 && newest.acknowledged && isCertain(newest, calledMs);
  }

  /** False if the generation is older than all remembered versions and may have been dropped from the history. */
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

  /** Whether a deletion newer than `generation` is known. */
  deletedAfter(generation: number): boolean {
    return this.#versions.some((version) => version.deleted && version.generation > generation);
  }

  /** Records a version that was acknowledged or read. A known version is only updated with new information. */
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

  /** Records a put of unknown outcome. A checksum of 0 means that its content is unknown too. */
  doubtPut(checksum: number): void {
    if (checksum !== 0 && this.#unknownPuts.length < UNKNOWNS) this.#unknownPuts.push(checksum);
    else this.#forgottenPuts = true;
  }

  doubtDelete(): void {
    this.#unknownDeletes++;
  }
}

function isCertain(version: KnownVersion, calledMs: number): boolean {
  return version.sinceMs < calledMs - TIME_TOLERANCE_MS;
}
