import { z } from 'zod';

/** The format version of records and comparisons. */
export const RECORD_VERSION = 1;

export const ms = z.number().nonnegative().describe('virtual ms from the start of the run');
export const count = z.number().int().nonnegative();
export const series = z.array(z.number()).describe('one value per time bucket');
export const gappySeries = z
  .array(z.number().nullable())
  .describe('one value per time bucket; null where nothing was measured');
