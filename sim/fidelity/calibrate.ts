import { sum } from 'simple-statistics';
import { Document, visit } from 'yaml';
import { type ResolvedVariant, resolveVariant } from '../experiment/load.ts';
import { type ScenarioInput, scenarioSchema } from '../experiment/scenario.ts';
import { type MachineFile, machineSettings } from '../experiment/scenario-file/machine-file.ts';
import { withSetting } from '../experiment/scenario-file/set-path.ts';
import { runTrial } from '../experiment/trial.ts';
import { UserError } from '../experiment/user-error.ts';
import type { LiveRecord } from './live-record.ts';
import { type LiveSetup, runLiveTrial, shortWarmUp } from './live-trial.ts';
import { type Corrections, machineModel, type Run } from './machine-model.ts';
import { describeMachine, disturbances } from './machine-use.ts';
import type { ProbeScope } from './protocol.ts';

export const CALIBRATION_MS = 20_000;
const LEAD_IN_MS = 1_000;
const FIT_STEPS = 6;
const FIT_WITHIN = 0.02;

/** A light load, under which little queues. Sizes differ widely, to tell the time per byte from the time per message. */
const SCENARIO = {
  name: 'calibration',
  question: 'What does each hop of a request cost on this machine?',
  hypothesis: 'None.',
  warmup: LEAD_IN_MS,
  cluster: {
    data: { count: 3 },
    gateways: { count: 1 },
    clients: { count: 1 },
    partitions: 32,
    hosts: { single: true },
  },
  traffic: {
    rate: 200,
    keys: { count: 1_000, popularity: { kind: 'uniform' } },
    sizes: { kind: 'lognormal', medianBytes: '16kb', sigma: 1.1, maxBytes: '256kb' },
    mix: { get: 0.9, put: 0.1 },
  },
  checks: { linearizability: 'off' },
  variants: { plain: {} },
} satisfies Omit<ScenarioInput, 'duration'>;

export interface Calibration {
  readonly machine: MachineFile;
  readonly corrections: Corrections;
}

/**
 * Measures this machine inside a running store, in two runs: probes on messages slow the store down, so the second has none. Real
 * hops overlap, since a receiver may begin before its sender is done, so factors are then fitted to the latencies of that run.
 */
export async function calibrate(setup: LiveSetup, durationMs: number): Promise<Calibration> {
  const simulate = (variant: ResolvedVariant) => runTrial({ root: setup.root, variant, seed: 1, command: '' });
  const measure = async (probes: ProbeScope, elapsedMs: number, step: string) => {
    const variant = variantOn({}, elapsedMs);
    const onProgress = (text: string) => setup.onProgress(`${step}, ${text}`);
    const result = await runLiveTrial(
      { variant, simulated: await simulate(variant), probes },
      { ...setup, onProgress },
    );
    const runOf = (id: string): Run => {
      const own = result.batches.filter(({ node }) => node === id);
      const processorMs = sum(own.map((batch) => batch.processorMs));
      return { processorMs, elapsedMs, samples: own.flatMap(({ samples }) => samples) };
    };
    return { ...result, runOf };
  };
  const probed = await measure('all', durationMs / 2, 'run 1/2');
  const { record, use, runOf } = await measure('waits', durationMs, 'run 2/2');
  const processes = record.nodes.map(({ id, role }) => ({ role, probed: probed.runOf(id), plain: runOf(id) }));
  const live = latenciesOf(record);
  const disturbed = disturbances([probed.use, use]);
  const measured = { on: describeMachine(), disturbed: [...disturbed, ...shortWarmUp(setup.warmUpMs)] };
  setup.onProgress('fitting the model');
  let corrections: Corrections = { messages: 1, sync: 1, stalls: 1 };
  // Bound the fit, so that it neither replaces the measurement nor mistakes other programs' load for the store's cost.
  const bounded = (factor: number) => Math.min(disturbed.length === 0 ? 3 : 1, Math.max(1 / 3, factor));
  for (let step = 0; step < FIT_STEPS; step++) {
    const { get, put, tail } = latenciesOf(
      await simulate(variantOn(machineModel(processes, use.cores, corrections), durationMs)),
    );
    const [ofGet, ofPut, ofTail] = [live.get / get, live.put / put, live.tail / tail];
    if ([ofGet, ofPut, ofTail].every((ratio) => Math.abs(ratio - 1) < FIT_WITHIN)) break;
    corrections = {
      messages: bounded(corrections.messages * ofGet),
      sync: bounded(corrections.sync * (ofPut / ofGet) * ofPut),
      stalls: bounded(corrections.stalls * ofTail),
    };
  }
  return { machine: { measured, ...machineModel(processes, use.cores, corrections) }, corrections };
}

/** The machine file, with each distribution on one line. */
export function machineText({ machine, corrections: { messages, sync, stalls } }: Calibration): string {
  const document = new Document(machine, { aliasDuplicateObjects: false });
  document.commentBefore = ` Written by evenkeel calibrate, for --machine. Times are in ms.
 Fitted factors, applied below: ${messages.toFixed(2)} on processor time (as speed) and latency, ${sync.toFixed(2)} on syncs, ${stalls.toFixed(2)} on stalls.`;
  visit(document, {
    Map(_, map) {
      map.flow = map.has('kind') || map.has('p0');
    },
  });
  return document.toString({ lineWidth: 0 });
}

function variantOn(machine: MachineFile, durationMs: number): ResolvedVariant {
  const raw = machineSettings(machine).reduce(withSetting, { ...SCENARIO, duration: LEAD_IN_MS + durationMs });
  return resolveVariant({ file: SCENARIO.name, raw, scenario: scenarioSchema.parse(raw), sets: [] }, 'plain');
}

function latenciesOf({ figures }: LiveRecord): Record<'get' | 'put' | 'tail', number> {
  const [get, put, tail] = ['getP50Ms', 'putP50Ms', 'getP99Ms'].map((id) => figures[id]?.value);
  if (!get || !put || !tail)
    throw new UserError('calibrate: the store answered no requests; this machine is too busy or too slow');
  return { get, put, tail };
}
