import { BadField } from './format.ts';
import { operationWords, PACE_MS, plainTable } from './shared/table.ts';

/**
 * Requests to Wikimedia's content delivery network in 2019, with or without a header; files of text have no type of
 * image.
 *
 * Each is a get. Times are whole seconds.
 */
export const wikimedia = plainTable({
  name: 'wikimedia',
  title: 'Wikimedia CDN 2019',
  gridMs: 1000,
  hasEpoch: false,
  unknownSizeBytes: 16 * 1024,
  separator: '\t',
  header: /^relative_unix\t/,
  forms: [
    ['time', 'hash', 'size', 'time to first byte'],
    ['time', 'hash', 'image type', 'size', 'time to first byte'],
  ],
  record: (row) => {
    const hash = row.cell('hash');
    if (hash === undefined || !/^-?\d+$/.test(hash)) throw new BadField('hash', hash, 'a whole number');
    row.decimal('time to first byte');
    return { timeMs: row.whole('time') * 1000, op: 'get', key: hash, sizeBytes: row.whole('size') };
  },
});

/** The same network in 2016, without times: hash of host and path, query, type, size, and the results of the caches. */
export const wikimedia2016 = plainTable({
  name: 'wikimedia-2016',
  title: 'Wikimedia CDN 2016',
  gridMs: 0,
  hasEpoch: false,
  unknownSizeBytes: 16 * 1024,
  separator: '\t',
  header: /^hashed_host_and_path\t/,
  forms: [['hash', 'query', 'content type', 'size', 'caches']],
  record: (row) => {
    const caches = row.cell('caches');
    if (caches === undefined || !/\b(hit|miss|pass|int)\b/.test(caches))
      throw new BadField('caches', caches, 'what caches said, such as cp1066 hit/6');
    return {
      timeMs: row.index * PACE_MS,
      op: 'get',
      key: `${row.text('hash')}${row.cell('query')}`,
      sizeBytes: row.whole('size'),
    };
  },
});

const changes = operationWords({ get: ['-'], put: ['save'] });

/**
 * Requests to Wikipedia in 2007 (Urdaneta et al., Computer Networks 2009): a counter, seconds from 1970 with ms,
 * address, and `save` where a page was changed. There are no sizes.
 */
export const wikiBench = plainTable({
  name: 'wikibench',
  title: 'WikiBench 2007',
  gridMs: 0,
  hasEpoch: true,
  unknownSizeBytes: 16 * 1024,
  separator: ' ',
  forms: [['counter', 'time', 'address', 'change']],
  record: (row) => {
    row.whole('counter');
    return {
      timeMs: Math.round(row.decimal('time') * 1000),
      op: row.operation('change', changes),
      key: row.text('address').replace(/^https?:\/\//, ''),
    };
  },
});
