import type { PlannedMove, RebalancerDefinition } from '../../algorithms/rebalancers/rebalancer.ts';
import type { MoveVerdict, WatchedRebalancer } from '../../store/metadata/moves/verdict.ts';
import type { CallCapture } from './call-log.ts';
import { unwrapPluginMethod } from './pass.ts';
import type { PlanCall } from './result.ts';

/** The default verdict on a move. Metadata gives an explicit verdict on all moves except those left to repair. */
const LEFT_TO_REPAIR: MoveVerdict = { kind: 'waits', why: 'its node was replaced, so repair moves this replica' };

/** Builds rebalancers whose plans are recorded in the log, with metadata's verdict on each move. */
export function tappedRebalancerFactory(definition: RebalancerDefinition<unknown>, log: CallCapture<PlanCall>) {
  return (context: undefined, options: unknown): WatchedRebalancer => {
    const inner = definition.create(context, options);
    let round: 'real' | 'dry-run' | undefined;
    let latest: ReturnType<typeof log.open> | undefined;
    let copies = new Map<PlannedMove, PlanCall['moves'][number][]>();
    /** Runs `serve` or `whyNone` as part of the latest plan's log entry. */
    const withinLatestPlan = <Result>(call: () => Result) => (latest ? latest.run(call) : call());
    return {
      restsAtTarget: inner.restsAtTarget === true,
      onRound(kind) {
        round = kind;
        copies = new Map();
      },
      plan(view) {
        const entry = log.open((atMs) => ({
          algorithm: definition.name,
          options,
          atMs,
          isDryRun: round !== 'real',
          view: structuredClone(view),
          moves: [],
          serving: [],
        }));
        latest = entry;
        if (round !== undefined) entry.takeEffect();
        round = undefined;
        const moves = entry.run(() => inner.plan(view), unwrapPluginMethod(inner, 'plan'));
        if (entry.copy === undefined) return moves;
        entry.copy.moves = moves.map((move) => {
          const { partition, from, to, cause, why, notBeforeMs, asReader } = move;
          const copy = { partition, from, to, cause, why, notBeforeMs, asReader, verdict: LEFT_TO_REPAIR };
          copies.set(move, [...(copies.get(move) ?? []), copy]);
          return copy;
        });
        return moves;
      },
      onVerdict(move, verdict) {
        if (log.isPast()) return;
        // A plan may list the same move object twice, and only its first occurrence can start.
        const open = copies.get(move)?.filter((copy) => copy.verdict.kind !== 'started') ?? [];
        for (const copy of verdict.kind === 'started' ? open.slice(0, 1) : open) copy.verdict = verdict;
      },
      serve(view) {
        const changes = withinLatestPlan(() => inner.serve?.(view)) ?? [];
        if (latest?.copy)
          latest.copy.serving = changes.map(({ kind, partition, node, why }) => ({ kind, partition, node, why }));
        return changes;
      },
      whyNone(view) {
        const standstill = withinLatestPlan(() => inner.whyNone?.(view));
        if (latest?.copy) latest.copy.whyNone = standstill;
        return standstill;
      },
    };
  };
}
