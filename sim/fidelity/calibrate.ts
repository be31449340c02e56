import { sum } from 'simple-statistics';
import { Document, visit } from 'yaml';
import { type ResolvedVariant, resolveVariant } from '../experiment/load.ts';
import { type ClusterSpec, type ScenarioInput, scenarioSchema } from '../experiment/scenario.ts';
import { type MachineFile, machineSettings } from '../experiment/scenario-file/machine-file.ts';
import { withSetting } from '../experiment/scenario-file/set-path.ts';
import { runTrial } from '../experiment/trial.ts';
import { UserError } from '../experiment/user-error.ts';
import { withDrift } from './drift.ts';
import { fitCorrections, type Latencies } from './fit.ts';
import type { LiveRecord } from './live-record.ts';
import { type LiveResult, type LiveSetup, runLiveTrial, shortWarmUp } from './live-trial.ts';
import { type Corrections, machineModel, type Run } from './machine-model.ts';
import { describeMachine, disturbances, MOST } from './machine-use.ts';
import type { ProbeScope } from './protocol.ts';

const LEAD_IN_MS = 1_000;
/** Requests per second, at which little queues. */
const LIGHT_RATE = 200;
const MOST_RATE = 2_000;
/** Share of the capacity that the light run suggests. Requests get cheaper under load, so this keeps about 60 % of it busy. */
const HEAVY_SHARE = 0.9;

/** Sizes differ widely, to tell the time per byte from the time per message. */
const SCENARIO = {
  name: 'calibration',
  question: 'What does each hop of a request cost on this machine?',
  hypothesis: 'None.',
  warmup: LEAD_IN_MS,
  traffic: {
    rate: LIGHT_RATE,
    keys: { count: 1_000, popularity: { kind: 'uniform' } },
    sizes: { kind: 'lognormal', medianBytes: '16kb', sigma: 1.1, maxBytes: '256kb' },
    mix: { get: 0.9, put: 0.1 },
  },
  checks: { linearizability: 'off' },
  variants: { plain: {} },
} satisfies Omit<ScenarioInput, 'duration' | 'cluster'>;

export interface CalibrationPlan {
  readonly durationMs: number;
  readonly nodes: Readonly<Record<'data' | 'gateways' | 'metadata' | 'clients', { readonly count: number }>>;
}

export const CALIBRATION: CalibrationPlan = {
  durationMs: 20_000,
  nodes: { data: { count: 3 }, gateways: { count: 1 }, metadata: { count: 1 }, clients: { count: 1 } },
};

/** Runs as many processes as `cluster` has: the more of them share a machine, the longer each takes for a message. */
export function calibrationFor({ data, gateways, metadata, clients }: ClusterSpec): CalibrationPlan {
  const nodes = {
    data: { count: Math.max(data.count, CALIBRATION.nodes.data.count) },
    gateways: { count: gateways.count },
    metadata: { count: metadata.count },
    clients: { count: clients.count },
  };
  return { ...CALIBRATION, nodes };
}

export interface Calibration {
  readonly machine: MachineFile;
  readonly corrections: Corrections;
}

/**
 * Measures this machine inside a running store, in three runs: with probes, without them since they slow the store down, and under
 * heavy load. Real hops overlap, since a receiver may begin before its sender is done, so factors are then fitted to the last two.
 */
