import type { TraceFormat } from './format.ts';
import { badValue, jsonLine } from './shared/json-line.ts';

/**
 * Requests to a language model's key-value cache as JSON lines (Mooncake, FAST'25): each identity in
 * `hash_ids` is a block of 512 tokens that the request reads, in the order of its prompt.
 *
 * Each identity → one get of that block; the blocks of a line are issued together, by one client. Times
 * sit on a grid of 3 s upstream: the lines of one time are spread over their 3 s. The trace lacks the
 * size of a block, which depends on the model: 1 MB unless set.
 */
export const mooncake: TraceFormat = {
  name: 'mooncake',
  title: 'Mooncake JSON lines',
  gridMs: 3000,
  hasEpoch: false,
  unknownSizeBytes: 1024 * 1024,
  matches: (line) => line.startsWith('{') && line.includes('"hash_ids"'),
  parser() {
    let lines = 0;
    return {
      parse(line) {
        const { timestamp, hash_ids: ids } = jsonLine(line);
        if (typeof timestamp !== 'number' || !(timestamp >= 0))
          throw badValue('timestamp', timestamp, 'ms from the start, a number from 0');
        if (!Array.isArray(ids) || !ids.every((id) => Number.isSafeInteger(id)))
          throw badValue('hash_ids', ids, 'an array of whole numbers');
        const client = String(lines++);
        return ids.map((id, i) => ({ timeMs: timestamp, op: 'get', key: `block/${id}`, client, joined: i > 0 }));
      },
    };
  },
};
