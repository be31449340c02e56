import { resolve } from 'node:path';
import { DAY_MS } from '../../base/units.ts';
import { datesLike } from '../../input/dates.ts';
import { readLines } from '../readers/shared/lines.ts';
import { TIME_OF_DAY } from '../trace-moment.ts';
import { TrafficError } from '../traffic-error.ts';

/** A time of the day with its offset from UTC. */
const ZONED = /:\d{2}(?:[.,]\d+)?\s*(?:[ap]m\s*)?(?:Z|UTC|GMT|[+-]\d{2}:?(?:\d{2})?)\]?\s*$/i;
const ZONE_IN_LINE = /\d{1,2}:\d{2}:\d{2}(?:[.,]\d+)? ?([+-])(\d{2}):?(\d{2})\b/;

/** A file of recorded traffic, and the time that it covers. */
export interface Recording {
  readonly path: string;
  /** Folder to which `path` is relative. */
  readonly root?: string | undefined;
  /** Time of the first request, in ms since 1970 if there is a `date`. */
  readonly startMs: number;
  readonly durationMs: number;
  /** Absent if times count from an unknown start. */
  readonly date?: string | undefined;
}

/**
 * Converts a time to ms from a recording's first request, limited to the recording. The log's clock has the offset from
 * UTC that its lines show.
 *
 * @param setting that holds the time, for errors
 * @throws TrafficError if the recording has no clock, or passed this time of the day more than once
 */
export async function msFromStart(setting: string, moment: number | string, recording: Recording): Promise<number> {
  const { path, startMs, durationMs, date } = recording;
  if (typeof moment === 'number') return Math.min(moment, durationMs);
  const refuse = (accepted: string) => new TrafficError(`${setting}: found '${moment}'; accepted: ${accepted}`);
  if (date === undefined) throw refuse(`a time from the first request, such as '90m', since ${path} has no dates`);
  const zoneMs = await zoneOf(recording);
  const [, hour, minute, second = 0] = TIME_OF_DAY.exec(moment) ?? [];
  if (hour === undefined) {
    const ms = datesLike([moment])(moment) - (ZONED.test(moment) ? 0 : zoneMs) - startMs;
    return Math.max(0, Math.min(ms, durationMs));
  }
  const midnightMs = Math.floor((startMs + zoneMs) / DAY_MS) * DAY_MS - zoneMs - startMs;
  const firstMs = midnightMs + ((Number(hour) * 60 + Number(minute)) * 60 + Number(second)) * 1_000;
  const [ms, again] = [firstMs, firstMs + DAY_MS, firstMs + 2 * DAY_MS].filter((at) => at >= 0 && at < durationMs);
  if (again !== undefined)
    throw refuse(`one with its date, such as '${date} ${moment}', since ${path} has several days`);
  return ms ?? (firstMs < 0 ? 0 : durationMs);
}

/** Offset of the log's clock from UTC, from the first line that shows one; 0 if none does. */
export async function zoneOf({ path, root = '.' }: Pick<Recording, 'path' | 'root'>): Promise<number> {
  // Binary records show no offset.
  const recordBytesOf = (start: string) => (start.includes('\0') ? start.length : undefined);
  const lines = readLines(resolve(root, path), { name: path, recordBytesOf });
  try {
    const { value } = await lines.next();
    const shown = Array.isArray(value) ? value.map((line: string) => ZONE_IN_LINE.exec(line)) : [];
    const [, sign, hours, minutes] = shown.find((match) => match !== null) ?? [];
    return (sign === '-' ? -1 : 1) * (Number(hours ?? 0) * 60 + Number(minutes ?? 0)) * 60_000;
  } finally {
    await lines.return({ bytes: 0, sha256: '' });
  }
}
