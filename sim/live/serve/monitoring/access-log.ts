import { mkdir, open } from 'node:fs/promises';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf, UserError } from '../../../base/errors.ts';
import { PRIVATE_FILE, PRIVATE_FOLDER } from '../../host/durable.ts';
import type { Access } from '../../s3/access.ts';

const BATCH_MS = 100;
/** Requests never wait for the log. If its disk falls this far behind, lines are dropped. */
const MAX_WAITING_CHARACTERS = 16_000_000;

/** A line of JSON for each object of a request: the format `evenkeel` of `--trace`. */
export class AccessLogWriter {
  readonly #path: string;
  readonly #warn: (line: string) => void;
  #waiting = '';
  #written = Promise.resolve();
  #isDropping = false;

  constructor(path: string, warn: (line: string) => void) {
    this.#path = path;
    this.#warn = warn;
  }

  add(access: Access): void {
    if (this.#waiting.length > MAX_WAITING_CHARACTERS) return this.#drop('its disk is too slow');
    if (this.#waiting === '') this.#written = this.#written.then(() => this.#writeBatch());
    for (const key of access.keys.length === 0 ? [undefined] : access.keys) this.#waiting += lineOf(access, key);
  }

  /** Resolves when all lines so far are in the file. */
  flushed(): Promise<void> {
    return this.#written;
  }

  async #writeBatch(): Promise<void> {
    await sleep(BATCH_MS);
    const lines = Buffer.from(this.#waiting);
    this.#waiting = '';
    try {
      await append(this.#path, lines);
      if (this.#isDropping) this.#warn('the access log is written again');
      this.#isDropping = false;
    } catch (error) {
      this.#drop(messageOf(error));
    }
  }

  #drop(reason: string): void {
    if (!this.#isDropping) this.#warn(`the access log loses lines: ${reason}`);
    this.#isDropping = true;
  }
}

/** @throws UserError if the file can't be written. */
export async function createAccessLog(path: string): Promise<void> {
  try {
    await mkdir(dirname(path), { recursive: true, mode: PRIVATE_FOLDER });
    await append(path, Buffer.alloc(0));
  } catch (error) {
    throw new UserError(`the access log ${path} can't be written: ${messageOf(error)}`);
  }
}

/** One write, so that gateways can share the file. It is opened each time, so renaming it rotates the log. */
async function append(path: string, lines: Buffer): Promise<void> {
  const file = await open(path, 'a', PRIVATE_FILE);
  try {
    if ((await file.write(lines)).bytesWritten < lines.length) throw new Error('its disk is full');
  } finally {
    await file.close();
  }
}

function lineOf(access: Access, key: string | undefined): string {
  const { started, client, operation, status, error, objectBytes, receivedBytes, sentBytes } = access;
  const entry = {
    time: started,
    server: 'evenkeel',
    client,
    operation,
    bucket: access.bucket || undefined,
    key,
    query: access.query || undefined,
    status,
    error,
    objectBytes,
    receivedBytes,
    sentBytes,
    durationMs: Number(access.durationMs.toFixed(3)),
    requestId: access.id,
  };
  return `${printable(JSON.stringify(entry))}\n`;
}

/** Escapes, as JSON does, each character that could end a line or control a terminal. */
export function printable(text: string): string {
  const escaped = (sign: string) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return text.replace(/[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu, escaped);
}
