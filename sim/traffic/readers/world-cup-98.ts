import type { RecordedOperation } from '../request.ts';
import { BadField } from './format.ts';
import { binaryTable } from './shared/table.ts';

/** Operations by method code. The higher codes (TRACE, OPTIONS, CONNECT, unknown) are not for objects. */
const methods: readonly RecordedOperation[] = ['get', 'head', 'put', 'put', 'delete'];
const METHODS = 9;
const TYPES = 13;
/** Codes of the HTTP statuses, which the lower six bits of the status byte hold. */
const status = { ok: 2, partial: 8, notModified: 13, firstError: 15, notFound: 19 };
const NO_SIZE = 0xffffffff;
/** The site was up from April to July 1998. */
const TRACE_PERIOD = { fromS: 891_000_000, untilS: 902_000_000 };

const isInTracePeriod = (timeS: number) => timeS >= TRACE_PERIOD.fromS && timeS < TRACE_PERIOD.untilS;

/**
 * The web site of the 1998 World Cup (Arlitt & Jin, 2000): big-endian records of 20 bytes, u32 seconds from 1970, u32
 * client, u32 object, u32 size, u8 method, u8 status, u8 type, u8 server.
 *
 * As in a common log: POST and PUT → put, a GET that was answered 304 → head, 404 means that there is no such object,
 * and the size is that of an answer 200. An answer 206 is a range, and refused writes are left out. Times are whole
 * seconds.
 */
export const worldCup98 = binaryTable({
  name: 'world-cup-98',
  title: 'World Cup 98, binary',
  gridMs: 1000,
  hasEpoch: true,
  unknownSizeBytes: 4096,
  recordBytes: 20,
  matches: (record) =>
    isInTracePeriod(record.readUInt32BE(0)) && record.readUInt8(16) < METHODS && record.readUInt8(18) < TYPES,
  record(record) {
    const timeS = record.readUInt32BE(0);
    const method = record.readUInt8(16);
    if (!isInTracePeriod(timeS))
      throw new BadField('time', String(timeS), 'seconds from 1970, in the spring or summer of 1998');
    if (method >= METHODS) throw new BadField('method', String(method), `0 to ${METHODS - 1}`);
    const op = methods[method];
    if (op === undefined) return [];
    const answer = record.readUInt8(17) & 63;
    const sizeBytes = record.readUInt32BE(12);
    if ((op === 'put' || op === 'delete') && answer >= status.firstError) return [];
    const hasBody = op === 'get' && sizeBytes !== NO_SIZE;
    return {
      timeMs: timeS * 1000,
      op: op === 'get' && answer === status.notModified ? 'head' : op,
      key: `object/${record.readUInt32BE(8)}`,
      client: String(record.readUInt32BE(4)),
      ...(hasBody && answer === status.ok ? { sizeBytes } : {}),
      ...(hasBody && answer === status.partial && sizeBytes > 0
        ? { rangeBytes: sizeBytes, leastBytes: sizeBytes }
        : {}),
      missing: answer === status.notFound,
    };
  },
});
