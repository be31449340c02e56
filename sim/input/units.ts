import bytes from 'bytes';
import ms from 'ms';
import { z } from 'zod';
import { accepted } from './fields.ts';
import type { TimeUnit } from './moments.ts';

export const durationText = /^\d+(\.\d+)? ?(ms|s|sec|m|min|h|hr|d)$/;
// Without flags, which JSON Schema lacks.
export const byteSizeText = /^(\d+(?:\.\d+)?) ?(?:[bB]ytes|BYTES|[bB]|([kmgtpKMGTP])(?:[iI]?[bB])?)$/;

function isDurationText(value: string): value is ms.StringValue {
  return durationText.test(value);
}

/** Milliseconds of `60s`, `1.5m`, `250ms`, `2h`, `1d`; undefined for any other text. */
export function parseDuration(value: string): number | undefined {
  return isDurationText(value) ? ms(value) : undefined;
}

/** Bytes of `512b`, `64kb`, `64 KiB`, `64K`, `1.5mb`, `2gb`, `1tb` (1 kb is 1,024 bytes, as 1 KiB); undefined for any other text. */
export function parseByteSize(value: string): number | undefined {
  const [, count, prefix = ''] = byteSizeText.exec(value) ?? [];
  return count === undefined ? undefined : (bytes.parse(`${count}${prefix}b`) ?? undefined);
}

/** A number from 0, or a text that `parse` knows. */
export function quantity<Parsed extends number | string>(what: string, parse: (value: string) => Parsed | undefined) {
  const wrong = accepted(what);
  return z.union([z.number(), z.string()], wrong).transform((value, context) => {
    const parsed = typeof value === 'number' ? value : parse(value);
    if (parsed !== undefined && (typeof parsed === 'string' || (Number.isFinite(parsed) && Number(parsed) >= 0)))
      return parsed;
    context.addIssue({ code: 'custom', message: wrong.error({ input: value }), input: value });
    return z.NEVER;
  });
}

/** A span of time: a number of ms, or a text with a unit. Gives ms, 0 or more. */
export const duration = quantity("ms from 0, or a text such as '250ms', '60s', '5m', '2h'", parseDuration);

export const positiveDuration = duration.refine((value) => value > 0, 'accepted: longer than 0 ms');

/** A size: a number of bytes, or a text with a unit. Gives bytes, 0 or more. */
export const byteSize = quantity("bytes from 0, or a text such as '512b', '64kb', '64 KiB', '1gb'", parseByteSize);

/** The units that times of a trace can have; `us` is µs on a keyboard without it. */
export const TIME_UNITS = ['s', 'ms', 'us', 'µs', 'ns'] as const;

export const timeUnit = z
  .enum(TIME_UNITS, accepted(TIME_UNITS.join(', ')))
  .transform((unit): TimeUnit => (unit === 'us' ? 'µs' : unit));
