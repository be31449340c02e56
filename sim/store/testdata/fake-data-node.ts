import { crc32c } from '../../algorithms/hashes/hash.ts';
import type { NodeId } from '../../host.ts';
import { type DataReply, type DataRequest, isProbeRequest, type ProbeReply } from '../messages/block.ts';
import { sliceOf } from '../messages/byte-range.ts';
import { ScriptedServer } from './scripted-server.ts';
import type { TestBlock } from './test-blocks.ts';

/** Keeps blocks in memory. */
export class FakeDataNode extends ScriptedServer<DataRequest, DataReply | ProbeReply> {
  readonly id: NodeId;
  readonly blocks = new Map<string, TestBlock>();
  /** Writes under an older epoch are fenced off; every refusal carries this epoch. */
  epoch = 1;
  /** The answer to probes. */
  load: ProbeReply = { kind: 'block.load', inFlight: 0, latencyMs: 0 };

  constructor(id: NodeId) {
    super();
    this.id = id;
  }

  refusal(refusal: Extract<DataReply, { kind: 'block.refused' }>['refusal']): DataReply {
    return { kind: 'block.refused', refusal, epoch: this.epoch, detail: '' };
  }

  protected serve(request: DataRequest): DataReply | ProbeReply {
    if (isProbeRequest(request)) return this.load;
    if (request.kind === 'block.add') {
      if (request.epoch < this.epoch) return this.refusal('stale-epoch');
      const existed = this.blocks.has(request.block.id);
      this.blocks.set(request.block.id, { ref: request.block, bytes: request.body.bytes });
      return { kind: 'block.stored', generation: 1, existed };
    }
    if (request.kind !== 'block.read') return this.refusal('bad-request');
    const block = this.blocks.get(request.id);
    if (block === undefined) return this.refusal('absent');
    const { sizeBytes } = block.ref;
    const slice = sliceOf(request.range ?? { startBytes: 0, lengthBytes: sizeBytes }, sizeBytes, block.bytes.length);
    if (slice === undefined) return this.refusal('bad-request');
    const bytes = block.bytes.subarray(slice.start, slice.end);
    const body = { sizeBytes: slice.sizeBytes, bytes };
    return { kind: 'block.data', body, checksum: crc32c(bytes), generation: 1 };
  }
}
