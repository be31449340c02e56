import { PACE_MS, plainTable } from './shared/table.ts';

/** Size of a block in the paper's traces. */
const BLOCK_BYTES = 512;

/**
 * The traces of the ARC cache (Megiddo & Modha, FAST'03): first block, number of blocks, an ignored field, number of
 * the request.
 *
 * Each block → one get; those of a line are issued together. There are no times.
 */
export const arc = plainTable({
  name: 'arc',
  title: 'ARC .lis',
  gridMs: 0,
  hasEpoch: false,
  unknownSizeBytes: BLOCK_BYTES,
  separator: ' ',
  forms: [['first block', 'blocks', 'ignored', 'request']],
  // The ignored field is 0 in all published traces.
  mark: /^\d+ \d+ 0 \d+$/,
  isBare: true,
  record: (row) => {
    row.whole('ignored');
    row.whole('request');
    const first = row.whole('first block');
    return Array.from({ length: row.whole('blocks') }, (_, i) => ({
      timeMs: row.index * PACE_MS,
      op: 'get',
      key: `block/${first + i}`,
      sizeBytes: BLOCK_BYTES,
      joined: i > 0,
    }));
  },
});

/**
 * A trace with only an object id on each line, as libCacheSim and others read it. Each line is a get, and there are no
 * times.
 */
export const identities = plainTable({
  name: 'identities',
  title: 'one identity a line',
  gridMs: 0,
  hasEpoch: false,
  unknownSizeBytes: 4096,
  separator: '\n',
  forms: [['object']],
  isBare: true,
  record: (row) => ({ timeMs: row.index * PACE_MS, op: 'get', key: `object/${row.whole('object')}` }),
});
