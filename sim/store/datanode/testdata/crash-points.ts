import seedrandom from 'seedrandom';
import type { Host, Message, TimerHandler } from '../../../host.ts';
import { CrashDisk, type DiskImage, describeFile, type RecordEnds, type StoredFile } from './crash-disk.ts';
import { bareHost } from './data-node-rig.ts';

/** A process, written as a generator that yields each condition that it waits for. */
export type Steps<Result = void> = Generator<() => boolean, Result>;

/** `Promised` is plain data: what the component has acknowledged, and what it was asked to do. */
export interface CrashSubject<Component, Promised> {
  readonly promised: Promised;
  readonly recordEnds: RecordEnds;
  /** Starts the component from its disk, and throws if a promise is broken. */
  recover(host: CrashHost, promised: Promised): Steps<Component>;
  work(component: Component, promised: Promised): Steps;
}

export interface CrashHost extends Host {
  onSend: (message: Message) => void;
}

/** Which busy file ends an operation next: a slow file lets later work overtake it. */
const ORDERS: readonly ((files: number, random: () => number) => number)[] = [
  () => 0,
  (files) => files - 1,
  (files, random) => Math.floor(files * random()),
];

/** Most second crashes come within these steps of the start, while the component cleans up after the first. */
const EARLY_STEPS = 20;
const MAX_STEPS = 10_000;

/**
 * Crashes a workload before and after every disk operation, in every way that the disk's contract allows. From each
 * state it recovers, works again, crashes at sampled points, and recovers once more. The method is that of Pillai et
 * al., "All File Systems Are Not Created Equal", OSDI 2014. Returns the states of the first crash.
 */
export function searchCrashPoints<Component, Promised>(subject: CrashSubject<Component, Promised>): readonly string[] {
  const random = seedrandom('crash-points');
  const pick = <Item>(items: readonly Item[]) => items[Math.floor(items.length * random())];
  const { host: bare } = bareHost();
  const states = new Map<string, string>();

  /** Runs the process that follows these crashes, and yields wherever it may crash itself. */
  function* run(crashes: readonly DiskImage[], promised: Promised, order = pick(ORDERS)): Generator<CrashDisk> {
    const disk = new CrashDisk(crashes.at(-1) ?? new Map());
    const { host, tick } = hostOn(bare, disk, crashes.length + 1);
    function* process(): Steps {
      const component = yield* subject.recover(host, promised);
      if (crashes.length < 2) yield* subject.work(component, promised);
      yield () => disk.busyFiles().length === 0;
    }
    try {
      let steps = 0;
      for (const isReached of process())
        while (!isReached()) {
          if (steps++ > MAX_STEPS) throw new Error('the process is stuck');
          yield disk;
          const busy = disk.busyFiles();
          const file = busy[order?.(busy.length, random) ?? 0];
          if (file !== undefined) disk.finish(file);
          tick();
        }
      yield disk;
    } catch (cause) {
      const history = crashes.map((image) => `after a crash left ${describe(image)}`);
      throw new Error([cause, ...history].join('\n'), { cause });
    }
  }

  function crashAgain(first: DiskImage, promised: Promised): void {
    let step = 0;
    for (const disk of run([first], promised)) {
      if (random() > (step++ < EARLY_STEPS ? 0.3 : 0.03)) continue;
      const files = [...disk.outcomes(subject.recordEnds)].map(([name, all]) => [name, [pick(all)]] as const);
      for (const second of combinations(files)) Array.from(run([first, second], structuredClone(promised)));
    }
  }

  for (const order of ORDERS) {
    const promised = structuredClone(subject.promised);
    for (const disk of run([], promised, order))
      for (const image of combinations([...disk.outcomes(subject.recordEnds)])) {
        const key = describe(image) + JSON.stringify(promised);
        if (!states.has(key)) crashAgain(image, structuredClone(promised));
        states.set(key, describe(image));
      }
  }
  return [...states.values()];
}

/** Files fare independently of each other. */
function combinations(files: readonly (readonly [string, readonly (StoredFile | undefined)[]])[]): DiskImage[] {
  let images: DiskImage[] = [new Map()];
  for (const [name, outcomes] of files)
    images = images.flatMap((image) => outcomes.map((file) => (file ? new Map(image).set(name, file) : image)));
  return images;
}

function describe(image: DiskImage): string {
  return [...image].map(([name, file]) => `${name.replace(/0+(?=\d)/, '')} (${describeFile(file)})`).join(', ');
}

function hostOn({ id, random }: Host, disk: CrashDisk, incarnation: number) {
  const timers = new Map<number, { dueMs: number; handler: TimerHandler; tag: number }>();
  let nowMs = 0;
  let lastTimer = 0;
  const host: CrashHost = {
    id,
    incarnation,
    random,
    disk,
    clock: { nowMs: () => nowMs, wallMs: () => nowMs },
    timers: {
      after(delayMs, handler, tag) {
        timers.set(++lastTimer, { dueMs: nowMs + delayMs, handler, tag });
        return lastTimer;
      },
      cancel: (timer) => void timers.delete(timer),
    },
    network: { send: (_to, message) => host.onSend(message), call: () => 0, cancel() {}, serve() {} },
    trace: { emit() {} },
    onSend() {},
    abort(reason) {
      throw new Error(reason);
    },
  };
  function tick(): void {
    nowMs++;
    for (const [timer, { dueMs, handler, tag }] of [...timers])
      if (dueMs <= nowMs && timers.delete(timer)) handler.onTimer(tag);
  }
  return { host, tick };
}
