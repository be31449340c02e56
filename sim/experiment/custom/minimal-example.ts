import type { PluginKind } from './plugin-error.ts';

/** The source of `create` in each family's minimal algorithm. Unused parameters show what the methods are given. */
const CREATE: Readonly<Partial<Record<PluginKind, string>>> = {
  balancer:
    '({ random, seat }) => ({ update(backends) {}, pick: (eligible, request) => eligible[0], ' +
    'onDone(backend, outcome, latencyMs) {} })',
  placement:
    '(nodes) => ({ replicas: (partition, count) => ' +
    "({ nodes: nodes.slice(0, count).map((node) => node.id), degraded: 'zone' }) })",
  rebalancer: '() => ({ plan: (view) => [/* { partition, from, to, cause, why } */] })',
};

/**
 * Ends the message about an algorithm of the wrong form with a whole file that works, so that its author need not learn
 * the interface one error at a time. The file is one line, since each line of an error is printed behind its place.
 */
export function appendMinimalExample(kind: PluginKind, problem: string): string {
  const create = CREATE[kind];
  if (create === undefined) return problem;
  return `${problem}; the smallest file that works: \`export default { name: 'mine', create: ${create} };\``;
}
