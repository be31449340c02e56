import type { NodeId } from '../host.ts';
import type { OperationEndEvent } from '../record/operations.ts';
import type { UniqueGenerationCheck } from './consensus/one-content.ts';
import { IntegrityCheck } from './consistency/integrity.ts';
import type { SampledKeyHistories } from './consistency/key-model.ts';
import { LinearizabilityCheck, type LinearizabilityScope } from './consistency/linearizability-check.ts';
import { ListingCheck } from './consistency/listing.ts';
import type { ResurrectionCheck } from './consistency/resurrection.ts';
import { StaleReadCheck } from './consistency/session.ts';
import type { GatewayCheck } from './gateway.ts';
import type { CapacityCheck } from './redundancy/capacity.ts';
import type { PartitionSizeTracker } from './redundancy/partition-bytes.ts';

interface OperationChecksInput {
  readonly model: SampledKeyHistories;
  readonly stored: PartitionSizeTracker;
  readonly splitBrain: UniqueGenerationCheck;
  readonly gateway: GatewayCheck;
  readonly capacity: CapacityCheck;
  readonly resurrection: ResurrectionCheck;
  readonly linearizability: LinearizabilityScope | 'off';
  /** Maximum staleness of reads. */
  readonly staleWithinMs: number;
}

/**
 * Passes each answer that a client got to every check that it concerns. Such answers are the most frequent event, so
 * the key is looked up once, and a read of the newest version, as nearly all are, ends after a few comparisons.
 */
export class OperationCheckDispatcher {
  readonly session = new StaleReadCheck();
  readonly integrity = new IntegrityCheck();
  readonly linearizability: LinearizabilityCheck | undefined;
  readonly listing: ListingCheck;
  readonly #input: OperationChecksInput;

  constructor(input: OperationChecksInput) {
    this.#input = input;
    this.linearizability =
      input.linearizability === 'off' ? undefined : new LinearizabilityCheck(input.linearizability);
    this.listing = new ListingCheck(input.model, input.resurrection);
  }

  onOperation(event: OperationEndEvent, nodeId: NodeId, nowMs: number): void {
    this.#input.gateway.onOperation(event, nodeId, nowMs);
    switch (event.op) {
      case 'get':
      case 'head':
        return this.#onRead(event, nodeId, nowMs);
      case 'list':
        return this.#onList(event, nodeId, nowMs);
      case 'copy':
        return this.#onCopy(event, nodeId, nowMs);
      case 'put':
      case 'delete':
        return this.#onWrite(event, nodeId, nowMs);
    }
  }

  /** Records an object version that was loaded into the store directly, without a client operation. */
  preload(key: string, generation: number, checksum: number, sizeBytes: number): void {
    this.#input.model.preload(key, generation, checksum, sizeBytes);
    this.linearizability?.preload(key, generation, checksum);
  }

  /** Finishes the checks at the end of the run. `unfinished` counts the operations that never ended. */
  close(unfinished: number): void {
    this.session.close(unfinished);
    this.linearizability?.close(unfinished);
    this.integrity.close(unfinished);
    this.listing.close(unfinished);
  }

  #onRead(event: OperationEndEvent, nodeId: NodeId, nowMs: number): void {
    const { model, resurrection, staleWithinMs } = this.#input;
    const history = model.of(event.key);
    // A read that may be stale counts as invoked earlier by its staleness bound.
    const calledMs = nowMs - event.latencyMs - staleWithinMs;
    this.linearizability?.onOperation(event, calledMs, nowMs, history);
    if (history === undefined || event.status !== 'ok') return;
    if (event.op === 'get') {
      if (history.isPlainGet(event.generation, event.checksum, calledMs)) {
        this.integrity.onPlainGet();
        return this.session.onPlainRead();
      }
      this.integrity.onGet(event, history, nodeId, nowMs);
      model.recordGet(event, history, nowMs);
    }
    const floor = history.floor(calledMs);
    this.session.onRead(event, history, floor, nodeId, nowMs);
    if (typeof floor === 'object' && floor.deleted)
      resurrection.onSeen(event.key, event.generation, floor, event.op, nodeId, nowMs);
  }

  /** Handles a copy as a write. A copy that completes a multipart upload also deletes the parts, if it takes effect. */
  #onCopy(event: OperationEndEvent, nodeId: NodeId, nowMs: number): void {
    this.#onWrite(event, nodeId, nowMs);
    if (event.generation === 0 && event.status !== 'unknown') return;
    for (const key of event.consumed ?? [])
      this.#onWrite({ ...event, op: 'delete', key, condition: undefined }, nodeId, nowMs);
  }

  #onWrite(event: OperationEndEvent, nodeId: NodeId, nowMs: number): void {
    const { model, stored, splitBrain, capacity } = this.#input;
    const { op, key, status, generation, checksum } = event;
    const calledMs = nowMs - event.latencyMs;
    if (op === 'delete') capacity.onDelete(event, nodeId, nowMs);
    if (status === 'unknown' || generation > 0) stored.onWrite(key, nowMs);
    if (status === 'ok' && generation > 0) {
      if (op === 'put') splitBrain.onPut(event, nodeId, nowMs);
      this.listing.onWrite(event, calledMs, nodeId, nowMs);
    }
    const history = model.of(key);
    this.linearizability?.onOperation(event, calledMs, nowMs, history);
    if (history === undefined || status === 'failed') return;
    const write = { deletes: op === 'delete', checksum };
    this.integrity.onWrite(event, write, calledMs);
    model.recordWrite(event, history, nowMs);
    this.session.onWrite(event, write, calledMs);
  }

  #onList(event: OperationEndEvent, nodeId: NodeId, nowMs: number): void {
    const { listing, status } = event;
    if (listing !== undefined && status === 'ok')
      this.listing.onListing(listing, nowMs - event.latencyMs, nodeId, nowMs);
  }
}
