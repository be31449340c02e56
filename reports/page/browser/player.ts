import {
  ANIMATION_MODES,
  type AnimationMode,
  type ClipSpan,
  clipForMode,
  longestDurationMs,
  type PlayerPosition,
} from '../motion/clip.ts';
import { defaultPlayheadMs, eventTimes } from '../motion/moments.ts';
import { nodeCard } from '../motion/node-card.ts';
import type { AnimationPanel } from '../motion/scene.ts';
import { clusterPlayerHtml, type SelectedNode, timeDependentParts } from '../motion/stage.ts';

/** The wall-clock duration of the playback of a whole run. */
const PLAY_MS = 14_000;
/** The maximum number of playback frames. Two long runs of very different lengths would otherwise need too many. */
const MAX_STEPS = 200;
const ARROWS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 };

/** The selected node. If the tile of a host or rack was selected, this is its busiest node. */
export interface NodeSelectEvent extends SelectedNode {
  readonly name: string;
  readonly atMs: number;
}

/** Callbacks for the reader's actions. They do not fire when the page's own code seeks or selects. */
export interface PlayerHooks {
  onSelect?(selection: NodeSelectEvent | null): void;
  /** Called when the reader seeks to a time. It is not called inside the window of a long run. */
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
  /** The current time on each axis: that of the run, which the charts share, and that of a long run's window. */
  readonly #times: { run?: number; window?: number } = {};
  #widthPx = 0;
  #selected: SelectedNode | null = null;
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
      atMs: this.#times[this.#axis] ?? defaultPlayheadMs(this.#animations, this.#subject),
    };
  }

  /** Shows these animations. The subject and the time stay as they are, unless the second argument sets them. */
  show(panels: readonly AnimationPanel[], { subject = this.#subject, atMs }: Partial<PlayerPosition> = {}): void {
    this.stop();
    this.#panels = panels;
    this.#subject = panels.every(({ film }) => film.data) ? subject : 'load';
    if (atMs !== undefined) this.#times[this.#axis] = atMs;
    this.#element.innerHTML = clusterPlayerHtml(panels, this.position).text;
    this.#draw();
  }

  /** Replaces the animations with longer recordings of the same runs, without rebuilding the controls. */
  update(panels: readonly AnimationPanel[], atMs: number): void {
    if (this.#panels.length === 0) return this.show(panels, { atMs });
    this.#panels = panels;
    this.seek(atMs);
  }

  /** Seeks to a time of the run. */
  seek(atMs: number): void {
    this.#times.run = atMs;
    this.#draw();
  }

  /** Switches from the window of a long run to its data, which is on the run's clock. */
  showRunAxis(): void {
    if (this.#axis === 'window') this.#switchTo('data');
  }

  /** Seeks to the moment that shows most of an event. */
  showEvent(event: ClipSpan): void {
    this.showRunAxis();
    if (this.#axis === 'run') this.#goTo(defaultPlayheadMs(this.#animations, this.#subject, event));
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#find('[data-clock="play"]')?.setAttribute('aria-pressed', 'false');
  }

  get #animations() {
    return this.#panels.map(({ film }) => film);
  }

  get #axis(): 'run' | 'window' {
    return this.#animations.some((each) => clipForMode(each, this.#subject).clock === 'window') ? 'window' : 'run';
  }

  get #clock() {
    const clips = this.#animations.map((animation) => clipForMode(animation, this.#subject));
    const endMs = longestDurationMs(clips);
    const frameMs = Math.max(endMs / MAX_STEPS, Math.min(...clips.map((clip) => clip.frameMs)));
    const last = Math.ceil(endMs / frameMs - 1e-9) - 1;
    return { frameMs, endMs, frame: Math.min(last, Math.floor(this.position.atMs / frameMs)), last };
  }

  get #selection(): NodeSelectEvent | null {
    if (this.#selected === null) return null;
    const { side, id } = this.#selected;
    const animation = this.#panels[side]?.film;
    const node = (this.#subject === 'load' ? animation : animation?.data)?.nodes.find((each) => each.id === id);
    return node === undefined ? null : { side, id, name: node.name, atMs: this.position.atMs };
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

  #switchTo(subject: AnimationMode): void {
    this.show(this.#panels, { subject });
    this.#hooks.onSubject?.(subject);
  }

  /** Switches between load and data. Until the reader has chosen a time, each opens at its own default moment. */
  #onSwitch(subject: AnimationMode): void {
    if (subject === this.#subject) return;
    this.#switchTo(subject);
    if (!this.#hasMoved) this.#goTo(defaultPlayheadMs(this.#animations, subject));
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
    const animation = selection && this.#panels[selection.side]?.film;
    this.#find('.node-card')?.toggleAttribute('hidden', !animation);
    if (!animation) return;
    this.#fillPart('card', nodeCard(animation, selection.id, this.position)?.text ?? '');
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
