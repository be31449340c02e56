import { z } from 'zod';
import { foundAndAccepted } from '../../algorithms/algorithm.ts';
import { messageOf } from '../../base/errors.ts';
import { strict } from '../../input/fields.ts';
import { InputError } from '../../input/input-error.ts';
import type { TraceFormat, TraceRecord } from '../../traffic/readers/format.ts';
import { operations } from '../../traffic/request.ts';
import { TrafficError } from '../../traffic/traffic-error.ts';
import type { CustomLogFormat } from '../schema/custom-parts.ts';
import { formatTimeLimit } from '../watchdog/time-budget.ts';
import { formatReturnedValue, PluginCallGuard } from './call-guard.ts';
import { withoutNondeterminism } from './forbidden.ts';
import { CALL_CPU_LIMIT_MS } from './hang-watch.ts';
import { runWithHangWatchdog } from './main-thread-watch.ts';
import { PluginError } from './plugin-error.ts';

const bytes = z.int().min(0).optional();
const recordSchema = strict({
  timeMs: z.number(),
  op: z.enum(operations),
  key: z.string(),
  sizeBytes: bytes,
  leastBytes: bytes,
  rangeBytes: bytes,
  firstByte: bytes,
  tookMs: z.number().min(0).optional(),
  client: z.string().optional(),
  missing: z.boolean().optional(),
  joined: z.boolean().optional(),
}).refine(({ op, key }) => key !== '' || op === 'list', { path: ['key'], error: 'found "", accepted: a name' });

/**
 * Wraps a custom format for the readers, and checks its contract at every line. A line is malformed if the format
 * throws or returns an invalid request. Any other violation throws a TrafficError.
 */
export function guardedLogFormat(definition: CustomLogFormat, title: string, limitMs = CALL_CPU_LIMIT_MS): TraceFormat {
  const { name, gridMs = 0, hasEpoch = false, unknownSizeBytes = 64 * 1024 } = definition;
  const guard = new PluginCallGuard('log format', name);
  const malformed = (what: string) => new InputError(`log format "${name}": ${what}`);
  const checkRecords = (records: readonly TraceRecord[] | InputError) => {
    if (records instanceof InputError) throw records;
    if (!Array.isArray(records))
      throw guard.failure(
        'parse',
        `returned ${formatReturnedValue(records)}; accepted: a list of requests, which may be empty`,
      );
    for (const record of records) {
      const [issue] = recordSchema.safeParse(record).error?.issues ?? [];
      if (issue !== undefined) throw malformed([...issue.path, foundAndAccepted(record, issue)].join(': '));
    }
    return records;
  };
  return {
    name,
    title,
    gridMs,
    hasEpoch,
    unknownSizeBytes,
    matches: () => true,
    parser() {
      const inner = guard.create(() => definition.create(), ['parse']);
      const attempt = (line: string) => {
        try {
          return inner.parse(line);
        } catch (error) {
          return malformed(messageOf(error));
        }
      };
      return { parse: (line) => checkRecords(guard.run('parse', () => attempt(line))) };
    },
    // Logs are also read on the main thread, which lacks the guards of a worker.
    guard(work) {
      try {
        const outcome = withoutNondeterminism(() => runWithHangWatchdog(work, limitMs));
        if ('overrun' in outcome)
          throw guard.failure('parse', `did not return within ${formatTimeLimit(outcome.overrun)}`);
      } catch (error) {
        throw error instanceof PluginError ? new TrafficError(error.message) : error;
      }
    },
  };
}
