import type { TraceRecord } from './format.ts';
import { headedTable, type LogRow, operationWords } from './shared/table.ts';

const cacheOperations = operationWords({ get: ['GET', 'GET_LEASE'], put: ['SET', 'SET_LEASE'], delete: ['DELETE'] });

/**
 * Meta's key-value cache (CacheLib, 2022 and 2024, whose columns come in another order). A line stands for `op_count`
 * requests of one second. A read of 0 bytes was a miss. Times are whole seconds.
 */
export const metaCache = headedTable({
  name: 'meta-cache',
  title: "Meta's key-value cache",
  gridMs: 1000,
  hasEpoch: false,
  unknownSizeBytes: 1024,
  separator: ',',
  needs: ['op_time', 'key', 'op', 'op_count', 'size'],
  others: /^(key_size|cache_hits|ttl|(sub_)?usecase)$/,
  record: (row) => {
    const op = row.operation('op', cacheOperations);
    const sizeBytes = row.whole('size');
    return repeatByOpCount(row, {
      timeMs: row.whole('op_time') * 1000,
      op,
      key: row.text('key'),
      ...(op === 'put' || sizeBytes > 0 ? { sizeBytes } : {}),
      missing: op === 'get' && sizeBytes === 0,
    });
  },
});

const chunkOperations = operationWords({
  get: ['getChunkData.Permanent', 'getChunkData.NotInitialized'],
  put: ['putChunk.Permanent', 'putChunk.NotInitialized'],
});

/**
 * Chunks of Tectonic, Meta's file system (CacheLib): a block's shards are objects of their own. What is read or written
 * of one counts as its size. Times are whole seconds since 1970.
 */
export const tectonic = headedTable({
  name: 'tectonic',
  title: "Meta's Tectonic chunks",
  gridMs: 1000,
  hasEpoch: true,
  unknownSizeBytes: 8 * 1024 * 1024,
  separator: ',',
  needs: ['op_time', 'block_id', 'io_size', 'op_name'],
  others: /^(rs_shard_id|op_count|block_id_size|user_name(space)?|host_name)$/,
  record: (row) =>
    repeatByOpCount(row, {
      timeMs: row.whole('op_time') * 1000,
      op: row.operation('op_name', chunkOperations),
      key: `${row.text('block_id')}/${row.whole('rs_shard_id')}`,
      sizeBytes: row.whole('io_size'),
    }),
});

function repeatByOpCount(row: LogRow, record: TraceRecord): readonly TraceRecord[] {
  return Array.from({ length: row.whole('op_count') }, () => record);
}
