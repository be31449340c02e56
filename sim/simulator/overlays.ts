/**
 * Faults that lie over a healthy device for a while, in the order in which they started. The device underneath is
 * unchanged, so removing an overlay restores it exactly.
 */
export class Overlays<T> {
  /** The active overlays. Hot code reads the array directly; only `add` and `remove` may change it. */
  readonly active: T[] = [];
  /** Called when an overlay comes or goes, or changes its effect. */
  onChange = (): void => {};

  add(overlay: T): void {
    this.active.push(overlay);
    this.onChange();
  }

  /** Removes an overlay, if it is active. */
  remove(overlay: T): void {
    const index = this.active.indexOf(overlay);
    if (index >= 0) this.active.splice(index, 1);
    this.onChange();
  }
}
