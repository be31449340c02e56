import { html } from '../html.ts';
import { ANIMATION_MODES, type AnimationMode, longestDurationMs, type PlayerPosition } from '../motion/clip.ts';
import { defaultPlayheadMs, eventTimes } from '../motion/moments.ts';
import { nodeCard } from '../motion/node-card.ts';
import type { AnimationPanel } from '../motion/scene.ts';
import { clusterPlayerHtml, timeDependentParts } from '../motion/stage.ts';

/** The wall-clock duration of the playback of a whole run. */
const PLAY_MS = 14_000;
/** A short window plays at least this fast. */
const MAX_FRAME_MS = 700;
/** The maximum number of playback frames. Two long runs of very different lengths would otherwise need too many. */
const MAX_STEPS = 512;
const ARROWS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 };

/** The selected node. If the tile of a host or rack was selected, this is its busiest node. */
export interface NodeSelectEvent {
  /** The index of the first panel that has the node. */
  readonly side: number;
  readonly id: string;
  readonly name: string;
  readonly atMs: number;
}

/** Callbacks for the reader's actions. They do not fire when the page's own code seeks or selects. */
export interface PlayerHooks {
  onSelect?(selection: NodeSelectEvent | null): void;
  /** Called when the reader seeks to a time. */
  onTime?(atMs: number): void;
  onSubject?(subject: AnimationMode): void;
  /** Returns extra controls for the card of the selected node. */
  actions?(selection: NodeSelectEvent): Node;
}

/** Plays the animations of one or two runs in sync, inside the given element. */
export class Player {
  readonly #element: HTMLElement;
  readonly #hooks: PlayerHooks;
  #panels: readonly AnimationPanel[] = [];
  #subject: AnimationMode = 'load';
  #atMs: number | undefined;
  #window: PlayerPosition['window'];
  #widthPx = 0;
  /** The id of the selected node. */
  #selected: string | undefined;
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

  get position(): PlayerPosition {
    return {
      subject: this.#subject,
      atMs: this.#atMs ?? defaultPlayheadMs(this.#animations, this.#subject, this.#window),
      window: this.#window,
    };
  }

  /** Shows these animations. The subject and the time stay as they are, unless the second argument sets them. */
  show(panels: readonly AnimationPanel[], { subject = this.#subject, atMs }: Partial<PlayerPosition> = {}): void {
    this.stop();
    this.#panels = panels;
    this.#subject = panels.every(({ film }) => film.data) ? subject : 'load';
    this.#atMs = atMs ?? this.#atMs;
    this.#element.innerHTML = clusterPlayerHtml(panels, this.position).text;
    this.#draw();
  }

  /** Replaces the animations with longer recordings of the same runs, without rebuilding the controls. */
  update(panels: readonly AnimationPanel[], atMs: number): void {
    if (this.#panels.length === 0) return this.show(panels, { atMs });
    this.#panels = panels;
    this.#atMs = atMs;
    this.#draw();
  }

  /** Shows the selection of a report. Without a time, the player stands at the moment that shows most of the window. */
  follow({ atMs, window, node }: { atMs: number | undefined; window: PlayerPosition['window']; node: string }): void {
    this.#hasMoved &&= atMs !== undefined;
    this.#atMs = atMs;
    this.#window = window;
    this.#selected = node || undefined;
    this.#draw();
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#find('[data-clock="play"]')?.setAttribute('aria-pressed', 'false');
  }

  get #animations() {
    return this.#panels.map(({ film }) => film);
  }

  get #clock() {
    const endMs = longestDurationMs(this.#animations);
    const frameMs = Math.max(endMs / MAX_STEPS, Math.min(...this.#animations.map((each) => each.frameMs)));
    const last = Math.ceil(endMs / frameMs - 1e-9) - 1;
    const frameAt = (atMs: number) => Math.min(last, Math.floor(atMs / frameMs));
    return { frameMs, endMs, frameAt, frame: frameAt(this.position.atMs), last };
  }

  get #selection(): NodeSelectEvent | null {
    const selections = this.#animations.flatMap((animation, side) => {
      const { nodes = [] } = (this.#subject === 'load' ? animation : animation.data) ?? {};
      const node = nodes.find(({ id }) => id === this.#selected);
      return node ? { side, id: node.id, name: node.name, atMs: this.position.atMs } : [];
    });
    return selections[0] ?? null;
  }

  #goToFrame(frame: number): void {
    const { frameMs, endMs } = this.#clock;
    this.#hasMoved = true;
    this.#goTo(Math.min(endMs, (frame + 0.5) * frameMs));
  }

  #goTo(atMs: number): void {
    this.#atMs = atMs;
    this.#draw();
    this.#hooks.onTime?.(atMs);
  }

  /** Switches between load and data. Until the reader has chosen a time, each opens at its own default moment. */
  #onSwitch(subject: AnimationMode): void {
    if (subject === this.#subject) return;
    this.show(this.#panels, { subject });
    this.#hooks.onSubject?.(subject);
    if (!this.#hasMoved) this.#goTo(defaultPlayheadMs(this.#animations, subject));
    this.#element.querySelector<HTMLElement>(`[data-subject="${subject}"]`)?.focus();
  }

  /** Starts or stops playback. The first begins with the run or the window, because the page opens at a late moment. */
  #togglePlayback(): void {
    if (this.#timer !== undefined) return this.stop();
    const { frame, frameAt } = this.#clock;
    const first = frameAt(this.#window?.startMs ?? 0);
    const last = frameAt(this.#window?.endMs ?? Infinity);
    if (!this.#hasMoved || frame < first || frame >= last) this.#goToFrame(first);
    const advance = () => (this.#clock.frame < last ? this.#goToFrame(this.#clock.frame + 1) : this.stop());
    this.#timer = setInterval(advance, Math.min(MAX_FRAME_MS, PLAY_MS / (last - first + 1)));
    this.#find('[data-clock="play"]')?.setAttribute('aria-pressed', 'true');
  }

  #stepToEvent(isForward: boolean): void {
    const { frameMs, frame, last } = this.#clock;
    const frames = eventTimes(this.#animations, this.#subject).map((atMs) => Math.floor(atMs / frameMs));
    this.stop();
    this.#goToFrame(
      isForward ? (frames.find((each) => each > frame) ?? last) : (frames.findLast((each) => each < frame) ?? 0),
    );
  }

  #onClick(target: Element): void {
    const tile = target.closest('.tile');
    const control = target.getAttribute('data-clock');
    const subject = ANIMATION_MODES.find((mode) => mode === target.getAttribute('data-subject'));
    if (tile !== null) this.#selectTile(tile);
    else if (subject !== undefined) this.#onSwitch(subject);
    else if (control === 'play' || target.closest('.panels')) this.#togglePlayback();
    else if (control !== null) this.#stepToEvent(control === 'next');
  }

  #selectTile(tile: Element): void {
    const id = tile.getAttribute('data-node');
    this.stop();
    this.#selected = id === null || tile.matches('.selected') ? undefined : id;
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
    // A hidden element has no width but may still be printed, so the last known width is kept.
    this.#widthPx = this.#element.clientWidth || this.#widthPx;
    if (this.#panels.length === 0 || this.#widthPx === 0) return;
    const focused = this.#findTiles().findIndex((tile) => tile.matches(':focus'));
    const parts = timeDependentParts(this.#panels, this.position, this.#widthPx, this.#selected);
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
    this.#find('.node-card')?.toggleAttribute('hidden', selection === null);
    if (selection === null) return;
    const cards = this.#animations.map((animation) => nodeCard(animation, selection.id, this.position));
    this.#fillPart('card', html`${cards}`.text);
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
