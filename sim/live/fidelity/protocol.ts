import type { ClusterNode } from '../../experiment/cluster/components.ts';
import type { Override } from '../../experiment/scenario/file/override.ts';
import type { TrialScenario } from '../../experiment/schema/scenario-schema.ts';
import type { NodeId } from '../../host.ts';
import type { StoreEvent } from '../../store/events.ts';
import type { MetadataRequest } from '../../store/messages/metadata.ts';

/** Messages between a live trial and its processes. */

/** The monotonic clock that all processes of this machine share. */
export function machineMs(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}

/** Processor time of this process so far, with all its threads. */
export function processorMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

/** How to load a scenario whose custom code can't be sent. */
export interface ScenarioSource {
  readonly reference: string;
  readonly overrides: readonly Override[];
  readonly variant: string;
}

/**
 * What a calibration times. Timing `all` messages and timers slows them down; `waits`, for disk and garbage collection,
 * hardly does.
 */
export type ProbeScope = 'all' | 'waits';

export interface ProcessStart {
  readonly root: string;
}

/** One cluster, as each of its processes must know it. */
export interface ClusterPlan {
  readonly scenario: TrialScenario | ScenarioSource;
  readonly seed: number;
  readonly folder: string;
  readonly ports: ReadonlyMap<NodeId, number>;
  readonly probes: ProbeScope | undefined;
  /** Set for a rehearsal, which has this many more data nodes than the scenario. */
  readonly addedNodes?: number;
}

/**
 * Each is answered by `done`. After `load` a process is a spare of that cluster, and becomes a node only with `boot`.
 */
export type ProcessCommand = { readonly kind: 'load'; readonly plan: ClusterPlan } | LiveNodeCommand;

export type LiveNodeCommand =
  | { readonly kind: 'close' }
  | { readonly kind: 'rehearse'; readonly durationMs: number }
  | { readonly kind: 'boot'; readonly node: ClusterNode; readonly slowdown: number }
  | { readonly kind: 'slow-disk'; readonly slowdown: number }
  | { readonly kind: 'report' }
  | { readonly kind: 'fill' }
  | { readonly kind: 'warm-up'; readonly durationMs: number }
  | { readonly kind: 'rewind' }
  | { readonly kind: 'play'; readonly originMs: number }
  | { readonly kind: 'order'; readonly request: MetadataRequest };

/** One measured duration. */
export interface DurationSample {
  readonly of: 'request' | 'reply' | 'send' | 'timer' | 'hop' | 'stall' | 'read' | 'append' | 'sync' | 'disk-work';
  /** Kind of the request, reply or disk operation. */
  readonly kind?: string;
  readonly ms: number;
  readonly sizeBytes: number;
  readonly endMs: number;
  /**
   * How long the process slept before it. 0 unless the message was the first that it received or sent after waking up.
   */
  readonly sleptMs?: number;
}

/** What happened since the last batch. */
export interface Batch {
  readonly atMs: number;
  readonly events: readonly (readonly [atMs: number, event: StoreEvent])[];
  readonly samples: readonly DurationSample[];
  readonly processorMs: number;
  readonly storedBytes: number;
}

export type Report =
  | { readonly kind: 'batch'; readonly batch: Batch }
  | { readonly kind: 'done'; readonly command: ProcessCommand['kind'] }
  | { readonly kind: 'failed'; readonly reason: string };
