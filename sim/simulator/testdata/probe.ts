import type {
  AbortHandler,
  CallFailure,
  CallHandler,
  DiskHandler,
  DiskResult,
  Exchange,
  Host,
  Message,
  NodeId,
  Service,
  TimerHandler,
} from '../../host.ts';

export interface ProbeOptions {
  readonly serves: boolean;
  /** Answers every request at once with `re:` and its kind. */
  readonly answer: boolean;
}

/** A component that does nothing but keep what reaches it. */
export class Probe implements Service, CallHandler, TimerHandler, DiskHandler, AbortHandler {
  readonly options: ProbeOptions;
  readonly incarnations: number[] = [];
  readonly timers: { readonly tag: number; readonly atMs: number }[] = [];
  readonly requests: { readonly message: Message; readonly exchange: Exchange }[] = [];
  readonly messages: { readonly from: NodeId; readonly message: Message }[] = [];
  readonly replies: { readonly tag: number; readonly message: Message }[] = [];
  readonly failures: { readonly tag: number; readonly failure: CallFailure }[] = [];
  readonly disk = new Map<number, DiskResult>();
  aborts = 0;
  #host: Host | undefined;

  constructor(options: ProbeOptions) {
    this.options = options;
  }

  get host(): Host {
    if (this.#host === undefined) throw new Error('not booted yet');
    return this.#host;
  }

  boot(host: Host): void {
    this.#host = host;
    this.incarnations.push(host.incarnation);
    if (this.options.serves) host.network.serve(this);
  }

  onTimer(tag: number): void {
    this.timers.push({ tag, atMs: this.host.clock.nowMs() });
  }

  onRequest(message: Message, exchange: Exchange): void {
    this.requests.push({ message, exchange });
    exchange.onAbort(this);
    if (this.options.answer) exchange.reply({ kind: `re:${message.kind}` });
  }

  onMessage(message: Message, from: NodeId): void {
    this.messages.push({ from, message });
  }

  onReply(tag: number, message: Message): void {
    this.replies.push({ tag, message });
  }

  onCallFailed(tag: number, failure: CallFailure): void {
    this.failures.push({ tag, failure });
  }

  onDisk(tag: number, result: DiskResult): void {
    this.disk.set(tag, result);
  }

  onAborted(): void {
    this.aborts++;
  }
}

export function body(realBytes: number, sizeBytes: number): { sizeBytes: number; bytes: Uint8Array } {
  return { sizeBytes, bytes: Uint8Array.from({ length: realBytes }, (_, i) => (i * 7 + 1) & 255) };
}

export function text(content: string): Uint8Array {
  return new TextEncoder().encode(content);
}

export function readBack(probed: Probe, tag: number): string {
  const result = probed.disk.get(tag);
  if (result?.ok !== true || result.bytes === undefined) throw new Error(`read failed: ${JSON.stringify(result)}`);
  return new TextDecoder().decode(result.bytes);
}
