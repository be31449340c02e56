import type { Body, Message, NodeId } from '../../host.ts';
import type { BlockRef, Stripe } from '../model.ts';
import type { ByteRange, PatchBase } from './block.ts';

/** What a client asks of a gateway, and what it is answered. */

/**
 * A client's request to a gateway.
 *
 * @example `const isRead = (request: GatewayRequest) => request.kind === 'gateway.get'`
 */
export type GatewayRequest =
  | {
      readonly kind: 'gateway.get';
      readonly key: string;
      readonly block: BlockRef;
      /** Byte range of the declared size; the whole block where absent. */
      readonly range?: ByteRange | undefined;
      /** The size of the client's whole request, if this is only a part of it. */
      readonly requestBytes?: number | undefined;
      /** Replicas that metadata knows to lack the block. They are asked last. */
      readonly lackedBy?: readonly NodeId[] | undefined;
      /** Set if the client may hedge this read: the gateway then names each replica that it asks. */
      readonly readId?: number | undefined;
      /** Set on a hedge: the replicas that the first call has asked. They are asked last. */
      readonly lateReplicas?: readonly NodeId[] | undefined;
      readonly epoch: number;
    }
  | {
      readonly kind: 'gateway.put';
      readonly key: string;
      readonly block: BlockRef;
      readonly epoch: number;
      readonly body: Body;
      /** The size of the client's whole request, if this is only a part of it. */
      readonly requestBytes?: number | undefined;
      /** Set if `body` is only a range of the new block. `block` then has the size and checksum of that range. */
      readonly base?: PatchBase | undefined;
    };

/** Whether a message is a request to a gateway, judged by its kind. */
export function isGatewayRequest(message: Message): message is GatewayRequest {
  return message.kind === 'gateway.get' || message.kind === 'gateway.put';
}

/** A gateway's one-way message to a client, as it sends a read with a `readId` to a replica. */
export interface ReplicaAsked {
  readonly kind: 'gateway.asked';
  readonly readId: number;
  readonly replica: NodeId;
}

export function isReplicaAsked(message: Message): message is ReplicaAsked {
  return message.kind === 'gateway.asked';
}

/**
 * A gateway's answer to a client.
 *
 * @example `const wasRetried = (reply: GatewayReply) => reply.kind === 'gateway.data' && reply.attempts > 1`
 */
export type GatewayReply =
  | {
      readonly kind: 'gateway.data';
      readonly body: Body;
      readonly checksum: number;
      readonly served: NodeId;
      readonly attempts: number;
      readonly epoch: number;
    }
  /** Durable on at least W replicas: `acked`, at the time of the answer. */
  | {
      readonly kind: 'gateway.stored';
      readonly acked: readonly NodeId[];
      /** The checksum of the new block, if the request had a `base`. */
      readonly checksum?: number | undefined;
      /** Under an erasure code. The commit must name it. */
      readonly stripe?: Stripe | undefined;
      readonly epoch: number;
      readonly attempts: number;
    }
  | {
      readonly kind: 'gateway.error';
      readonly error: GatewayError;
      readonly retryAfterMs?: number | undefined;
      readonly attempts: number;
      readonly epoch: number;
    };

/** Whether a message is a gateway's answer, judged by its kind. */
export function isGatewayReply(message: Message): message is GatewayReply {
  return message.kind === 'gateway.data' || message.kind === 'gateway.stored' || message.kind === 'gateway.error';
}

/**
 * `unavailable` (503: no backend), `overloaded` (503: shed, or over a limit), `timeout` (504), `bad-gateway`
 * (502: every replica that was tried failed), `absent` (404: no replica has the block), `no-space` (507),
 * `bad-request` (400).
 *
 * @example `const error: GatewayError = 'overloaded'`
 */
export type GatewayError = (typeof GATEWAY_ERRORS)[number];
export const GATEWAY_ERRORS = [
  'unavailable',
  'overloaded',
  'timeout',
  'bad-gateway',
  'absent',
  'no-space',
  'bad-request',
] as const;
