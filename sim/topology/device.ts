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
