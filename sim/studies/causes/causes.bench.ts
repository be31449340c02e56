import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { listCauses } from '../../../reports/compare/answer.ts';
import { ScratchFolder } from '../../base/files.ts';
import { withTimeUnits } from '../../experiment/scenario/file/plain-times.ts';
import type { RandomStream } from '../../host.ts';
import { SeededStream } from '../../simulator/kernel/random-stream.ts';
import { planComparison } from '../compare/plan.ts';
import { runComparisonTrials } from '../compare/run.ts';
import { findCausesByReplay } from './study.ts';

type Entry = { readonly kind: string } & Readonly<Record<string, unknown>>;

const SCENARIOS = 20;
const PHASES = ['step', 'ramp', 'flash-crowd', 'hot-key', 'diurnal', 'thundering-herd'];
const NODES = ['data-1', 'data-2', 'data-3', 'hottest', { random: 1, of: 'role:data' }];

/** Faults and traffic phases that make the test scenario miss an SLO. `target: 'node'` means one of {@link NODES}. */
const HARMFUL: readonly Entry[] = [
  { kind: 'delay', target: 'node', byMs: 120 },
  { kind: 'slow-disk', target: 'node', factor: 12 },
  { kind: 'pause', target: 'leader' },
  { kind: 'pause', target: 'gateway-1' },
  { kind: 'crash', target: 'node', mode: 'machine' },
  { kind: 'crash', target: 'role:gateway' },
  { kind: 'packet-loss', target: 'node', rate: 0.3 },
  { kind: 'isolate', target: 'node' },
  { kind: 'clog', target: 'node' },
  { kind: 'disk-stalls', target: 'node', everyMs: 200, stallMs: 400 },
  { kind: 'iops-limit', target: 'node', iops: 25 },
  { kind: 'bandwidth-limit', target: 'node', bytesPerS: 400_000 },
  { kind: 'fast-errors', target: 'role:data', rate: 0.7 },
  { kind: 'step', rateFactor: 5 },
  { kind: 'flash-crowd', rateFactor: 3, hotKey: { share: 0.8 } },
  { kind: 'thundering-herd', within: 500 },
];

/** Faults and traffic phases that the test cluster tolerates without missing an SLO. */
const HARMLESS: readonly Entry[] = [
  { kind: 'slow-cpu', target: 'node', factor: 2 },
  { kind: 'slow-disk', target: 'node', factor: 1.1 },
  { kind: 'delay', target: 'node', byMs: 2 },
  { kind: 'reorder', target: 'node', rate: 0.2, withinMs: 3 },
  { kind: 'duplicate', target: 'servers', rate: 0.2 },
  { kind: 'clock-drift', target: 'node', rate: 1.01 },
  { kind: 'short-reads', target: 'node', rate: 0.02 },
  { kind: 'crash', target: 'data-6', duration: 300 },
  { kind: 'reload', target: 'gateway-2' },
  { kind: 'pause-moves' },
  { kind: 'bit-rot', target: 'node', duration: undefined },
  { kind: 'set-weight', target: 'data-5', weight: 1.05, duration: undefined },
  { kind: 'step', rateFactor: 1.05 },
  { kind: 'ramp', rateFactor: 0.9 },
  { kind: 'hot-key', share: 0.03 },
];

/**
 * Measures the accuracy of root-cause analysis. Each random scenario has one harmful and two harmless faults or traffic
 * phases, and counts as right if exactly the harmful one is blamed.
 */
export async function runCausesBench(): Promise<string> {
  const scratch = new ScratchFolder('trials');
  const lines: string[] = [];
  let right = 0;
  try {
    for (let seed = 1; seed <= SCENARIOS; seed++) {
      const { scenario, cause, kinds } = drawScenario(new SeededStream('scenario', String(seed)));
      const file = join(scratch.path, `drawn-${seed}.json`);
      await writeFile(file, JSON.stringify(withTimeUnits(scenario)));
      const named = await causesOf(scratch.path, file, seed);
      if (named === cause) right += 1;
      lines.push(`seed ${seed}: ${kinds}: ${named === cause ? 'right' : `names [${named}], not ${cause}`}`);
    }
  } finally {
    scratch.remove();
  }
  return [...lines, `${right} of ${SCENARIOS} explained rightly`].join('\n');
}

async function causesOf(root: string, file: string, seed: number): Promise<string> {
  const options = { set: [], seeds: [seed], jobs: 1, cache: false as const, out: 'out' };
  const { signal } = new AbortController();
  const planned = await planComparison(root, file, options);
  const trials = await runComparisonTrials(root, planned, options, { onStart() {}, onTrial() {} }, signal);
  const causes = listCauses(await findCausesByReplay({ root, ...planned, jobs: 1 }, trials, signal));
  return causes === null ? 'nothing was harmed' : [...new Set(causes.map(({ entry }) => entry))].join();
}

/** Draws a scenario whose three faults or phases overlap in time, and often in node, so timing reveals no cause. */
function drawScenario(random: RandomStream) {
  const pick = <T>(items: readonly T[]) => items[random.below(items.length)];
  const draw = (entries: readonly Entry[]): Entry => {
    const entry = { kind: '', ...pick(entries) };
    const node = 'target' in entry && entry.target === 'node' ? { target: pick(NODES) } : {};
    return { at: 1_500 + 100 * random.below(10), duration: 2_000 + 100 * random.below(10), ...entry, ...node };
  };
  const harmful = draw(HARMFUL);
  const entries = [draw(HARMLESS), draw(HARMLESS)].toSpliced(random.below(3), 0, harmful);
  const phases = entries.filter(({ kind }) => PHASES.includes(kind));
  const faults = entries.filter((entry) => !phases.includes(entry));
  return {
    kinds: entries.map((entry) => (entry === harmful ? entry.kind.toUpperCase() : entry.kind)).join(', '),
    cause: phases.includes(harmful)
      ? `traffic.phases[${phases.indexOf(harmful)}]`
      : `faults[${faults.indexOf(harmful)}]`,
    scenario: {
      duration: '7s',
      warmup: '1s',
      cluster: { data: { count: 6, disk: { seek: '5ms' } }, partitions: 32, balancer: 'round-robin' },
      traffic: {
        rate: 300,
        keys: { count: 300, popularity: { kind: 'uniform' } },
        sizes: { kind: 'fixed', bytes: '16KiB' },
        mix: { get: 1 },
        phases,
      },
      faults,
      slo: { getP99Ms: { max: 100 }, availability: { min: 0.999 } },
    },
  };
}
