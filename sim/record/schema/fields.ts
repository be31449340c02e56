import { z } from 'zod';
import { type Notice, SEVERITIES } from '../../notices/notice.ts';

/** The format version of records and comparisons. */
export const RECORD_VERSION = 1;

export const ms = z.number().nonnegative().describe('virtual ms from the start of the run');
export const count = z.number().int().nonnegative();
export const series = z.array(z.number()).describe('one value per time bucket');
export const seriesWithGaps = z
  .array(z.number().nullable())
  .describe('one value per time bucket; null where nothing was measured');

/** Notices of any kind are accepted, so that a record from a later release can be read. */
const anyNotice = z.strictObject({ kind: z.string(), severity: z.enum(SEVERITIES), facts: z.looseObject({}) });
export const notice = anyNotice as z.ZodType as z.ZodType<Notice>;
export const notices = z.array(notice).describe('doubts, as data');

/** A flag on the stored curve of a cause or remedy: its requests are bucketed by send time, not by completion time. */
export const isBySending = z
  .literal(true)
  .optional()
  .describe('requests go by the time of sending, and a bucket has the latency of its step; absent in older curves');
