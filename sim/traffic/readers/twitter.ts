import { operationWords, plainTable } from './shared/table.ts';

const twitterOperations = operationWords({
  get: ['get', 'gets'],
  put: ['set', 'add', 'replace', 'cas', 'append', 'prepend', 'incr', 'decr'],
  delete: ['delete'],
});

/**
 * Twitter's cache clusters (Yang et al., OSDI'20).
 *
 * A read of 0 bytes was a miss: there was no such object, and its size is learnt from a later write. Times are whole
 * seconds. Times to live are ignored.
 */
export const twitter = plainTable({
  name: 'twitter',
  title: 'Twitter cache-trace CSV',
  gridMs: 1000,
  hasEpoch: false,
  unknownSizeBytes: 1024,
  separator: ',',
  forms: [['time', 'key', 'key size', 'value size', 'client', 'operation', 'TTL']],
  record: (row) => {
    row.whole('key size');
    const sizeBytes = row.whole('value size');
    const op = row.operation('operation', twitterOperations);
    row.whole('TTL');
    return {
      timeMs: row.whole('time') * 1000,
      op,
      key: row.text('key'),
      ...(op === 'put' || sizeBytes > 0 ? { sizeBytes } : {}),
      client: String(row.whole('client')),
      missing: op === 'get' && sizeBytes === 0,
    };
  },
});
