import type { MoveCause, RunRecord } from '../../sim/record/schema.ts';

type Flow = RunRecord['ledger']['flows'][number];

/** What moved, and between whom: survivors repair each other, one node is drained, a hot one sheds load. */
export interface Movement {
  readonly nodes: number;
  readonly crashed: string;
  readonly drained: string;
  readonly hot: string;
  readonly totals: Readonly<Partial<Record<MoveCause, number>>>;
  /** From 0 to 1, another at each call. */
  readonly draw: () => number;
}

/** Deals the totals of a made-up run out to pairs of nodes, to the byte. */
export function syntheticFlows({ nodes, crashed, drained, hot, totals, draw }: Movement): Flow[] {
  const all = Array.from({ length: nodes }, (_, i) => `data-${i + 1}`);
  const alive = all.filter((id) => id !== crashed);
  const pairs: Readonly<Partial<Record<MoveCause, readonly (readonly [string, string])[]>>> = {
    repair: alive.flatMap((from, i) => [2, 5].map((step) => [from, alive[(i + step) % alive.length] ?? from] as const)),
    drain: all.filter((id) => id !== drained).map((to) => [drained, to] as const),
    load: all
      .filter((id) => id !== hot)
      .slice(0, 3)
      .flatMap(
        (to) =>
          [
            [hot, to],
            [to, hot],
          ] as const,
      ),
  };
  return (Object.keys(totals) as MoveCause[])
    .flatMap((cause) => {
      const total = totals[cause] ?? 0;
      const chosen = (pairs[cause] ?? []).filter(([from, to]) => from !== to);
      const weights = chosen.map(() => 0.2 + draw());
      const sum = weights.reduce((a, b) => a + b, 0);
      let left = total;
      return chosen.map(([from, to], i): Flow => {
        const bytes = i === chosen.length - 1 ? left : Math.floor((total * (weights[i] ?? 0)) / sum);
        left -= bytes;
        return { cause, from, to, bytes };
      });
    })
    .filter(({ bytes }) => bytes > 0)
    .sort((a, b) => b.bytes - a.bytes);
}
