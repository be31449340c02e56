import { LongRun } from './long-run/long-run.ts';
import { longRunInput } from './long-run/long-trial.ts';
import { playTrafficWindow } from './long-run/windows/window.ts';
import { resolveVariant } from './scenario/load.ts';
import { type ParsedScenarioFault, scenarioSchema } from './schema/scenario-schema.ts';
import { trafficOf } from './trial.ts';

const EVENTS: Readonly<Record<string, ParsedScenarioFault>> = {
  'a rack is lost': { kind: 'crash', target: 'rack:z0/r0', mode: 'machine', at: 0 },
  '10 hosts join': { kind: 'add-nodes', target: 'role:data', at: 0 },
};

/** Times a long run and its busiest window for each of `EVENTS`, on 5 PB in 1,000 disks, 100 hosts and 20 racks. */
export async function runLongRunBench(): Promise<string> {
  const lines: string[] = [];
  for (const [event, fault] of Object.entries(EVENTS)) {
    const raw = scenarioWith(fault);
    const variant = resolveVariant(
      { file: 'bench', raw, scenario: scenarioSchema.parse(raw), overrides: [] },
      'default',
    );
    const trial = { root: '.', variant, seed: 1, command: '' };
    const plan = await trafficOf(trial.root, variant, trial.seed);
    const startS = processorSeconds();
    const {
      observed: { moments },
      copies,
      horizon,
    } = new LongRun(longRunInput(trial, plan)).play();
    const ranS = processorSeconds();
    if (moments.busiest) playTrafficWindow(trial, plan, moments.busiest.snapshot());
    const days = horizon.lastChangeMs / 86_400_000;
    lines.push(
      `${event}: ${(copies.writtenBytes / 1e12).toFixed(0)} TB in ${days.toFixed(2)} days`,
      `  long run ${(ranS - startS).toFixed(0)} s, ` +
        `window ${(processorSeconds() - ranS).toFixed(0)} s of processor time`,
      `  ${(process.resourceUsage().maxRSS / 1e6).toFixed(2)} GB at the peak so far`,
    );
  }
  return lines.join('\n');
}

function scenarioWith(fault: ParsedScenarioFault) {
  const disks = Array.from({ length: 1_100 }, (_, i) => {
    const host = Math.floor(i / 10);
    return [`data-${i + 1}`, { host: `h${host}`, rack: `r${host % 20}`, zone: `z${host % 4}` }];
  });
  return {
    name: 'bench',
    question: '-',
    hypothesis: '-',
    duration: '4s',
    warmup: '1s',
    cluster: {
      zones: ['z0', 'z1', 'z2', 'z3'],
      stored: 5e15,
      partitions: 32_768,
      placement: 'crush',
      data: { count: 1_000, standby: 100, disk: { capacity: 8e12 }, overrides: Object.fromEntries(disks) },
      gateways: { count: 12 },
    },
    traffic: { rate: 20_000, keys: { count: 32_768, popularity: { kind: 'uniform' } }, mix: { get: 1 } },
    faults: [fault],
    variants: { default: {} },
  };
}

function processorSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}
