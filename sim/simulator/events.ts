import type { Message, TraceEvent } from '../host.ts';
import type { DamagedRange } from './disk/disk-damage.ts';

/** How a process ends: alone, or with its machine (power loss: peers get no notice). */
export type CrashMode = 'process' | 'machine';

/** Events that the simulator itself traces. */
export type ProcessLifecycleEvent = TraceEvent &
  (
    | { readonly kind: 'process-started'; readonly incarnation: number }
    | {
        readonly kind: 'process-ended';
        readonly incarnation: number;
        readonly mode: CrashMode;
        /** `crash` comes from outside, `abort` from the process itself. */
        readonly cause: 'crash' | 'abort';
        readonly reason: string;
        /** Set if no restart of the process is planned. */
        readonly forGood?: true;
      }
    /** A process that was already down now stays down for good. */
    | { readonly kind: 'restart-cancelled' }
    | { readonly kind: 'process-paused' }
    | { readonly kind: 'process-resumed' }
  );

/** Silent changes to a disk by a fault. Only the checks get them, since no component can know. */
export type SilentDiskFaultEvent = TraceEvent &
  (
    | ({ readonly kind: 'disk-corrupted' } & DamagedRange)
    /** Sectors have become unreadable, or read again. */
    | { readonly kind: 'disk-sectors' }
    /** The disk lost all its files. */
    | { readonly kind: 'disk-wiped'; readonly files: number }
    /** The disk was replaced by an earlier copy of itself, or the original was put back. */
    | { readonly kind: 'disk-swapped'; readonly to: 'older' | 'original' }
  );

/** A fault refused a request in the name of a node, whose process never saw it. */
export type InjectedRefusalEvent = TraceEvent & { readonly kind: 'request-refused'; readonly request: Message };
