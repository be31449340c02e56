import type { Message } from '../host.ts';
import { CpuJob } from './cpu.ts';
import { type Fabric, HEADER_BYTES, wireBytes } from './fabric.ts';
import type { SimulatedNode } from './node.ts';

const ARRIVES = 0;
const WORKED = 1;

/** Sends a one-way message, and the copy that a fault makes of it. */
export function sendOneWay(fabric: Fabric, from: SimulatedNode, to: SimulatedNode, message: Message): void {
  const sizeBytes = wireBytes(message);
  const delivery = fabric.transmit(from, to, message, sizeBytes, true);
  if (delivery === undefined) return;
  const { delayMs, copyDelayMs } = delivery;
  const arriving = delivery.message ?? message;
  fabric.links.carry(
    from.place,
    to.place,
    sizeBytes,
    delayMs,
    new Packet(fabric, from, to, arriving, sizeBytes),
    ARRIVES,
  );
  if (copyDelayMs < 0) return;
  fabric.links.carry(
    from.place,
    to.place,
    sizeBytes,
    copyDelayMs,
    new Packet(fabric, from, to, arriving, sizeBytes),
    ARRIVES,
  );
}

/** A one-way message on its way and in the receiver's CPU queue. */
class Packet extends CpuJob {
  private readonly fabric: Fabric;
  private readonly from: SimulatedNode;
  private readonly to: SimulatedNode;
  private readonly message: Message;
  private readonly sizeBytes: number;

  constructor(fabric: Fabric, from: SimulatedNode, to: SimulatedNode, message: Message, sizeBytes: number) {
    super();
    this.fabric = fabric;
    this.from = from;
    this.to = to;
    this.message = message;
    this.sizeBytes = sizeBytes;
  }

  onEvent(op: number): void {
    if (op === ARRIVES) this.arrive();
    else if (this.to.cpu.finish(this)) this.dispatch();
  }

  private arrive(): void {
    const { to, message } = this;
    if (to.gate.closed) {
      to.gate.defer(this, ARRIVES);
      return;
    }
    if (to.service === undefined) {
      this.fabric.drop(to.machineUp ? 'no-process' : 'machine-down');
      return;
    }
    this.fabric.deliver(to, this.sizeBytes);
    const cost = to.costs.ofRequest(message.kind);
    if (cost === undefined) this.dispatch();
    else to.cpu.submitMessage(this, cost, to.cpuStream, this.sizeBytes - HEADER_BYTES, WORKED);
  }

  private dispatch(): void {
    this.to.service?.onMessage(this.message, this.from.id);
  }
}
