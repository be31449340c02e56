// The correct version of balancer-penalty.faulty.mjs.
const FADE_MS = 10_000;
const UNKNOWN = 2 ** 47;
export default {
  name: 'mine',
  summary: 'A small balancer.',
  source: 'a test case',
  complexity: 'unknown',
  weakness: 'unknown',
  create: ({ random, nowMs }) => {
    let states = new Map();
    const observe = (state, ms) => {
      const kept = Math.exp((state.atMs - nowMs()) / FADE_MS);
      state.costMs = ms > state.costMs ? ms : state.costMs * kept + ms * (1 - kept);
      state.atMs = nowMs();
    };
    const load = ({ id, inFlight }) => {
      const state = states.get(id);
      observe(state, 0);
      return state.costMs === 0 && inFlight > 0 ? UNKNOWN + inFlight : state.costMs * (inFlight + 1);
    };
    return {
      update(backends) {
        states = new Map(backends.map(({ id }) => [id, states.get(id) ?? { costMs: 0, atMs: nowMs() }]));
      },
      pick(eligible) {
        if (eligible.length === 0) throw new RangeError('nobody is eligible');
        if (eligible.length === 1) return eligible[0];
        const first = random.below(eligible.length);
        const step = 1 + random.below(eligible.length - 1);
        const a = eligible[first];
        const b = eligible[(first + step) % eligible.length];
        return load(b) < load(a) ? b : a;
      },
      onDone(backend, outcome, latencyMs) {
        if (states.has(backend.id) && outcome !== 'cancelled') observe(states.get(backend.id), latencyMs);
      },
    };
  },
};
