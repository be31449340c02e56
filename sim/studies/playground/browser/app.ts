import { measureOf, tellingMoment } from '../../../../reports/page/motion/moments.ts';
import { underOwnNames } from '../../../../reports/page/own-names.ts';
import type { RunRecord } from '../../../record/schema.ts';
import './without-eval.ts';
import { unpack } from '../../../../reports/page/browser/payload.ts';
import { Player, type Selection } from '../../../../reports/page/browser/player.ts';
import { html } from '../../../../reports/page/html.ts';
import { type Film, filmOf } from '../../../../reports/page/motion/film.ts';
import type { AddedFault, Edits, Kit } from '../model/kit.ts';
import type { News, TrialState } from '../model/simulator.ts';
import { CopyBox } from './copy-box.ts';
import { EditForm, VERBS } from './edit-form.ts';
import { find, onClick } from './elements.ts';
import { Lane } from './lane.ts';
import { figures, trialLine } from './results.ts';

/** Plays both sides after each edit, and shows what they give. */
class Playground {
  readonly #kit: Kit;
  readonly #lanes: readonly Lane[];
  readonly #form = new EditForm(() => this.run());
  readonly #copyBox = new CopyBox();
  readonly #player = new Player(find('#picture', HTMLElement), {
    actions: (selection) => this.#actionsOn(selection),
    onTime: () => {
      this.#keepsMoment = true;
    },
  });
  #trials = new Map<string, TrialState>();
  #records: readonly RunRecord[] = [];
  #films: readonly Film[] = [];
  /** Whether the picture is of earlier edits. */
  #isStale = false;
  #keepsMoment = false;
  /** The moment to show once the trials are done. */
  #nextMs: number | undefined;

  constructor(kit: Kit, simulator: string) {
    const script = URL.createObjectURL(new Blob([simulator], { type: 'text/javascript' }));
    this.#kit = kit;
    this.#lanes = [new Lane(script), new Lane(script)];
    onClick('stop', () => this.#stop());
  }

  run(): void {
    // Half of an outdated pair must not replace the picture.
    this.#trials.clear();
    this.#stop();
    const edits = this.#form.read();
    this.#trials = new Map(edits?.sides.map((side) => [side, { kind: 'running', activity: 'starting' }]));
    this.#isStale = this.#films.length > 0;
    this.#copyBox.show(undefined);
    this.#showTrials();
    if (edits === undefined) return;
    for (const [i, side] of edits.sides.entries())
      this.#lanes[i]?.run({ kit: this.#kit, edits, side }, (news) => this.#hear(edits, side, news));
  }

  #stop(): void {
    for (const lane of this.#lanes) lane.stop();
  }

  get #isRunning(): boolean {
    return [...this.#trials.values()].some(({ kind }) => kind === 'running');
  }

  #hear(edits: Edits, side: string, news: News): void {
    if (news.kind === 'copy') return this.#copyBox.show(news.copy);
    this.#trials.set(side, news);
    // The first picture does not wait for the other side.
    if (!this.#isRunning || (news.kind === 'done' && this.#films.length === 0)) this.#showResults(edits);
    this.#showTrials();
  }

  #showTrials(): void {
    const lines = Array.from(this.#trials, ([side, state]) => trialLine(side, state));
    Object.assign(find('#trials', HTMLElement), { innerHTML: html`${lines}`.text, ariaBusy: this.#isRunning });
    find('#stop', HTMLButtonElement).disabled = !this.#isRunning;
    find('#run', HTMLButtonElement).disabled = this.#isRunning;
    find('main', HTMLElement).classList.toggle('stale', this.#isStale);
  }

  #showResults({ faults }: Edits): void {
    const records = [...this.#trials.values()].flatMap((state) => (state.kind === 'done' ? state.record : []));
    if (records.length === 0) return;
    const { figure } = this.#kit;
    this.#records = records;
    this.#films = records.map((record) => filmOf(underOwnNames(record), { figure }));
    const restMs = this.#keepsMoment ? this.#player.atMs : tellingMoment(this.#films, measureOf(figure));
    const reels = this.#films.map((film) => ({ film, role: '' }));
    this.#player.show(reels, this.#nextMs ?? restMs);
    find('#figures', HTMLElement).innerHTML = figures(records, faults).text;
    this.#nextMs = undefined;
    this.#isStale = false;
  }

  #actionsOn({ side, id, name, atMs }: Selection): Node {
    const buttons = document.createDocumentFragment();
    const film = this.#films[side];
    // The picture knows a node by the user's name for it, which need not be a valid target.
    const nodes = this.#records[side]?.nodes ?? [];
    const node = nodes.find((each) => each.name === id) ?? nodes.find((each) => each.id === id);
    if (film === undefined || node === undefined) return buttons;
    const kinds: AddedFault['kind'][] = node.role === 'data' ? ['crash', 'slow-disk', 'drain'] : ['crash', 'slow-cpu'];
    for (const kind of kinds) {
      const button = Object.assign(document.createElement('button'), { textContent: `${VERBS[kind]} ${name}` });
      button.addEventListener('click', () => {
        this.#form.addFault({ kind, target: node.id, at: atMs }, name, film.durationMs);
        // The next frame is the first that shows nothing but the time after the fault.
        this.#nextMs = Math.min(atMs + film.frameMs, film.durationMs - 1);
        this.#keepsMoment = true;
      });
      buttons.append(button, ' ');
    }
    return buttons;
  }
}

async function start(): Promise<void> {
  const [kit, simulator, custom] = await Promise.all([unpack('payload'), unpack('simulator'), unpack('custom')]);
  document.documentElement.classList.add('script');
  new Playground(JSON.parse(kit), `${simulator}\n${custom}`).run();
  document.documentElement.dataset['ready'] = '';
}

void start();
