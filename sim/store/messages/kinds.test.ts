import { expectTypeOf, it } from 'vitest';
import type { RaftMessage } from '../raft/core/messages.ts';
import type { DataReply, DataRequest } from './block.ts';
import type { GatewayReply, GatewayRequest } from './gateway.ts';
import type { OTHER_KINDS, REQUEST_KINDS } from './kinds.ts';
import type { MetadataReply, MetadataRequest } from './metadata.ts';

it('lists every kind of message, as the type checker confirms', () => {
  type Sent = DataRequest | DataReply | GatewayRequest | GatewayReply | MetadataRequest | MetadataReply | RaftMessage;
  type Listed = (typeof REQUEST_KINDS)[keyof typeof REQUEST_KINDS][number] | (typeof OTHER_KINDS)[number];
  expectTypeOf<Exclude<Sent['kind'], Listed>>().toBeNever();
});
