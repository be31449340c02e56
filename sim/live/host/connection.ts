import type { Socket } from 'node:net';
import { encodeFrame, type Frame, FrameReader } from './frame.ts';
import { CONNECT_LIMIT_MS, openSocket } from './transport.ts';

/** Where a node listens. */
export interface Address {
  readonly host: string;
  readonly port: number;
}

export function hostAndPort({ host, port }: Address): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}

/** Carries frames, in order, until it breaks. */
export interface Link {
  /** False if the frame was not queued. */
  send(frame: Frame): boolean;
  destroy(): void;
}

/** Is notified of what happens on a connection. */
export interface ConnectionOwner {
  onFrame(frame: Frame, connection: Link): void;
  /** Called once, when the connection is closed or could not be made; `established` says whether it ever worked. */
  onClosed(connection: Link, established: boolean): void;
}

/** More than this waiting to be sent means that the peer does not keep up. */
const MAX_QUEUED_BYTES = 64 * 1024 * 1024;
/** A machine that loses power closes no connections; probes find that out. */
const KEEP_ALIVE_MS = 10_000;

/** All sockets read into this between frames. */
const SCRATCH = Buffer.allocUnsafeSlow(64 * 1024);

/** A link over a socket. */
export class Connection implements Link {
  readonly #socket: Socket;
  readonly #owner: ConnectionOwner;
  readonly #reader: FrameReader;
  #established: boolean;
  #closed = false;

  /** Takes over a socket that is connected, or is about to be. */
  constructor(socket: Socket, owner: ConnectionOwner, reader = new FrameReader()) {
    this.#reader = reader;
    this.#socket = socket;
    this.#owner = owner;
    this.#established = !socket.connecting;
    socket.setNoDelay(true);
    socket.setKeepAlive(true, KEEP_ALIVE_MS);
    socket.on('drain', () => socket.resume());
    socket.on('data', (piece: Buffer) => this.#receive(piece));
    // The close that follows says all that matters.
    socket.on('error', () => {});
    socket.on('close', () => this.#finish());
    // A peer that has ended its side will not answer any more.
    socket.on('end', () => socket.destroy());
  }

  static to({ host, port }: Address, secret: string | undefined, owner: ConnectionOwner): Connection {
    const limit = setTimeout(() => connection.destroy(), CONNECT_LIMIT_MS);
    const reader = new FrameReader();
    // A large reply is read straight into its frame.
    const onread = {
      buffer: () => reader.gap ?? SCRATCH,
      callback(length: number, target: Buffer) {
        const piece = target.subarray(0, length);
        connection.#receive(target === SCRATCH ? Buffer.from(piece) : piece);
        return true;
      },
    };
    const socket = openSocket(host, port, secret, onread, () => {
      clearTimeout(limit);
      connection.#established = true;
    });
    socket.on('close', () => clearTimeout(limit));
    const connection: Connection = new Connection(socket, owner, reader);
    return connection;
  }

  get closed(): boolean {
    return this.#closed;
  }

  /**
   * Sends a frame; false if it was not queued. A full queue takes no requests and messages. It takes replies, whose
   * work is done, and no more requests are read until it has drained.
   */
  send(frame: Frame): boolean {
    if (this.#closed) return false;
    if (this.#socket.writableLength > MAX_QUEUED_BYTES) {
      if (frame.type === 'request' || frame.type === 'message') return false;
      if (frame.type === 'reply') this.#socket.pause();
    }
    const pieces = encodeFrame(frame);
    if (pieces.length > 1) this.#socket.cork();
    for (const piece of pieces) this.#socket.write(piece);
    this.#socket.uncork();
    return true;
  }

  /** Closes it at once; the owner is notified. */
  destroy(): void {
    this.#socket.destroy();
    this.#finish();
  }

  #receive(piece: Buffer): void {
    let frames: Frame[];
    try {
      frames = this.#reader.push(piece);
    } catch {
      // The peer does not speak the protocol, so the connection's open calls are reset.
      this.destroy();
      return;
    }
    for (const frame of frames) if (!this.#closed) this.#owner.onFrame(frame, this);
  }

  #finish(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#owner.onClosed(this, this.#established);
  }
}
