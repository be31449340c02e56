import { findIncident } from '../../../../reports/compare/statistics/harm/incident.ts';
import { initialPlayerPosition, peakMoveRateAtMs } from '../../../../reports/page/motion/moments.ts';
import { withUserNodeNames } from '../../../../reports/run/node-names.ts';
import { isUserError } from '../../../base/errors.ts';
import type { PartialRecord, RunRecord } from '../../../record/schema.ts';
import './without-eval.ts';
import { readCompressedPayload } from '../../../../reports/page/browser/payload.ts';
import { type NodeSelectEvent, Player } from '../../../../reports/page/browser/player.ts';
import { BLUE_INDEX, SIDE_BY_SIDE_COLOUR_INDEXES } from '../../../../reports/page/colours.ts';
import { html } from '../../../../reports/page/html.ts';
import { animationOf, type RunAnimation } from '../../../../reports/page/motion/run-animation.ts';
import type { AnimationPanel } from '../../../../reports/page/motion/scene.ts';
import { addressOf, formInAddress, UNCHANGED_FORM } from '../model/address.ts';
import type { Edits, PlaygroundConfig } from '../model/config.ts';
import { actionsFor, targetsAround } from '../model/fault-actions.ts';
import { summarizeRuns } from '../model/outcome.ts';
import { durationForMoves, isMachineLoss } from '../model/repair.ts';
import type { PlaygroundTrialState, WorkerMessage } from '../model/simulator.ts';
import { CopyBox } from './copy-box.ts';
import { EditForm } from './edit-form.ts';
import { findElement, onClick, onSingleClick } from './elements.ts';
import { figuresTable, fingerprintLine, trialStatusLine } from './results.ts';
import { TrialWorker } from './trial-worker.ts';

