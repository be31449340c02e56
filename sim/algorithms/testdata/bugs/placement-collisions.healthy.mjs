// The correct version of placement-collisions.faulty.mjs.

function hash(text) {
  let word = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) word = Math.imul(word ^ (word >>> 15) ^ text.charCodeAt(i), 0x2c1b3c6d);
  word = Math.imul(word ^ (word >>> 15), 0x297a2d39);
  return (word ^ (word >>> 15)) >>> 0;
}

function checkCount(count, nodes) {
  if (!Number.isInteger(count) || count < 1 || count > nodes.length) throw new RangeError(`count: found ${count}`);
}

const placeOf = (text) => hash(text);

function firstFrom(ring, place) {
  let low = 0;
  for (let high = ring.length; low < high; ) {
    const middle = (low + high) >> 1;
    if (ring[middle].at < place) low = middle + 1;
    else high = middle;
  }
  return low;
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
    const pointsOf = ({ id, weight }) =>
      Array.from({ length: Math.ceil(100 * weight) }, (_, i) => ({ id, at: placeOf(`${id}#${i}`) }));
    const ring = nodes.flatMap(pointsOf).sort((a, b) => a.at - b.at);
    return {
      replicas(partition, count) {
        checkCount(count, nodes);
        const first = firstFrom(ring, placeOf(`p${partition}`)) % ring.length;
        const found = new Set([ring[first].id]);
        for (let i = first; found.size < count; i++) found.add(ring[i % ring.length].id);
        return { nodes: [...found] };
      },
    };
  },
};
