import type { DataRefusal } from '../messages/block.ts';
import type { GatewayError } from '../messages/gateway.ts';
import type { Verdict } from './traffic-window.ts';

/** The error that a client gets for a data node's refusal. */
export function errorOf(refusal: DataRefusal): GatewayError {
  switch (refusal) {
    case 'absent':
    case 'overloaded':
    case 'no-space':
    case 'bad-request':
      return refusal;
    case 'conflict':
      return 'bad-request';
    case 'corrupt':
    case 'io-error':
      return 'bad-gateway';
    case 'stale-epoch':
    case 'generation':
    case 'fenced':
      return 'unavailable';
  }
}

/**
 * What a refusal says about the data node: a fault if another replica might have served the request; no fault if the node was
 * right to refuse.
 */
export function verdictOf(refusal: DataRefusal): Verdict {
  switch (refusal) {
    case 'corrupt':
    case 'io-error':
    case 'overloaded':
    case 'fenced':
      return 'fault';
    case 'absent':
    case 'conflict':
    case 'stale-epoch':
    case 'generation':
    case 'bad-request':
    case 'no-space':
      return 'success';
  }
}

/** Whether the same request may succeed later. Such errors carry Retry-After. */
export function isTransient(error: GatewayError): boolean {
  return error === 'unavailable' || error === 'overloaded';
}
