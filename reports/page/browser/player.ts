import { eventTimes, momentOfLargestDifference } from '../motion/moments.ts';
import { nodeCard } from '../motion/node-card.ts';
import type { Reel } from '../motion/scene.ts';
import { clusterPlayerHtml, timeDependentParts } from '../motion/stage.ts';
import { longestDurationMs } from '../motion/timeline.ts';

/** The real time that playing a whole run takes. */
const PLAY_MS = 14_000;
const ARROWS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 };

/** The selected node. If the tile of a host or rack was selected, this is its busiest node. */
export interface Selection {
  /** The index of the panel that shows the node. */
  readonly side: number;
  readonly id: string;
  readonly name: string;
  readonly atMs: number;
}

/** Callbacks for the reader's actions. They do not fire when the page's own code seeks or selects. */
export interface PlayerHooks {
  onSelect?(selection: Selection | null): void;
  onTime?(atMs: number): void;
  /** Returns extra controls for the card of the selected node. */
  actions?(selection: Selection): Node;
}

/** Plays the films of one or two runs in step, inside the given element. */
export class Player {
  readonly #element: HTMLElement;
  readonly #hooks: PlayerHooks;
  #reels: readonly Reel[] = [];
  #atMs = 0;
  #widthPx = 0;
  #selected: Pick<Selection, 'side' | 'id'> | null = null;
  #timer: ReturnType<typeof setInterval> | undefined;
  #hasMoved = false;

