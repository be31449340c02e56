import { figuresWhere, isTail, type RunRecord } from '../schema.ts';

export type ScenarioLatencyLimits = Pick<RunRecord['scenario'], 'slo' | 'slowAboveMs'>;

/**
 * The latency over which a request counts as harmed: `slowAbove`, or else the most specific objective on the tail of
 * its operation. Undefined if the scenario writes neither.
 */
export function slowLimitMs({ slo, slowAboveMs }: ScenarioLatencyLimits, load: string, op: string): number | undefined {
  const tails = [...tailsOf(op).map((name) => `${load}.${name}`), ...tailsOf(op), ...tailsOf('all')];
  const [objectiveMs] = tails.flatMap((tail) => slo.find(({ figure }) => figure === tail)?.max ?? []);
  return slowAboveMs ?? objectiveMs;
}

function tailsOf(op: string): string[] {
  return figuresWhere((each) => each.op === op && each.span !== 'calm')
    .map(([name]) => name)
    .filter(isTail);
}

/** Whether the scenario sets a latency limit for any request of these loads. */
export function hasSlowLimit(limits: ScenarioLatencyLimits, loads: readonly string[]): boolean {
  return ['', ...loads].some((load) => ['get', 'put'].some((op) => slowLimitMs(limits, load, op) !== undefined));
}
