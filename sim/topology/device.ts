export interface Device {
  /** What its operators call it, such as `osd.5`. */
  readonly name: string;
  /** Its share of the data, in proportion to the others'; Ceph gives TiB. */
  readonly weight: number;
  readonly root: string;
  readonly host: string;
  /** '' where the cluster has none. */
  readonly rack: string;
  readonly zone: string;
  /** Ceph's device class, such as `ssd`; '' where the file doesn't say. */
  readonly deviceClass: string;
  /** Absent where the file doesn't say. */
  readonly capacityBytes?: number | undefined;
  readonly usedBytes?: number | undefined;
}

/** What a file says about a cluster. */
export interface Listing {
  readonly devices: readonly Device[];
  /** How it stores data, where the file says so, by the names of a scenario's fields. */
  readonly settings?: {
    readonly replication?: number;
    readonly code?: string | undefined;
    readonly writeQuorum?: number;
    readonly partitions?: number;
  };
  /** What the file holds that was left out or may mislead. */
  readonly warnings?: readonly string[];
}

/** The output of one tool. */
export interface ListingFormat {
  /** The command that prints it. */
  readonly name: string;
  readonly signature: RegExp;
  /** @throws InputError */
  read(text: string): Listing;
}

export const TIB = 1024 * 1024 * 1024 * 1024;

/** A device of which a listing says only this much. By default it is named after its host, and weighs its TiB. */
export function deviceOn(host: string, known: Partial<Device>): Device {
  const weight = (known.capacityBytes ?? 0) / TIB;
  return { name: host, host, weight, root: '', zone: '', rack: '', deviceClass: '', ...known };
}

export function leftOut(names: readonly string[], why: string): string[] {
  return names.length === 0 ? [] : [`left out, since ${why}: ${names.join(', ')}`];
}
