import { mapValues } from '../collections.ts';
import type { ScriptChanges } from '../simulator/faults/injector.ts';
import type { GeneratedSpec, LoadSpec, TrafficSpec } from '../traffic/schema.ts';

/** The entries of a script that a replay leaves out, and the nodes that its other faults must strike. */
export interface Ablation extends Required<ScriptChanges> {
  /** The muted phases of traffic. `load` is '' if the traffic has no named loads; `all` mutes the load. */
  readonly phases: readonly { readonly load: string; readonly position: number | 'all' }[];
}

export function withoutOmittedPhases(traffic: TrafficSpec, { phases }: Ablation): TrafficSpec {
  const omitIn = (load: LoadSpec, name: string): LoadSpec => {
    if (!('phases' in load)) return load;
    const isOmitted = (position: number | 'all') =>
      phases.some((each) => each.load === name && each.position === position);
    // The load's objects are still stored.
    if (isOmitted('all')) return { ...load, duration: 0 };
    return { ...load, phases: load.phases.flatMap((phase, i) => (isOmitted(i) ? idleStandIn(phase) : [phase])) };
  };
  return 'loads' in traffic ? { loads: mapValues(traffic.loads, omitIn) } : omitIn(traffic, '');
}

/** All hot keys of a load draw from one stream, so a muted one must go on drawing, though it gets no request. */
function idleStandIn(phase: GeneratedSpec['phases'][number]): GeneratedSpec['phases'] {
  const hasHotKey = phase.kind === 'hot-key' || (phase.kind === 'flash-crowd' && phase.hotKey !== undefined);
  return hasHotKey ? [{ kind: 'hot-key', at: phase.at, duration: phase.duration, share: 0 }] : [];
}
