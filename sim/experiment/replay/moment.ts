import { UserError } from '../../base/errors.ts';
import { seconds } from '../../base/units.ts';
import type { ClusterInterceptors } from '../cluster/tap.ts';
import type { Subrun } from '../observation/watcher.ts';
import { isLongRun } from '../real-size.ts';
import type { Family } from '../schema/scenario-schema.ts';
import type { Trial } from '../trial-input.ts';
import { CallCapture } from './call-log.ts';
import { notRepeatableError, type ReplayHooks, ReplayPass } from './pass.ts';
import type {
  AlgorithmCall,
  LastAlgorithmCalls,
  PickCall,
  PlacementCall,
  PlanCall,
  ReplayQuery,
  ReplayResult,
} from './result.ts';
import { tappedBalancerFactory } from './tapped-balancer.ts';
import { tappedPlacementFactory } from './tapped-placement.ts';
import { tappedRebalancerFactory } from './tapped-rebalancer.ts';

type Asked = Extract<ReplayQuery, { atMs: number }>;

/** The tolerance for comparing `--at` with a call's time, since both carry floating-point rounding errors. */
const ROUNDING_MS = 1e-6;

/**
 * Replays a trial up to a given time, and returns each algorithm's last call.
 *
 * @throws UserError if the trial ends before that time, or is not repeatable.
 */
export async function replayUntil(
  trial: Trial,
  asked: Asked,
  hooks: ReplayHooks = {},
): Promise<ReplayResult & { moment: LastAlgorithmCalls }> {
  const { atMs } = asked;
  const first = await new MomentPass(asked).play(trial, hooks);
  const end = first.end();
  // A long run ends when nothing moves any more, so its last calls hold for all later times.
  if (end?.failure === null && !isLongRun(trial.variant.scenario))
    throw new UserError(
      `--at: found ${seconds(atMs)}; accepted: up to ${seconds(Math.floor(end.atMs ?? 0))}, when this trial ends`,
    );
  hooks.onFound?.();
  const second = await new MomentPass(asked, first, hooks).play(trial, hooks);
  const isSame = first.marks.every((mark, i) => mark === second.marks[i]);
  if (!isSame || (end?.failure && end.failure !== second.failure?.message)) throw notRepeatableError(trial);
  const { balancer, placement, rebalancer } = second.logs;
  const calls = { balancer: balancer.copy, placement: placement.copy, rebalancer: rebalancer.copy };
  return { fingerprint: second.fingerprint, moment: { atMs, family: asked.family, end, ...calls } };
}

class MomentPass extends ReplayPass {
  readonly logs: {
    readonly balancer: CallCapture<PickCall>;
    readonly placement: CallCapture<PlacementCall>;
    readonly rebalancer: CallCapture<PlanCall>;
  };
  /** The fingerprint of each subrun at the requested time, or at the subrun's end if that comes first. */
  readonly marks: string[] = [];
  protected readonly tap: ClusterInterceptors = {
    placement: (definition, salt) => tappedPlacementFactory(definition, salt, this.logs.placement),
    rebalancer: (definition) => tappedRebalancerFactory(definition, this.logs.rebalancer),
    balancer: (definition) =>
      tappedBalancerFactory(definition, this, ({ copy, run, code }) => {
        const entry = this.logs.balancer.open(copy);
        entry.takeEffect();
        return entry.run(run, code);
      }),
  };
  readonly #asked: Asked;
  readonly #first: MomentPass | undefined;
  /** The latest subrun to which the requested time refers, and the time that it has reached. */
  #watched: { readonly subrun: Subrun; isMarked: boolean; reachedMs: number | null } | undefined;

  constructor(asked: Asked, first?: MomentPass, hooks: ReplayHooks = {}) {
    super();
    this.#asked = asked;
    this.#first = first;
    const logOf = <Copy extends AlgorithmCall>(family: Family) =>
      new CallCapture<Copy>(this, first?.logs[family].last, family === asked.family ? hooks : {});
    this.logs = { balancer: logOf('balancer'), placement: logOf('placement'), rebalancer: logOf('rebalancer') };
  }

  /**
   * Whether the requested time has passed, so that calls no longer count. Stops the pass if no later call can count.
   */
  isPast(): boolean {
    const watched = this.#watched;
    if (this.subrun !== undefined && this.subrun !== watched?.subrun) return true;
    if (watched === undefined) return false;
    if (this.subrun !== undefined) watched.reachedMs = this.nowMs;
    if ((watched.reachedMs ?? 0) <= this.#asked.atMs + ROUNDING_MS) return false;
    this.#noteFingerprint();
    // The first pass cannot know yet whether a long run plays its moves again.
    const isDone = this.#first
      ? !this.#asked.toEnd && this.marks.length >= this.#first.marks.length
      : watched.subrun.name !== 'moves';
    return isDone ? this.stop() : true;
  }

  end(): LastAlgorithmCalls['end'] {
    const atMs = (this.subrun === this.#watched?.subrun ? this.nowMs : this.#watched?.reachedMs) ?? null;
    const failure = this.failure?.message ?? null;
    // A failure at exactly the requested time counts as having happened by then.
    const neededMs = this.#asked.atMs + (failure === null ? -ROUNDING_MS : ROUNDING_MS);
    return atMs !== null && atMs > neededMs ? null : { atMs, failure };
  }

  protected override onStep(): void {
    this.isPast();
  }

  /** In a long run, balancers act only in the window, and the other algorithms only outside it. */
  protected override onSubrun(next: Subrun | undefined): void {
    this.isPast();
    this.#noteFingerprint();
    if (next === undefined) return;
    if (next.name === 'trial' || (next.name === 'window') === (this.#asked.family === 'balancer'))
      this.#watched = { subrun: next, isMarked: false, reachedMs: null };
  }

  #noteFingerprint(): void {
    if (this.#watched?.isMarked !== false) return;
    this.#watched.isMarked = true;
    this.marks.push(this.#watched.subrun.kernel.fingerprint());
  }
}
