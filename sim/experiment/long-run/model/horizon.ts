/** How far a long run reaches, by what has happened so far. */
export class Horizon {
  lastFaultMs = 0;
  /** When a fault last began or ended, a byte moved, or redundancy changed. */
  lastChangeMs = 0;
  readonly #durationMs: number;
  readonly #windowMs: number;
  #writtenBytes = 0;
  #underReplicated = 0;

  constructor(durationMs: number, windowMs: number) {
    this.#durationMs = durationMs;
    this.#windowMs = windowMs;
  }

  /** Covers the duration, all changes, and one window's length past a fault that comes after the duration. */
  get servedMs(): number {
    const { lastChangeMs, lastFaultMs } = this;
    return Math.max(lastChangeMs, lastFaultMs < this.#durationMs ? this.#durationMs : lastFaultMs + this.#windowMs);
  }

  onFault(nowMs: number): void {
    this.lastFaultMs = nowMs;
    this.lastChangeMs = nowMs;
  }

  note(nowMs: number, writtenBytes: number, underReplicated: number): void {
    if (writtenBytes !== this.#writtenBytes || underReplicated !== this.#underReplicated) this.lastChangeMs = nowMs;
    this.#writtenBytes = writtenBytes;
    this.#underReplicated = underReplicated;
  }
}
