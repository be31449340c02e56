import type { Application } from './app.ts';

/** How long each instant is shown during playback, ms. */
const FRAME_MS = 120;

/** The controls below the cluster: a slider over all instants, play, and steps from one event of interest to the next. */
export class Clock {
  readonly #app: Application;
  readonly #slider: HTMLInputElement | null;
  readonly #play: HTMLButtonElement | null;
  readonly #output: HTMLOutputElement | null;
  #timer: ReturnType<typeof setInterval> | null = null;

  constructor(figure: HTMLElement, app: Application) {
    this.#app = app;
    this.#slider = figure.querySelector('.clock input');
    this.#play = figure.querySelector('[data-clock="play"]');
    this.#output = figure.querySelector('.clock output');
    this.#slider?.addEventListener('input', () => this.#go(this.#bin));
    this.#play?.addEventListener('click', () => this.#toggle());
    figure.querySelector('[data-clock="before"]')?.addEventListener('click', () => this.#step(-1));
    figure.querySelector('[data-clock="next"]')?.addEventListener('click', () => this.#step(1));
    this.show();
  }

  /** Updates the controls to the current instant. */
  show(): void {
    const { page } = this.#app;
    const { at, variant } = this.#app.choice;
    const bin = Math.min(page.time.starts.length - 1, Math.floor(at / page.time.width));
    const here = page.variants[variant]?.cluster.milestones.filter((each) => this.#binOf(each.at) === bin) ?? [];
    const words = here.map(({ text }) => text).join('; ');
    if (this.#slider) {
      this.#slider.value = String(bin);
      this.#slider.setAttribute('aria-valuetext', `${at.toPrecision(3)} ${page.time.unit}${words && `: ${words}`}`);
    }
    if (this.#output) this.#output.textContent = words;
  }

  get #bin(): number {
    return Number(this.#slider?.value ?? 0);
  }

  #binOf(at: number): number {
    return Math.floor(at / this.#app.page.time.width);
  }

  #go(bin: number): void {
    this.#app.moveTo((bin + 0.5) * this.#app.page.time.width);
  }

  #step(direction: 1 | -1): void {
    const { variant } = this.#app.choice;
    const bins = (this.#app.page.variants[variant]?.cluster.milestones ?? []).map(({ at }) => this.#binOf(at));
    const next = direction > 0 ? bins.find((bin) => bin > this.#bin) : bins.findLast((bin) => bin < this.#bin);
    if (next !== undefined) this.#go(next);
  }

  #toggle(): void {
    const running = this.#timer !== null;
    if (this.#timer !== null) clearInterval(this.#timer);
    this.#timer = null;
    if (!running) {
      const last = this.#app.page.time.starts.length - 1;
      if (this.#bin >= last) this.#go(0);
      this.#timer = setInterval(() => {
        if (this.#bin >= last) this.#toggle();
        else this.#go(this.#bin + 1);
      }, FRAME_MS);
    }
    this.#play?.setAttribute('aria-pressed', String(!running));
  }
}