export async function calibrate(setup: LiveSetup, plan: CalibrationPlan): Promise<Calibration> {
  const simulate = (variant: ResolvedVariant) => runTrial({ root: setup.root, variant, seed: 1, command: '' });
  const measure = async (step: number, probes: ProbeScope, rate: number, durationMs = plan.durationMs) => {
    const variant = variantOn({}, { ...plan, durationMs }, rate);
    const onProgress = (text: string) => setup.onProgress(`run ${step}/3 at ${rate} requests/s, ${text}`);
    const result = await runLiveTrial(
      { variant, simulated: await simulate(variant), probes },
      { ...setup, onProgress },
    );
    return { ...result, rate, durationMs };
  };
  const probed = await measure(1, 'all', LIGHT_RATE, plan.durationMs / 2);
  const plain = await measure(2, 'waits', LIGHT_RATE);
  const heavy = await measure(3, 'waits', heavyRate(plain));
  const processes = plain.record.nodes.map(({ id, role }) => ({
    role,
    probed: runOf(probed, id),
    plain: runOf(plain, id),
    heavy: runOf(heavy, id),
  }));
  const { use, referenceMs } = plain;
  // The heavy run may fill the cores.
  const disturbed = disturbances([
    probed.use,
    use,
    { ...heavy.use, own: Math.min(heavy.use.own, MOST.own * use.cores) },
  ]);

  setup.onProgress('fitting the model');
  const replay = async (machine: MachineFile, run: Played) => {
    const variant = variantOn(machine, plan, run.rate);
    return latenciesOf(
      await simulate({ ...variant, scenario: withDrift(variant.scenario, run.referenceMs / referenceMs) }),
    );
  };
  const corrections = await fitCorrections(
    { light: latenciesOf(plain.record), heavy: latenciesOf(heavy.record) },
    async (tried) => {
      const machine = machineModel(processes, use.cores, tried);
      return { light: await replay(machine, plain), heavy: await replay(machine, heavy) };
    },
    disturbed.length > 0,
  );
  const measured = { on: describeMachine(), referenceMs, disturbed: [...disturbed, ...shortWarmUp(setup.warmUpMs)] };
  return { machine: { measured, ...machineModel(processes, use.cores, corrections) }, corrections };
}

interface Played extends LiveResult {
  readonly rate: number;
  readonly durationMs: number;
}

function runOf({ batches, referenceMs, rate, durationMs }: Played, id: string): Run {
  const own = batches.filter(({ node }) => node === id);
  return {
    processorMs: sum(own.map(({ processorMs }) => processorMs)),
    requests: (rate * durationMs) / 1_000,
    referenceMs,
    samples: own.flatMap(({ samples }) => samples),
  };
}

/** The limit is the free cores, or on a large machine the one thread of the busiest process. */
function heavyRate(light: Played): number {
  const { cores, own, others } = light.use;
  const busiestMs = Math.max(...light.record.nodes.map(({ id }) => runOf(light, id).processorMs));
  const capacity = light.rate * Math.min((cores - others) / own, light.durationMs / busiestMs);
  return Math.min(MOST_RATE, Math.max(LIGHT_RATE, 10 * Math.round((HEAVY_SHARE * capacity) / 10)));
}

/** The machine file, with each distribution on one line. */
export function machineText({ machine, corrections: { messages, writes, waits, cores } }: Calibration): string {
  const document = new Document(machine, { aliasDuplicateObjects: false });
  document.commentBefore = ` Written by evenkeel calibrate, for --machine. Times are in ms.
 Fitted factors, applied below: ${messages.toFixed(2)} on the time per message, ${writes.toFixed(2)} on appends and syncs, ${waits.toFixed(2)} on waits for a core, ${cores.toFixed(2)} on the use of the cores.`;
  visit(document, {
    Map(_, map) {
      map.flow = map.has('kind') || map.has('p0');
    },
  });
  return document.toString({ lineWidth: 0 });
}

function variantOn(machine: MachineFile, { durationMs, nodes }: CalibrationPlan, rate: number): ResolvedVariant {
  const traffic = { ...SCENARIO.traffic, rate };
  const cluster = { ...nodes, partitions: 64, hosts: { single: true } };
  const raw = machineSettings(machine).reduce(withSetting, {
    ...SCENARIO,
    cluster,
    traffic,
    duration: LEAD_IN_MS + durationMs,
  });
  return resolveVariant({ file: SCENARIO.name, raw, scenario: scenarioSchema.parse(raw), sets: [] }, 'plain');
}

function latenciesOf({ figures }: LiveRecord): Latencies {
  const [get, put, tail] = ['getP50Ms', 'putP50Ms', 'getP99Ms'].map((id) => figures[id]?.value);
  if (!get || !put || !tail)
    throw new UserError('calibrate: the store answered no requests; this machine is too busy or too slow');
  return { get, put, tail };
}
