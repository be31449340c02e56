import type { NodeId } from '../../host.ts';

/** A gateway counts as cut off only if at least this many data nodes leave its attempts unanswered. */
const MIN_SILENT_NODES = 2;
/** Send times closer than this count as equal, because they are computed from rounded latencies. */
const SAME_TIME_MS = 1e-3;

/** What is known of one gateway's connectivity to data nodes. All times are the send times of attempts. */
interface Contact {
  servedMs: number;
  /** The data nodes that have left later attempts unanswered. */
  silent: Set<NodeId> | undefined;
  /** The latest period in which the gateway was cut off. */
  gap: { readonly fromMs: number; toMs: number } | undefined;
}

/**
 * Detects gateways that are cut off from the data nodes: their attempts go unanswered while those nodes serve other
 * gateways.
 */
export class CutOffGatewayDetector {
  readonly #gateways = new Map<NodeId, Contact>();
  /** The send time of the attempt that each data node served last. Updated only while some gateway gets no answers. */
  readonly #servedMs = new Map<NodeId, number>();
  #unheard = 0;

  onServed(gateway: NodeId, node: NodeId, sentMs: number): void {
    const contact = this.#contactOf(gateway);
    if (sentMs > contact.servedMs) contact.servedMs = sentMs;
    if (this.#unheard === 0) return;
    this.#servedMs.set(node, sentMs);
    if (contact.silent === undefined) return;
    this.#unheard -= 1;
    contact.silent = undefined;
    if (contact.gap !== undefined) contact.gap.toMs = Math.min(contact.gap.toMs, sentMs);
  }

  /** Notes an attempt without an answer, and returns whether its gateway was cut off when it was sent. */
  onUnanswered(gateway: NodeId, node: NodeId, sentMs: number): boolean {
    const contact = this.#contactOf(gateway);
    if (sentMs > contact.servedMs + SAME_TIME_MS) {
      if (contact.silent === undefined) this.#unheard += 1;
      contact.silent = (contact.silent ?? new Set<NodeId>()).add(node);
      if (contact.silent.size >= MIN_SILENT_NODES && (this.#servedMs.get(node) ?? sentMs) > sentMs)
        contact.gap = { fromMs: contact.servedMs, toMs: Number.POSITIVE_INFINITY };
    }
    return contact.gap !== undefined && sentMs > contact.gap.fromMs && sentMs < contact.gap.toMs;
  }

  #contactOf(gateway: NodeId): Contact {
    const known = this.#gateways.get(gateway);
    if (known !== undefined) return known;
    const contact = { servedMs: Number.NEGATIVE_INFINITY, silent: undefined, gap: undefined };
    this.#gateways.set(gateway, contact);
    return contact;
  }
}