/** The playground's controller: reruns both compared sides after each edit, and shows the results. */
class Playground {
  readonly #config: PlaygroundConfig;
  readonly #workers: readonly TrialWorker[];
  readonly #form: EditForm;
  readonly #copyBox = new CopyBox();
  readonly #player = new Player(findElement('#picture', HTMLElement), {
    onSelect: () => {
      if (!this.#hasResults) this.#keepsPlayerTime = true;
    },
    onSubject: () => {
      this.#keepsPlayerTime = true;
    },
    actions: (selection) => this.#actionButtons(selection),
    onTime: () => {
      this.#keepsPlayerTime = true;
    },
  });
  #trials = new Map<string, PlaygroundTrialState>();
  /** The runs that the player shows. `#animations` holds their animations. */
  #records: readonly PartialRecord[] = [];
  #animations: readonly RunAnimation[] = [];
  /** The partial recording of each side, shown while the first trials are still running. */
  readonly #partialRecord = new Map<string, { readonly partialRecord: PartialRecord; readonly untilMs: number }>();
  /** The scenario's events that the edited run is too short for. */
  #unreached: readonly string[] = [];
  #hasResults = false;
  #isPressed = false;
  /** True while the picture still shows a run from before the latest edit. */
  #isStale = false;
  #keepsPlayerTime = false;
  /** The simulated time to which the player jumps once the trials are done. */
  #nextMs: number | undefined;
  /**
   * Set after the reader has destroyed a node. The run may be lengthened once so that the repair fits in, and the
   * player then opens on the repair.
   */
  #repair: 'unmeasured' | 'fitted' | undefined;

  constructor(config: PlaygroundConfig, simulator: string) {
    const picture = findElement('#picture', HTMLElement);
    const script = URL.createObjectURL(new Blob([simulator], { type: 'text/javascript' }));
    this.#config = config;
    this.#form = new EditForm(config.timing, () => this.#runEdited());
    this.#workers = [new TrialWorker(script), new TrialWorker(script)];
    // Redrawing pauses while the pointer is down, because a tile that is replaced mid-click would get no click event.
    picture.addEventListener('pointerdown', () => {
      this.#isPressed = true;
    });
    for (const end of ['click', 'pointercancel'])
      addEventListener(end, () => {
        this.#isPressed = false;
      });
    onClick('stop', () => this.#stop());
    addEventListener('hashchange', () => this.runAddress());
  }

  /** Runs the edits in the address. If one of them cannot be made, none is, since the figures would pass for all. */
  runAddress(): void {
    try {
      this.#form.fill(formInAddress(location.hash, this.#config));
      showAddressProblem('');
    } catch (error) {
      if (!isUserError(error)) throw error;
      this.#form.fill(UNCHANGED_FORM);
      showAddressProblem(`The address cannot be used: ${error.message}. The page runs the scenario without edits.`);
    }
    this.#repair = undefined;
    this.#nextMs = undefined;
    this.#run(this.#form.read());
  }

  #runEdited(): void {
    const edits = this.#form.read();
    if (edits !== undefined) {
      // An edit adds no step to the history, so that Back leaves the page.
      history.replaceState(null, '', `#${addressOf(this.#form.filled)}`);
      showAddressProblem('');
    }
    this.#run(edits);
  }

  #run(edits: Edits | undefined): void {
    // Clear the old trials first, or stopping one side would show the other side's outdated result.
    this.#trials.clear();
    this.#stop();
    this.#trials = new Map(edits?.sides.map((side) => [side, { kind: 'running', activity: 'starting' }]));
    this.#isStale = this.#animations.length > 0;
    this.#partialRecord.clear();
    this.#copyBox.show(undefined);
    this.#showTrials();
    if (edits === undefined) return;
    const wantsPartialRecords = !this.#hasResults;
    for (const [i, side] of edits.sides.entries())
      this.#workers[i]?.run({ config: this.#config, edits, side, wantsPartialRecords }, (message) =>
        this.#onMessage(edits, side, message),
      );
  }

  #stop(): void {
    for (const worker of this.#workers) worker.stop();
  }

  get #isRunning(): boolean {
    return this.#hasTrial('running') || this.#hasTrial('stalled');
  }

  #hasTrial(kind: PlaygroundTrialState['kind']): boolean {
    return [...this.#trials.values()].some((state) => state.kind === kind);
  }

  #onMessage(edits: Edits, side: string, message: WorkerMessage): void {
    if (message.kind === 'alive') return;
    if (message.kind === 'copy') {
      this.#unreached = message.copy.unreached;
      return this.#copyBox.show(message.copy);
    }
    if (message.kind === 'partial-record') return this.#showPartialRecord(side, message);
    this.#trials.set(side, message);
    if (!this.#isRunning && this.#lengthenForRepair()) return this.#runEdited();
    // A stalled side does not hold back the results of the other.
    if (!this.#hasTrial('running')) this.#showResults(edits);
    else if (message.kind === 'done' && !this.#hasResults)
      this.#showPartialRecord(side, { partialRecord: message.record, untilMs: Infinity });
    this.#showTrials();
  }

  get #finishedRecords(): RunRecord[] {
    return [...this.#trials.values()].flatMap((state) => (state.kind === 'done' ? state.record : []));
  }

  #lengthenForRepair(): boolean {
    if (this.#repair !== 'unmeasured' || this.#finishedRecords.length < this.#trials.size) return false;
    this.#repair = 'fitted';
    return this.#form.raiseDuration(durationForMoves(this.#finishedRecords) ?? 0);
  }

  #colourOf(side: string): number {
    return SIDE_BY_SIDE_COLOUR_INDEXES[[...this.#trials.keys()].indexOf(side)] ?? BLUE_INDEX;
  }

  #showTrials(): void {
    const lines = Array.from(this.#trials, ([side, state]) => trialStatusLine(side, state, this.#colourOf(side)));
    Object.assign(findElement('#trials', HTMLElement), { innerHTML: html`${lines}`.text, ariaBusy: this.#isRunning });
    findElement('#fingerprints', HTMLElement).innerHTML = html`${this.#finishedRecords.map(fingerprintLine)}`.text;
    findElement('#stop', HTMLButtonElement).disabled = !this.#isRunning;
    findElement('#run', HTMLButtonElement).disabled = this.#isRunning;
    findElement('main', HTMLElement).classList.toggle('stale', this.#isStale);
  }

  /** Shows the first trials while they run. The player follows the slower side until the reader picks a time. */
  #showPartialRecord(side: string, message: { readonly partialRecord: PartialRecord; readonly untilMs: number }): void {
    this.#partialRecord.set(side, message);
    if (this.#isPressed) return;
    const sides = [...this.#trials.keys()].flatMap((each) => this.#partialRecord.get(each) ?? []);
    this.#records = sides.map(({ partialRecord }) => partialRecord);
    this.#animations = this.#records.map((partialRecord) =>
      animationOf(partialRecord, { figure: this.#config.figure }),
    );
    const ends = this.#animations.map(
      ({ durationMs, frameMs }, i) => Math.min(durationMs, sides[i]?.untilMs ?? 0) - frameMs,
    );
    const lastMs = Math.max(0, Math.min(...ends));
    this.#player.update(this.#panels, this.#keepsPlayerTime ? Math.min(this.#player.position.atMs, lastMs) : lastMs);
    this.#isStale = false;
  }

  get #panels(): AnimationPanel[] {
    return this.#animations.map((animation) => ({
      film: animation,
      role: '',
      colour: this.#colourOf(animation.variant),
    }));
  }

  #showResults({ faults }: Edits): void {
    const records = this.#finishedRecords;
    if (records.length === 0) return;
    const { figure } = this.#config;
    this.#records = records;
    const incident = findIncident(records);
    this.#animations = records.map((record) => animationOf(withUserNodeNames(record), { figure, incident }));
    const { subject, atMs } = this.#keepsPlayerTime
      ? this.#player.position
      : initialPlayerPosition(this.#animations, figure);
    const repairMs = this.#repair && peakMoveRateAtMs(this.#animations, this.#nextMs);
    this.#player.show(
      this.#panels,
      repairMs === undefined ? { subject, atMs: this.#nextMs ?? atMs } : { subject: 'data', atMs: repairMs },
    );
    const summary = summarizeRuns(records, faults, { figure, unreached: this.#unreached });
    findElement('#figures', HTMLElement).innerHTML = figuresTable(records, summary, (side) =>
      this.#colourOf(side),
    ).text;
    this.#hasResults = true;
    this.#isStale = false;
    if (this.#isRunning) return;
    this.#nextMs = undefined;
    this.#repair = undefined;
  }

  #actionButtons({ side, id, atMs }: NodeSelectEvent): Node {
    const buttons = document.createDocumentFragment();
    const animation = this.#animations[side];
    // The picture identifies a node by the user's name for it, but a fault needs the node's id.
    const nodes = this.#records[side]?.nodes ?? [];
    const node = nodes.find((each) => each.name === id) ?? nodes.find((each) => each.id === id);
    if (animation === undefined || node === undefined) return buttons;
    const around = targetsAround(node, nodes);
    for (const target of around.flatMap((own) => this.#config.targets.find((each) => each.id === own.id) ?? [])) {
      buttons.append(Object.assign(document.createElement('b'), { textContent: target.name }));
      for (const action of actionsFor(target)) {
        const labels = { textContent: action.verb, ariaLabel: `${action.verb} ${target.name}` };
        const button = Object.assign(document.createElement('button'), labels);
        onSingleClick(button, () => {
          this.#form.addFault(action, target, Math.min(atMs, animation.durationMs - 1));
          if (isMachineLoss(action)) this.#repair = 'unmeasured';
          // Jump one frame ahead, to the first frame that lies wholly after the fault.
          this.#nextMs = Math.min(atMs + animation.frameMs, animation.durationMs - 1);
          this.#keepsPlayerTime = true;
        });
        buttons.append(button);
      }
    }
    return buttons;
  }
}

function showAddressProblem(text: string): void {
  Object.assign(findElement('#address', HTMLElement), { textContent: text, hidden: text === '' });
}

async function start(): Promise<void> {
  const [config, simulator, custom] = await Promise.all([
    readCompressedPayload('payload'),
    readCompressedPayload('simulator'),
    readCompressedPayload('custom'),
  ]);
  document.documentElement.classList.add('script');
  new Playground(JSON.parse(config), `${simulator}\n${custom}`).runAddress();
  document.documentElement.dataset['ready'] = '';
}

void start();
