// The correct version of placement-text-sort.faulty.mjs.
import { hashFraction } from 'evenkeel';

const sortKey = (id) => id.replace(/\d+/g, (digits) => digits.padStart(12, '0'));
function jump(key, buckets) {
  let at = 0;
  for (let round = 0; ; round++) {
    const next = Math.floor((at + 1) / hashFraction(key, round));
    if (next >= buckets) return at;
    at = next;
  }
}
export default {
  name: 'mine',
  summary: 'A small placement.',
  source: 'a test case',
  complexity: 'unknown',
  weakness: 'unknown',
  setsDomains: () => true,
  disruption: Infinity,
  create(nodes) {
    const buckets = nodes.map(({ id }) => [sortKey(id), id]).sort(([a], [b]) => (a < b ? -1 : 1)).map(([, id]) => id);
    return {
      replicas(partition, count) {
        if (!Number.isInteger(count) || count < 1 || count > nodes.length)
          throw new RangeError(`count: found ${count}`);
        const taken = new Set();
        for (let attempt = 0; taken.size < count; attempt++)
          taken.add(buckets[jump(`${partition}/${attempt}`, buckets.length)]);
        return { nodes: [...taken] };
      },
    };
  },
};
