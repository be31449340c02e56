import { readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { Bench } from 'tinybench';
import { HOME } from '../installation.ts';
import { parseOverride } from './scenario/file/override.ts';
import { loadScenario, resolveVariant } from './scenario/load.ts';
import { runTrial } from './trial.ts';

const BALANCER = 'scenarios/examples/twins/fewest-open';

/**
 * Compares the processor time of a trial that uses an external program, child processes included, with that of the same
 * algorithm in TypeScript. Needs Linux.
 */
export async function runProgramBench(): Promise<string> {
  const loaded = await loadScenario(HOME, 'web-day', [parseOverride(`balancers=${BALANCER}.ts,${BALANCER}.py`)]);
  const bench = new Bench({
    now: processorMs,
    time: 0,
    iterations: 5,
    warmupTime: 0,
    warmupIterations: 2,
    throws: true,
  });
  const fingerprints = new Set<string>();
  for (const name of Object.keys(loaded.scenario.variants))
    bench.add(name, async () => {
      const record = await runTrial({ root: HOME, variant: resolveVariant(loaded, name), seed: 1, command: '' });
      fingerprints.add(record.fingerprint);
      // A child process's time is counted only after the event loop has reaped the process.
      await setTimeout(50);
    });
  const [typescriptMs = NaN, programMs = NaN] = (await bench.run()).map(({ result }) =>
    'latency' in result ? result.latency.p50 : NaN,
  );
  if (fingerprints.size > 1) throw new Error('the two implementations gave different fingerprints');
  return `TypeScript ${typescriptMs} ms, Python ${programMs} ms: ${(programMs / typescriptMs).toFixed(1)} ×`;
}

/** Sums utime, stime, cutime and cstime of proc(5), which count in hundredths of a second. */
function processorMs(): number {
  const fields = readFileSync('/proc/self/stat', 'utf8')
    .replace(/^.*\) /, '')
    .split(' ');
  return fields.slice(11, 15).reduce((sum, ticks) => sum + 10 * Number(ticks), 0);
}
