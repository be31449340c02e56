import { showLogged } from '../../input/fields.ts';
import { InputError } from '../../input/input-error.ts';
import type { TimeUnit } from '../../input/moments.ts';
import { describeInvalidBytes } from '../../input/text.ts';
import type { Notice } from '../../notices/notice.ts';
import type { RecordedOperation } from '../request.ts';
import type { LoggedRequest } from './logged-request.ts';

/**
 * One request of a recorded trace.
 *
 * @example `const request: TraceRecord = { timeMs: 1_500, op: 'get', key: '/index.html', sizeBytes: 4_096 }`
 */
export interface TraceRecord {
  /** The time in ms from any origin. After loading, times count from the first record. */
  readonly timeMs: number;
  readonly op: RecordedOperation;
  readonly key: string;
  /** Size of the whole object, in bytes; absent if not recorded. */
  readonly sizeBytes?: number;
  /** The object is at least this large, in bytes: a range or a part of it was sent. */
  readonly leastBytes?: number;
  /** Length of the range that a get read, in bytes; absent if it read the whole object. */
  readonly rangeBytes?: number;
  /** The offset at which the range starts; absent if not recorded. */
  readonly firstByte?: number;
  /** Response time in ms, as the server logged it; absent if not recorded. */
  readonly tookMs?: number;
  /** The client; absent if not recorded. */
  readonly client?: string;
  /** True if the line says that there was no such object. */
  readonly missing?: boolean;
  /** True if this was issued together with the record before it (same request of a user). */
  readonly joined?: boolean;
}

/**
 * Parses the lines of one file, in order; for a binary format its records, each a string with one character per byte.
 * Stateful: a header names the columns of later lines.
 */
export interface LineParser {
  /** In a table of counts, the period that a row covers. It is known only after the last line. */
  periodMs?(): number | undefined;
  /**
   * The records of a line; none for a line that is well formed but no request for an object.
   * @throws InputError when the line is malformed.
   */
  parse(line: string): readonly TraceRecord[];
  /** Requests that are complete only at the end of the file, in no order. */
  rest?(): readonly TraceRecord[];
  /** The mean sizes of objects without a recorded size, if the whole file shows them. */
  meanSizes?(): MeanSizes | undefined;
  /** What was assumed about the file, or left out. */
  notices?(): readonly Notice[];
}

/** Receives each HTTP request of an access log, even if it is not for an object, with its line and its named fields. */
export type RequestListener = (request: LoggedRequest, line: string, named: NamedFields | undefined) => void;

export type NamedFields = readonly (readonly [name: string, text: string])[];

/** A public format of recorded traffic. Listed in `readers/registry.ts`. */
export interface TraceFormat {
  readonly name: string;
  /** A short label. */
  readonly title: string;
  /**
   * The resolution of the times. Records with equal times are spread over this interval. 0 if times are exact to a ms.
   */
  readonly gridMs: number;
  /** True if times count from 1970: the trace then has a date. */
  readonly hasEpoch: boolean;
  /** True if a line counts the requests of a period. The scan then finds the period, and uses it as `gridMs`. */
  readonly hasCounts?: boolean;
  /** Size in bytes of objects without a recorded size. */
  readonly unknownSizeBytes: number;
  /** The same for objects that the trace writes, if it differs. */
  readonly unknownPutBytes?: number;
  /** Describes the logged durations; by default from the request to the last byte sent. */
  readonly durations?: string;
  /** Length of a record, of a binary format; absent where the file is lines of text. */
  readonly recordBytes?: number;
  /** True if its first line names the columns: that line alone identifies the format. */
  readonly isHeaded?: boolean;
  /** Separator of a table whose quoted cells may hold line breaks. Its parser gets whole rows. */
  readonly quotedBetween?: string | undefined;
  /** True if the lines hold only numbers, so that recognising the format from them is uncertain. */
  readonly isBare?: boolean;
  /** True if this line, or record, fits the format. Called with the first few of a file. */
  matches(line: string): boolean;
  /** @param onRequest - Only access logs call it. */
  parser(onRequest?: RequestListener): LineParser;
  /** Only custom formats have this. It parses a batch of lines under the guards against hangs and forbidden calls. */
  guard?(work: () => void): void;
  /**
   * Adapts the format to a file, using its first lines, which together reveal more than any single line.
   *
   * @param unit of the times, if the user named it
   */
  fitted?(first: readonly string[], unit?: TimeUnit): TraceFormat;
}

/** A malformed line: which field, what was found, what is accepted. */
export class BadField extends InputError {
  constructor(field: string, found: string | undefined, accepted: string) {
    const problem = `${found === undefined ? 'missing' : `found ${showLogged(found)}`}; accepted: ${accepted}`;
    super(`field ${field}: ${found?.isWellFormed() === false ? describeInvalidBytes(found) : problem}`);
  }
}

export type MeanSizes = Partial<Pick<TraceFormat, 'unknownSizeBytes' | 'unknownPutBytes'>>;

/** A malformed sample is skipped here, and reported when its line is parsed. */
export function unlessMalformed<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}
