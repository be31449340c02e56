import { BadField, type TraceFormat } from './format.ts';
import { binaryTable, headedTable, operationWords } from './shared/table.ts';

const NEVER = 0x7fffffffffffffffn;

/**
 * libCacheSim's binary format, in which most public cache traces are offered: little-endian records of 24 bytes, u32
 * seconds, u64 object, u32 size, i64 number of the object's next request (-1 or the largest if there is none).
 *
 * Each is a get: the format has no operations. The number of the next request is not used. Times are whole seconds.
 */
export const oracleGeneral = binaryTable({
  name: 'oracle-general',
  title: "libCacheSim's oracleGeneral, binary",
  gridMs: 1000,
  hasEpoch: false,
  unknownSizeBytes: 4096,
  recordBytes: 24,
  matches: (record) => isValidNextAccess(record.readBigInt64LE(16)),
  record(record) {
    const next = record.readBigInt64LE(16);
    if (!isValidNextAccess(next)) throw new BadField('next request', String(next), 'the number of a request, or -1');
    return {
      timeMs: record.readUInt32LE(0) * 1000,
      op: 'get',
      key: `object/${record.readBigUInt64LE(4)}`,
      sizeBytes: record.readUInt32LE(12),
    };
  },
});

/** Whether a value is plausible as the number of the next request. No trace has 2^40 requests. */
function isValidNextAccess(next: bigint): boolean {
  return next === -1n || next === NEVER || (next > 0n && next < 1n << 40n);
}

/** SCSI operation codes in hex (READ and WRITE of 6, 10, 12 and 16 bytes), and plain words. */
export const scsiOperations = operationWords({
  get: ['08', '28', 'a8', '88', 'read', 'r', 'get'],
  put: ['0a', '2a', 'aa', '8a', 'write', 'w', 'put'],
});

/** Positions of the fields of a record, by its version. */
interface Layout {
  readonly version: number;
  readonly bytes: number;
  readonly command: number;
  readonly length: number;
  readonly block: number;
  readonly time: number;
}

/**
 * VMware's vscsiStats as libCacheSim ships it: little-endian records with command, length in bytes, first block, and
 * time in µs.
 *
 * The block is the key; commands other than reads and writes are left out.
 */
function vscsi({ version, bytes, command, length, block, time }: Layout): TraceFormat {
  const hasVersion = (record: Buffer) => record.readUInt8(command + 3) === version;
  return binaryTable({
    name: `vscsi-${version}`,
    title: `vscsiStats ${version}, binary`,
    gridMs: 0,
    hasEpoch: false,
    unknownSizeBytes: 4096,
    recordBytes: bytes,
    matches: hasVersion,
    record(record) {
      if (!hasVersion(record)) throw new BadField('version', String(record.readUInt8(command + 3)), String(version));
      const op = scsiOperations.get(record.readUInt16LE(command).toString(16).padStart(2, '0'));
      if (op === undefined) return [];
      return {
        timeMs: Number(record.readBigUInt64LE(time)) / 1000,
        op,
        key: `block/${record.readBigUInt64LE(block)}`,
        sizeBytes: record.readUInt32LE(length),
      };
    },
  });
}

export const vscsi1 = vscsi({ version: 1, bytes: 32, command: 12, length: 4, block: 16, time: 24 });
export const vscsi2 = vscsi({ version: 2, bytes: 40, command: 0, length: 8, block: 16, time: 24 });

/**
 * Block or cache accesses as libCacheSim ships them (the CloudPhysics sample: `version,time,op,size,lbn`). `op` may be
 * absent (all reads). A block's address is the key. Times are whole seconds.
 */
export const libCacheSimCsv = headedTable({
  name: 'libcachesim-csv',
  title: "libCacheSim's CSV (CloudPhysics)",
  gridMs: 1000,
  hasEpoch: false,
  unknownSizeBytes: 4096,
  separator: ',',
  needs: ['time', 'object'],
  others: /^(op|size|version|next_access_vtime)$/,
  mark: /\blbn\b|\bnext_access_vtime\b/,
  aliases: {
    timestamp: 'time',
    lbn: 'object',
    obj_id: 'object',
    object_id: 'object',
    obj_size: 'size',
    object_size: 'size',
  },
  record: (row) => ({
    timeMs: row.whole('time') * 1000,
    op: row.cell('op') === undefined ? 'get' : row.operation('op', scsiOperations),
    key: `block/${row.text('object', 'the identity of a block or object')}`,
    ...(row.cell('size') === undefined ? {} : { sizeBytes: row.whole('size') }),
  }),
});
