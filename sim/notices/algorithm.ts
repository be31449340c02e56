/** The facts of each kind of notice about `traits` and `duel`. */
export type AlgorithmFacts = {
  'failed-runs': { name: string; runs: number; failure: string };
  'cost-of-program': { name: string };
  'memory-grows': { name: string; smallBytes: number; largeBytes: number };
};
