import type { Backend, BalancerDefinition, LoadFeedback, PickRequest } from '../../algorithms/balancers/balancer.ts';
import type { NodeId } from '../../host.ts';
import { type ReplayPass, unwrapPluginMethod } from './pass.ts';
import type { BackendWithFeedback, PickCall } from './result.ts';

/** A balancer's pick that is about to be made. */
export interface InterceptedPick {
  readonly request: PickRequest;
  readonly code: unknown;
  /** Copies the pick's input. {@link run} adds the chosen backend to the copy. */
  copy(): PickCall;
  run(): Backend;
}

/** Builds balancers whose picks go through `onPick`. */
export function tappedBalancerFactory(
  definition: BalancerDefinition<unknown>,
  pass: ReplayPass,
  onPick: (pick: InterceptedPick) => Backend,
): BalancerDefinition<unknown>['create'] {
  return (context, options) => {
    const inner = definition.create(context, options);
    const about = { algorithm: definition.name, options, gateway: `gateway-${(context.seat?.position ?? 0) + 1}` };
    const code = unwrapPluginMethod(inner, 'pick');
    const done = new Map<NodeId, BackendWithFeedback['done']>();
    const feedback = new Map<NodeId, LoadFeedback>();
    let table: readonly Backend[] = [];
    return {
      update(backends) {
        table = backends;
        inner.update(backends);
      },
      pick(eligible, request, pickId) {
        let call: PickCall | undefined;
        const copy = () => {
          call = {
            ...about,
            atMs: pass.nowMs,
            request: { key: request.key, keyHash: request.keyHash },
            eligible: eligible.map((each) => ({
              ...publicFields(each),
              done: done.get(each.id),
              feedback: feedback.get(each.id),
            })),
            backends: table.map(publicFields),
            picked: null,
          };
          return call;
        };
        const run = () => {
          const picked = inner.pick(eligible, request, pickId);
          if (call !== undefined) call.picked = picked.id;
          return picked;
        };
        return onPick({ request, code, copy, run });
      },
      onDone(backend, outcome, latencyMs, pickId) {
        done.set(backend.id, { atMs: pass.nowMs, outcome, latencyMs });
        inner.onDone(backend, outcome, latencyMs, pickId);
      },
      // These two methods are defined only if the balancer has them, since the gateway checks for their presence.
      ...(inner.refresh && { refresh: inner.refresh.bind(inner) }),
      ...(inner.onFeedback && {
        onFeedback(backend: Backend, load: LoadFeedback) {
          feedback.set(backend.id, { ...load });
          inner.onFeedback?.(backend, load);
        },
      }),
    };
  };
}

function publicFields({ id, index, zone, weight, inFlight }: Backend): Backend {
  return { id, index, zone, weight, inFlight };
}
