import { clipOf, longestDurationMs, type Shot, type Subject } from '../motion/clip.ts';
import { eventTimes, restingMs } from '../motion/moments.ts';
import { nodeCard } from '../motion/node-card.ts';
import type { AnimationPanel } from '../motion/scene.ts';
import { clusterPlayerHtml, type Selected, timeDependentParts } from '../motion/stage.ts';

/** The real time that playing a whole run takes. */
const PLAY_MS = 14_000;
/** Long runs of two variants may differ in length by far, and would then need too many steps. */
const MAX_STEPS = 200;
const ARROWS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 };

/** The selected node. If the tile of a host or rack was selected, this is its busiest node. */
export interface Selection extends Selected {
  readonly name: string;
  readonly atMs: number;
}

/** Callbacks for the reader's actions. They do not fire when the page's own code seeks or selects. */
export interface PlayerHooks {
  onSelect?(selection: Selection | null): void;
  /** Reports a time on the axis of the record's series, so never one of a long run's data. */
  onTime?(atMs: number): void;
  onDraw?(): void;
  onSubject?(subject: Subject): void;
  /** Returns extra controls for the card of the selected node. */
  actions?(selection: Selection): Node;
}

/** Plays the films of one or two runs in step, inside the given element. */
export class Player {
  readonly #element: HTMLElement;
  readonly #hooks: PlayerHooks;
  #reels: readonly AnimationPanel[] = [];
  #subject: Subject = 'load';
  /** The time on the axis of the record's series, and on that of a long run's data. */
  readonly #times: { run?: number; long?: number } = {};
  #widthPx = 0;
  #selected: Selected | null = null;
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

  get shot(): Shot {
    return { subject: this.#subject, atMs: this.#times[this.#axis] ?? restingMs(this.#films, this.#subject) };
  }

  /** Shows these films. What `shot` leaves out stays as it is. */
  show(reels: readonly AnimationPanel[], { subject = this.#subject, atMs }: Partial<Shot> = {}): void {
    this.stop();
    this.#reels = reels;
    this.#subject = reels.every(({ film }) => film.data !== null) ? subject : 'load';
    if (atMs !== undefined) this.#times[this.#axis] = atMs;
    this.#element.innerHTML = clusterPlayerHtml(reels, this.shot).text;
    this.#draw();
  }

  /** Replaces the films with longer recordings of the same runs, without rebuilding the controls. */
  update(reels: readonly AnimationPanel[], atMs: number): void {
    if (this.#reels.length === 0) return this.show(reels, { atMs });
    this.#reels = reels;
    this.seek(atMs);
  }

  /** Goes to a time on the axis of the record's series. */
  seek(atMs: number): void {
    this.#times.run = atMs;
    this.#draw();
  }

  /** Leaves the data of a long run, where times of the record's series cannot be seen. */
  showRunAxis(): void {
    if (this.#axis === 'long') this.#switchTo('load');
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#find('[data-clock="play"]')?.setAttribute('aria-pressed', 'false');
  }

  get #films() {
    return this.#reels.map(({ film }) => film);
  }

  get #axis(): 'run' | 'long' {
    return this.#films.some((film) => clipOf(film, this.#subject) !== film) ? 'long' : 'run';
  }

  get #clock() {
    const clips = this.#films.map((film) => clipOf(film, this.#subject));
    const endMs = longestDurationMs(clips);
    const frameMs = Math.max(endMs / MAX_STEPS, Math.min(...clips.map((clip) => clip.frameMs)));
    const last = Math.ceil(endMs / frameMs - 1e-9) - 1;
    return { frameMs, endMs, frame: Math.min(last, Math.floor(this.shot.atMs / frameMs)), last };
  }

  get #selection(): Selection | null {
    if (this.#selected === null) return null;
    const { side, id } = this.#selected;
    const film = this.#reels[side]?.film;
    const node = (this.#subject === 'data' ? film?.data : film)?.nodes.find((each) => each.id === id);
    return node === undefined ? null : { side, id, name: node.name, atMs: this.shot.atMs };
  }

  #goToFrame(frame: number): void {
    const { frameMs, endMs } = this.#clock;
    this.#hasMoved = true;
    this.#goTo(Math.min(endMs, (frame + 0.5) * frameMs));
  }

  #goTo(atMs: number): void {
    this.#times[this.#axis] = atMs;
    this.#draw();
    if (this.#axis === 'run') this.#hooks.onTime?.(atMs);
  }

  #switchTo(subject: Subject): void {
    this.show(this.#reels, { subject });
    this.#hooks.onSubject?.(subject);
  }

  /** Until the reader has chosen a time, each subject opens at its own most telling moment. */
  #onSwitch(subject: Subject): void {
    if (subject === this.#subject) return;
    this.#switchTo(subject);
    if (!this.#hasMoved) this.#goTo(restingMs(this.#films, subject));
    this.#element.querySelector<HTMLElement>(`[data-subject="${subject}"]`)?.focus();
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
    const { frameMs, frame, last } = this.#clock;
    const frames = eventTimes(this.#films, this.#subject).map((atMs) => Math.floor(atMs / frameMs));
    this.stop();
    this.#goToFrame(
      isForward ? (frames.find((each) => each > frame) ?? last) : (frames.findLast((each) => each < frame) ?? 0),
    );
  }

  #onClick(target: Element): void {
    const tile = target.closest('.tile');
    const control = target.getAttribute('data-clock');
    const subject = target.getAttribute('data-subject');
    if (tile !== null) this.#selectTile(tile);
    else if (subject === 'load' || subject === 'data') this.#onSwitch(subject);
    else if (control === 'play' || target.closest('.panels')) this.#togglePlayback();
    else if (control !== null) this.#stepToEvent(control === 'next');
  }

  #selectTile(tile: Element): void {
    const side = Number(tile.closest('.panel')?.getAttribute('data-side'));
    const id = tile.getAttribute('data-node');
    this.stop();
    this.#selected = id === null || tile.matches('.selected') ? null : { side, id };
    this.#draw();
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
    this.#hooks.onDraw?.();
    // A hidden element has no width but may still be printed, so the last known width is kept.
    this.#widthPx = this.#element.clientWidth || this.#widthPx;
    if (this.#reels.length === 0 || this.#widthPx === 0) return;
    const focused = this.#findTiles().findIndex((tile) => tile.matches(':focus'));
    const parts = timeDependentParts(this.#reels, this.shot, this.#widthPx, this.#selected);
    for (const [name, part] of Object.entries(parts)) this.#fillPart(name, part.text);
    // All tiles together are one tab stop. The arrow keys move between them.
    for (const [i, tile] of this.#findTiles().entries()) {
      const ariaPressed = String(tile.matches('.selected'));
      Object.assign(tile, { role: 'button', ariaPressed, tabIndex: i === Math.max(0, focused) ? 0 : -1 });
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
    this.#fillPart('card', nodeCard(film, selection.id, this.shot)?.text ?? '');
    if (this.#hooks.actions) this.#find('.actions')?.replaceChildren(this.#hooks.actions(selection));
  }

  #fillPart(part: string, markup: string): void {
    const place = this.#find(`[data-part="${part}"]`);
    if (place) place.innerHTML = markup;
  }

  #findTiles(): SVGElement[] {
    return [...this.#element.querySelectorAll<SVGElement>('.tile')];
  }

  #find(selector: string): Element | null {
    return this.#element.querySelector(selector);
  }
}
