import {
  busiestRepairMs,
  measureForFigure,
  momentOfLargestDifference,
} from '../../../../reports/page/motion/moments.ts';
import { withUserNodeNames } from '../../../../reports/page/node-names.ts';
import type { Footage, RunRecord } from '../../../record/schema.ts';
import './without-eval.ts';
import { readPackedBlock } from '../../../../reports/page/browser/payload.ts';
import { Player, type Selection } from '../../../../reports/page/browser/player.ts';
import { BLUE, PAIR_COLOURS } from '../../../../reports/page/colours.ts';
import { html } from '../../../../reports/page/html.ts';
import { type Film, filmOf } from '../../../../reports/page/motion/film.ts';
import type { Reel } from '../../../../reports/page/motion/scene.ts';
import type { Edits, Kit } from '../model/kit.ts';
import { durationForMoves, isLoss } from '../model/repair.ts';
import type { News, TrialState } from '../model/simulator.ts';
import { CopyBox } from './copy-box.ts';
import { EditForm, ON_DATA_NODES, ON_OTHER_NODES } from './edit-form.ts';
import { find, onClick } from './elements.ts';
import { Lane } from './lane.ts';
import { figures, trialLine } from './results.ts';

/** Plays both sides after each edit, and shows what they give. */
class Playground {
  readonly #kit: Kit;
  readonly #lanes: readonly Lane[];
  readonly #form: EditForm;
  readonly #copyBox = new CopyBox();
  readonly #player = new Player(find('#picture', HTMLElement), {
    onSelect: () => {
      if (!this.#hasResults) this.#keepsMoment = true;
    },
    actions: (selection) => this.#actionsOn(selection),
    onTime: () => {
      this.#keepsMoment = true;
    },
  });
  #trials = new Map<string, TrialState>();
  /** The runs on show, with their films. */
  #records: readonly Footage[] = [];
  #films: readonly Film[] = [];
  /** By side, while the first trials play. */
  readonly #footage = new Map<string, { readonly footage: Footage; readonly untilMs: number }>();
  #hasResults = false;
  #isPressed = false;
  /** Whether the picture is of earlier edits. */
  #isStale = false;
  #keepsMoment = false;
  /** The moment to show once the trials are done. */
  #nextMs: number | undefined;
  /** A node was just lost. The duration may grow once to hold its repair, which the picture then opens with. */
  #repair: 'unmeasured' | 'fitted' | undefined;

  constructor(kit: Kit, simulator: string) {
    const picture = find('#picture', HTMLElement);
    const script = URL.createObjectURL(new Blob([simulator], { type: 'text/javascript' }));
    this.#kit = kit;
    this.#form = new EditForm(kit.timing, () => this.run());
    this.#lanes = [new Lane(script), new Lane(script)];
    // A tile that is drawn again between press and release would get no click.
    picture.addEventListener('pointerdown', () => {
      this.#isPressed = true;
    });
    for (const end of ['click', 'pointercancel'])
      addEventListener(end, () => {
        this.#isPressed = false;
      });
    onClick('stop', () => this.#stop());
  }

  run(): void {
    // Half of an outdated pair must not replace the picture.
    this.#trials.clear();
    this.#stop();
    const edits = this.#form.read();
    this.#trials = new Map(edits?.sides.map((side) => [side, { kind: 'running', activity: 'starting' }]));
    this.#isStale = this.#films.length > 0;
    this.#footage.clear();
    this.#copyBox.show(undefined);
    this.#showTrials();
    if (edits === undefined) return;
    const wantsFootage = !this.#hasResults;
    for (const [i, side] of edits.sides.entries())
      this.#lanes[i]?.run({ kit: this.#kit, edits, side, wantsFootage }, (news) => this.#hear(edits, side, news));
  }

  #stop(): void {
    for (const lane of this.#lanes) lane.stop();
  }

  get #isRunning(): boolean {
    return [...this.#trials.values()].some(({ kind }) => kind === 'running');
  }

  #hear(edits: Edits, side: string, news: News): void {
    if (news.kind === 'copy') return this.#copyBox.show(news.copy);
    if (news.kind === 'footage') return this.#showFootage(side, news);
    this.#trials.set(side, news);
    if (!this.#isRunning && this.#makesRoomForRepair()) return this.run();
    if (!this.#isRunning) this.#showResults(edits);
    else if (news.kind === 'done' && !this.#hasResults)
      this.#showFootage(side, { footage: news.record, untilMs: Infinity });
    this.#showTrials();
  }

  get #done(): RunRecord[] {
    return [...this.#trials.values()].flatMap((state) => (state.kind === 'done' ? state.record : []));
  }

  #makesRoomForRepair(): boolean {
    if (this.#repair !== 'unmeasured' || this.#done.length < this.#trials.size) return false;
    this.#repair = 'fitted';
    return this.#form.lengthen(durationForMoves(this.#done) ?? 0);
  }

  #colourOf(side: string): number {
    return PAIR_COLOURS[[...this.#trials.keys()].indexOf(side)] ?? BLUE;
  }

  #showTrials(): void {
    const lines = Array.from(this.#trials, ([side, state]) => trialLine(side, state, this.#colourOf(side)));
    Object.assign(find('#trials', HTMLElement), { innerHTML: html`${lines}`.text, ariaBusy: this.#isRunning });
    find('#stop', HTMLButtonElement).disabled = !this.#isRunning;
    find('#run', HTMLButtonElement).disabled = this.#isRunning;
    find('main', HTMLElement).classList.toggle('stale', this.#isStale);
  }

  /** The first picture waits for no trial: it follows the side that is behind, until the reader takes over. */
  #showFootage(side: string, news: { readonly footage: Footage; readonly untilMs: number }): void {
    this.#footage.set(side, news);
    if (this.#isPressed) return;
    const sides = [...this.#trials.keys()].flatMap((each) => this.#footage.get(each) ?? []);
    this.#records = sides.map(({ footage }) => footage);
    this.#films = this.#records.map((footage) => filmOf(footage, { figure: this.#kit.figure }));
    const ends = this.#films.map(
      ({ durationMs, frameMs }, i) => Math.min(durationMs, sides[i]?.untilMs ?? 0) - frameMs,
    );
    const lastMs = Math.max(0, Math.min(...ends));
    this.#player.update(this.#reels, this.#keepsMoment ? Math.min(this.#player.atMs, lastMs) : lastMs);
    this.#isStale = false;
  }

  get #reels(): Reel[] {
    return this.#films.map((film) => ({ film, role: '', colour: this.#colourOf(film.variant) }));
  }

  #showResults({ faults }: Edits): void {
    const records = this.#done;
    if (records.length === 0) return;
    const { figure } = this.#kit;
    this.#records = records;
    this.#films = records.map((record) => filmOf(withUserNodeNames(record), { figure }));
    const restMs = this.#keepsMoment
      ? this.#player.atMs
      : momentOfLargestDifference(this.#films, measureForFigure(figure));
    const repairMs = this.#repair && busiestRepairMs(this.#films, this.#nextMs ?? 0);
    this.#player.show(this.#reels, repairMs ?? this.#nextMs ?? restMs);
    find('#figures', HTMLElement).innerHTML = figures(records, faults, (side) => this.#colourOf(side)).text;
    this.#hasResults = true;
    this.#nextMs = undefined;
    this.#repair = undefined;
    this.#isStale = false;
  }

  #actionsOn({ side, id, name, atMs }: Selection): Node {
    const buttons = document.createDocumentFragment();
    const film = this.#films[side];
    // The picture knows a node by the user's name for it, which need not be a valid target.
    const nodes = this.#records[side]?.nodes ?? [];
    const node = nodes.find((each) => each.name === id) ?? nodes.find((each) => each.id === id);
    if (film === undefined || node === undefined) return buttons;
    for (const action of node.role === 'data' ? ON_DATA_NODES : ON_OTHER_NODES) {
      const button = Object.assign(document.createElement('button'), { textContent: `${action.verb} ${name}` });
      button.addEventListener('click', () => {
        this.#form.addFault(action, { id: node.id, name }, Math.min(atMs, film.durationMs - 1));
        if (isLoss(action)) this.#repair = 'unmeasured';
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
  const [kit, simulator, custom] = await Promise.all([
    readPackedBlock('payload'),
    readPackedBlock('simulator'),
    readPackedBlock('custom'),
  ]);
  document.documentElement.classList.add('script');
  new Playground(JSON.parse(kit), `${simulator}\n${custom}`).run();
  document.documentElement.dataset['ready'] = '';
}

void start();
