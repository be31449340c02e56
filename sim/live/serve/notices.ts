import type { StoreEvent } from '../../store/events.ts';

const PROGRESS_EVERY_MS = 2_000;

/** Turns a node's events into the lines of the log. Moves and losses come by the hundred, and are counted. */
export class Notices {
  readonly #log: (line: string) => void;
  readonly #counts = new Map<string, { count: number; firstReason: string | undefined }>();

  constructor(log: (line: string) => void) {
    this.#log = log;
  }

  onEvent(event: StoreEvent): void {
    switch (event.kind) {
      case 'election':
        return this.#log(`leads in term ${event.term}`);
      case 'node-state':
        return this.#log(`${event.node} is ${event.liveness}, ${event.membership}: ${event.why}`);
      case 'decision':
        if (event.by === 'inventory') this.#count(`inventory (${event.chose})`, `${event.subject}: ${event.why}`);
        else if (event.partition === undefined && !event.isAtRest)
          this.#log(`${event.by} (${event.subject}): ${event.chose}; ${event.why}`);
        return;
      case 'move-started':
        return this.#count(`moves started (${event.cause})`, `partition ${event.partition}: ${event.why}`);
      case 'move-ended':
        return this.#count(`moves ${event.outcome}`);
      case 'corruption':
        return this.#count(`corrupt blocks found (${event.found})`);
      case 'unreadable':
        return this.#count('blocks that stay unreadable');
      case 'lost':
        return this.#count('BLOCKS LOST');
    }
  }

  flush(): void {
    const parts = [...this.#counts].map(([what, { count, firstReason }]) => {
      const reason = firstReason === undefined ? '' : ` (${count > 1 ? 'first for ' : ''}${firstReason})`;
      return `${what}: ${count}${reason}`;
    });
    if (parts.length > 0) this.#log(parts.join(', '));
    this.#counts.clear();
  }

  #count(what: string, reason?: string): void {
    if (this.#counts.size === 0) setTimeout(() => this.flush(), PROGRESS_EVERY_MS);
    const { count, firstReason } = this.#counts.get(what) ?? { count: 0, firstReason: reason };
    this.#counts.set(what, { count: count + 1, firstReason });
  }
}
