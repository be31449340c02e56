import type { DataRefusal, DataReply } from '../messages/block.ts';
import type { GatewayError } from '../messages/gateway.ts';
import type { AttemptVerdict } from './traffic-window.ts';

/**
 * For each refusal of a data node: the client's error, and the verdict on the node. It is a fault if another replica
 * might have served the request, and no fault if the node was right to refuse.
 */
const REFUSALS: Readonly<Record<DataRefusal, { readonly error: GatewayError; readonly verdict: AttemptVerdict }>> = {
  absent: { error: 'absent', verdict: 'success' },
  'no-space': { error: 'no-space', verdict: 'success' },
  'bad-request': { error: 'bad-request', verdict: 'success' },
  conflict: { error: 'bad-request', verdict: 'success' },
  'stale-epoch': { error: 'unavailable', verdict: 'success' },
  generation: { error: 'unavailable', verdict: 'success' },
  fenced: { error: 'unavailable', verdict: 'fault' },
  overloaded: { error: 'overloaded', verdict: 'fault' },
  corrupt: { error: 'bad-gateway', verdict: 'fault' },
  'io-error': { error: 'bad-gateway', verdict: 'fault' },
};

/** Replies are not validated, so an unknown refusal must not end the process. */
export function meaningOf(refusal: DataRefusal) {
  return REFUSALS[refusal] ?? REFUSALS['io-error'];
}

/** Whether a data node's answer is an error that another replica might not have given. */
export function isFault(reply: DataReply): boolean {
  return reply.kind === 'block.refused' && meaningOf(reply.refusal).verdict === 'fault';
}

/** Whether the same request may succeed later. Such errors carry Retry-After. */
export function isTransient(error: GatewayError): boolean {
  return error === 'unavailable' || error === 'overloaded';
}
