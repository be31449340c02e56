import type { NodeId } from '../../host.ts';
import type { MetadataReply } from '../messages/metadata.ts';
import type { MetadataSettings } from './config.ts';
import type { MetadataState } from './state/state.ts';

export function badRequest(detail: string): MetadataReply {
  return { kind: 'metadata.bad-request', detail };
}

export function unavailable(detail: string): MetadataReply {
  return { kind: 'metadata.unavailable', detail };
}

export function refused(detail: string): MetadataReply {
  return { kind: 'admin.refused', detail };
}

export function notLeader(hint: NodeId | undefined): MetadataReply {
  return { kind: 'metadata.not-leader', hint };
}

export function noMap({ nodes }: MetadataState, settings: MetadataSettings): MetadataReply {
  const expected = settings.expectedNodes ?? settings.replication;
  return unavailable(`no map yet: ${nodes.size} of ${expected} expected nodes have registered`);
}