  constructor(element: HTMLElement, hooks: PlayerHooks = {}) {
    this.#element = element;
    this.#hooks = hooks;
    element.addEventListener('click', ({ target }) => target instanceof Element && this.#onClick(target));
    element.addEventListener('keydown', (event) => this.#onKeyDown(event));
    // Playback stops on a press, because an element that is redrawn before the release gets no click event.
    element.addEventListener('pointerdown', ({ target }) => {
      if (target instanceof Element && target.closest('.tile, .node-card, input')) this.stop();
    });
    element.addEventListener('input', ({ target }) => {
      if (target instanceof HTMLInputElement && target.matches('.timeline input'))
        this.#goToFrame(target.valueAsNumber);
    });
    new ResizeObserver(() => {
      if (element.clientWidth !== this.#widthPx) requestAnimationFrame(() => this.#draw());
    }).observe(element);
  }

  get atMs(): number {
    return this.#atMs;
  }

  show(reels: readonly Reel[], atMs = momentOfLargestDifference(reels.map(({ film }) => film))): void {
    this.stop();
    this.#reels = reels;
    this.#element.innerHTML = clusterPlayerHtml(reels, atMs).text;
    this.seek(atMs);
  }

  /** Replaces the films with longer recordings of the same runs, without rebuilding the controls. */
  update(reels: readonly Reel[], atMs: number): void {
    if (this.#reels.length === 0) return this.show(reels, atMs);
    this.#reels = reels;
    this.seek(atMs);
  }

  seek(atMs: number): void {
    this.#atMs = atMs;
    this.#draw();
  }

  select(node: Pick<Selection, 'side' | 'id'> | null): void {
    this.#selected = node;
    this.#draw();
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#find('[data-clock="play"]')?.setAttribute('aria-pressed', 'false');
  }

  get #clock() {
    const films = this.#reels.map(({ film }) => film);
    const frameMs = Math.min(...films.map((film) => film.frameMs));
    const endMs = longestDurationMs(films);
    return { films, frameMs, endMs, frame: Math.floor(this.#atMs / frameMs), last: Math.ceil(endMs / frameMs) - 1 };
  }

  get #selection(): Selection | null {
    if (this.#selected === null) return null;
    const { side, id } = this.#selected;
    const node = this.#reels[side]?.film.nodes.find((each) => each.id === id);
    return node === undefined ? null : { side, id, name: node.name, atMs: this.#atMs };
  }

  #goToFrame(frame: number): void {
    const { frameMs, endMs } = this.#clock;
    this.#hasMoved = true;
    this.seek(Math.min(endMs, (frame + 0.5) * frameMs));
    this.#hooks.onTime?.(this.#atMs);
  }

  /**
   * Starts or stops playback. The first playback begins at time 0, because the page opens at a moment late in the run.
   */
  #togglePlayback(): void {
    if (this.#timer !== undefined) return this.stop();
    const { frame, last } = this.#clock;
    if (!this.#hasMoved || frame >= last) this.#goToFrame(0);
    const advance = () => (this.#clock.frame < last ? this.#goToFrame(this.#clock.frame + 1) : this.stop());
    this.#timer = setInterval(advance, PLAY_MS / (last + 1));
    this.#find('[data-clock="play"]')?.setAttribute('aria-pressed', 'true');
  }

  #stepToEvent(isForward: boolean): void {
    const { films, frameMs, frame, last } = this.#clock;
    const frames = eventTimes(films).map((atMs) => Math.floor(atMs / frameMs));
    this.stop();
    this.#goToFrame(
      isForward ? (frames.find((each) => each > frame) ?? last) : (frames.findLast((each) => each < frame) ?? 0),
    );
  }

  #onClick(target: Element): void {
    const tile = target.closest('.tile');
    const control = target.getAttribute('data-clock');
    if (tile !== null) this.#selectTile(tile);
    else if (control === 'play' || target.closest('.panels')) this.#togglePlayback();
    else if (control !== null) this.#stepToEvent(control === 'next');
  }

  #selectTile(tile: Element): void {
    const side = Number(tile.closest('.panel')?.getAttribute('data-side'));
    const node = this.#reels[side]?.film.nodes[Number(tile.getAttribute('data-node'))];
    this.stop();
    this.select(node === undefined || tile.getAttribute('aria-pressed') === 'true' ? null : { side, id: node.id });
    this.#find('.node-card')?.scrollIntoView({ block: 'nearest' });
    this.#hooks.onSelect?.(this.#selection);
  }

  #onKeyDown(event: KeyboardEvent): void {
    const { target, key } = event;
    if (!(target instanceof SVGElement && target.matches('.tile'))) return;
    const tiles = this.#findTiles();
    const step = ARROWS[key];
    if (step !== undefined) tiles[tiles.indexOf(target) + step]?.focus();
    else if (key === 'Enter' || key === ' ') this.#selectTile(target);
    else return;
    event.preventDefault();
  }

  #draw(): void {
    // A hidden element has no width but may still be printed, so the last known width is kept.
    this.#widthPx = this.#element.clientWidth || this.#widthPx;
    if (this.#reels.length === 0 || this.#widthPx === 0) return;
    const focused = this.#findTiles().findIndex((tile) => tile.matches(':focus'));
    for (const [name, part] of Object.entries(timeDependentParts(this.#reels, this.#atMs, this.#widthPx)))
      this.#fillPart(name, part.text);
    // All tiles together are one tab stop. The arrow keys move between them.
    for (const [i, tile] of this.#findTiles().entries()) {
      Object.assign(tile, { role: 'button', ariaPressed: 'false', tabIndex: i === Math.max(0, focused) ? 0 : -1 });
      if (i === focused) tile.focus({ preventScroll: true });
    }
    const { frame, last } = this.#clock;
    const ariaValueText = this.#find('[data-part="moment"]')?.textContent;
    Object.assign(this.#find('.timeline input') ?? {}, { max: last, value: frame, ariaValueText });
    this.#drawCard();
  }

  #drawCard(): void {
    const selection = this.#selection;
    const film = selection && this.#reels[selection.side]?.film;
    this.#find('.node-card')?.toggleAttribute('hidden', !film);
    if (!film) return;
    const index = film.nodes.findIndex(({ id }) => id === selection.id);
    const place = film.blocks.flatMap(({ tiles }) => tiles).findIndex(({ nodes }) => nodes.includes(index));
    this.#findTiles(`[data-side="${selection.side}"]`)[place]?.setAttribute('aria-pressed', 'true');
    this.#fillPart('card', nodeCard(film, index, this.#atMs)?.text ?? '');
    if (this.#hooks.actions) this.#find('.actions')?.replaceChildren(this.#hooks.actions(selection));
  }

  #fillPart(part: string, markup: string): void {
    const place = this.#find(`[data-part="${part}"]`);
    if (place) place.innerHTML = markup;
  }

  #findTiles(within = ''): SVGElement[] {
    return [...this.#element.querySelectorAll<SVGElement>(`${within} .tile`)];
  }

  #find(selector: string): Element | null {
    return this.#element.querySelector(selector);
  }
}
