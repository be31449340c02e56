import { sum } from 'simple-statistics';
import { Document, visit } from 'yaml';
import { type ResolvedVariant, resolveVariant } from '../experiment/load.ts';
import { type ClusterSpec, type ScenarioInput, scenarioSchema } from '../experiment/scenario.ts';
import { type MachineFile, machineSettings } from '../experiment/scenario-file/machine-file.ts';
import { withSetting } from '../experiment/scenario-file/set-path.ts';
import { runTrial } from '../experiment/trial.ts';
import { UserError } from '../experiment/user-error.ts';
import type { LiveRecord } from './live-record.ts';
import { type LiveSetup, runLiveTrial, shortWarmUp } from './live-trial.ts';
import { type Corrections, machineModel, type Run } from './machine-model.ts';
import { describeMachine, disturbances } from './machine-use.ts';
import type { ProbeScope } from './protocol.ts';

const LEAD_IN_MS = 1_000;
const FIT_STEPS = 8;
const FIT_WITHIN = 0.02;

/** A light load, under which little queues. Sizes differ widely, to tell the time per byte from the time per message. */
const SCENARIO = {
  name: 'calibration',
  question: 'What does each hop of a request cost on this machine?',
  hypothesis: 'None.',
  warmup: LEAD_IN_MS,
  traffic: {
    rate: 200,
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
 * Measures this machine inside a running store, in two runs: probes on messages slow the store down, so the second has none. Real
 * hops overlap, since a receiver may begin before its sender is done, so factors are then fitted to the latencies of that run.
 */
export async function calibrate(setup: LiveSetup, plan: CalibrationPlan): Promise<Calibration> {
  const simulate = (variant: ResolvedVariant) => runTrial({ root: setup.root, variant, seed: 1, command: '' });
  const measure = async (probes: ProbeScope, elapsedMs: number, step: string) => {
    const variant = variantOn({}, { ...plan, durationMs: elapsedMs });
    const onProgress = (text: string) => setup.onProgress(`${step}, ${text}`);
    const result = await runLiveTrial(
      { variant, simulated: await simulate(variant), probes },
      { ...setup, onProgress },
    );
    const runOf = (id: string): Run => {
      const own = result.batches.filter(({ node }) => node === id);
      const processorMs = sum(own.map((batch) => batch.processorMs));
      return {
        processorMs,
        elapsedMs,
        referenceMs: result.referenceMs,
        samples: own.flatMap(({ samples }) => samples),
      };
    };
    return { ...result, runOf };
  };
  const probed = await measure('all', plan.durationMs / 2, 'run 1/2');
  const { record, use, referenceMs, runOf } = await measure('waits', plan.durationMs, 'run 2/2');
  const processes = record.nodes.map(({ id, role }) => ({ role, probed: probed.runOf(id), plain: runOf(id) }));
  const live = latenciesOf(record);
  const disturbed = disturbances([probed.use, use]);
  const measured = { on: describeMachine(), referenceMs, disturbed: [...disturbed, ...shortWarmUp(setup.warmUpMs)] };
  setup.onProgress('fitting the model');
  let corrections: Corrections = { messages: 1, sync: 1, waits: 1 };
  // Bound the fit, so that it neither replaces the measurement nor mistakes other programs' load for the store's cost.
  const bounded = (factor: number) => Math.min(disturbed.length === 0 ? 3 : 1, Math.max(1 / 5, factor));
  for (let step = 0; step < FIT_STEPS; step++) {
    const { get, put, tail } = latenciesOf(
      await simulate(variantOn(machineModel(processes, use.cores, corrections), plan)),
    );
    const [ofGet, ofPut, ofTail] = [live.get / get, live.put / put, live.tail / tail];
    if ([ofGet, ofPut, ofTail].every((ratio) => Math.abs(ratio - 1) < FIT_WITHIN)) break;
    corrections = {
      messages: bounded(corrections.messages * ofGet),
      sync: bounded(corrections.sync * (ofPut / ofGet) * ofPut),
      waits: bounded((corrections.waits * ofTail) / ofGet),
    };
  }
  return { machine: { measured, ...machineModel(processes, use.cores, corrections) }, corrections };
}

/** The machine file, with each distribution on one line. */
export function machineText({ machine, corrections: { messages, sync, waits } }: Calibration): string {
  const document = new Document(machine, { aliasDuplicateObjects: false });
  document.commentBefore = ` Written by evenkeel calibrate, for --machine. Times are in ms.
 Fitted factors, applied below: ${messages.toFixed(2)} on the time per message, ${sync.toFixed(2)} on syncs, ${waits.toFixed(2)} on waits for a core.`;
  visit(document, {
    Map(_, map) {
      map.flow = map.has('kind') || map.has('p0');
    },
  });
  return document.toString({ lineWidth: 0 });
}

function variantOn(machine: MachineFile, { durationMs, nodes }: CalibrationPlan): ResolvedVariant {
  const cluster = { ...nodes, partitions: 64, hosts: { single: true } };
  const raw = machineSettings(machine).reduce(withSetting, { ...SCENARIO, cluster, duration: LEAD_IN_MS + durationMs });
  return resolveVariant({ file: SCENARIO.name, raw, scenario: scenarioSchema.parse(raw), sets: [] }, 'plain');
}

function latenciesOf({ figures }: LiveRecord): Record<'get' | 'put' | 'tail', number> {
  const [get, put, tail] = ['getP50Ms', 'putP50Ms', 'getP99Ms'].map((id) => figures[id]?.value);
  if (!get || !put || !tail)
    throw new UserError('calibrate: the store answered no requests; this machine is too busy or too slow');
  return { get, put, tail };
}
