import type { Boot, Message, NodeId, RandomStream, Service } from '../host.ts';
import { Cpu } from './cpu.ts';
import { SimulatedDisk } from './disk/disk.ts';
import type { DriftingClock } from './drifting-clock.ts';
import type { CrashMode } from './events.ts';
import type { Kernel } from './kernel/kernel.ts';
import type { NetworkLocation } from './links.ts';
import { type HasCallId, OpenCalls } from './open-calls.ts';
import { Overlays } from './overlays.ts';
import type { LoadReading } from './queueing/load-gauge.ts';
import { PauseGate } from './queueing/pause-gate.ts';
import { CpuCosts } from './queueing/sampler.ts';
import type { ProcessState } from './runtime.ts';
import { RuntimeOverhead } from './runtime.ts';
import type { SharedHost } from './shared-host.ts';
import type { NodeSpec } from './spec.ts';
import { trackCpuWarmth } from './warm-caches.ts';

/** A reading of a node's gauges. Counts and integrals start at 0 and only grow: take differences over a bucket. */
export interface NodeReading {
  readonly state: ProcessState;
  readonly incarnation: number;
  readonly cpu: LoadReading;
  /** Occupancy of the disk's slots. Only the channel shows its remaining bandwidth. */
  readonly disk: LoadReading;
  /** Time in which the disk's channel transferred: divide by elapsed for its utilisation. */
  readonly diskChannelBusyMs: number;
  /** The bytes received and sent on the wire, including headers and control data. */
  readonly bytesIn: number;
  readonly bytesOut: number;
  readonly messagesIn: number;
  readonly messagesOut: number;
  /** Declared bytes on the disk. */
  readonly usedBytes: number;
  /** Calls of this node that wait for a reply. */
  readonly openCalls: number;
}

/** A fault that refuses requests before the process sees them. */
export interface RequestRejector {
  /** How long a refusal takes. */
  readonly afterMs?: number | undefined;
  readonly refusesAll?: boolean;
  refuses(request: Message): boolean;
}

/** A call that waits for its reply. `machineUp`: the machine of the ended process still runs. */
interface OpenCall extends HasCallId {
  cancel(): void;
  callerEnded(machineUp: boolean): void;
  serverEnded(server: SimulatedNode, machineUp: boolean): void;
}

/** One fault's reason to keep a node's process down. */
export interface Outage {
  readonly mode: CrashMode;
  readonly forGood?: boolean;
}

/** A machine and the process on it. The machine stays; processes come and go. */
export class SimulatedNode {
  readonly id: NodeId;
  readonly spec: NodeSpec;
  readonly boot: Boot;
  readonly place: NetworkLocation;
  readonly cpu: Cpu;
  readonly disk: SimulatedDisk;
  readonly gate = new PauseGate();
  readonly costs: CpuCosts;
  /** The process's overhead; undefined where sending and timers are free and the process never stalls. */
  readonly runtime: RuntimeOverhead | undefined;
  readonly cpuStream: RandomStream;
  readonly networkStream: RandomStream;
  readonly firewalls = new Overlays<RequestRejector>();
  readonly calls = new OpenCalls<OpenCall>();
  /** The process restarts when the last of these has ended. */
  readonly outages = new Set<Outage>();
  /** The faults that suspend the process, or the next one if none runs. It resumes when the last has ended. */
  readonly pauses = new Set<symbol>();
  readonly #kernel: Kernel;

  /** Changes whenever the process starts or ends. Work that began under another value has no receiver any more. */
  life = 0;
  running = false;
  /** Whether a stall has closed the pause gate. The process still counts as up. */
  stalled = false;
  /** Whether the last process aborted. */
  aborted = false;
  /** The time until which a process that aborts is going to be restarted. */
  supervisedUntilMs = Number.NEGATIVE_INFINITY;
  incarnation = 0;
  /** False while it stands by. */
  hasStarted = false;
  /** How many machines had this name before. */
  machine = 0;
  /** False from a machine's crash to its restart: nothing answers, not even a refusal. */
  machineUp = true;
  /** The handler of incoming messages; undefined unless the process is listening. */
  service: Service | undefined = undefined;
  /** Added to the wall clock that the process sees. */
  wallSkewMs = 0;
  /** Both clocks of the process, where a fault lets them drift; undefined while they have always run true. */
  drift: DriftingClock | undefined = undefined;

  bytesIn = 0;
  bytesOut = 0;
  messagesIn = 0;
  messagesOut = 0;
  /** The bodies that have arrived, in either direction, in this node's calls to other zones. */
  bodyBytesBetweenZones = 0;

  constructor(kernel: Kernel, spec: NodeSpec, boot: Boot, place: NetworkLocation, host?: SharedHost) {
    this.#kernel = kernel;
    this.id = spec.id;
    this.spec = spec;
    this.boot = boot;
    this.place = place;
    this.cpu = new Cpu(kernel, this.gate, spec.cpu.cores, spec.cpu.speed, host);
    const { costs, send, timer, stalls } = spec.cpu;
    const discount = trackCpuWarmth(this.cpu, spec.cpu);
    this.costs = new CpuCosts(costs, discount);
    this.cpuStream = kernel.stream(`cpu:${spec.id}`);
    this.networkStream = kernel.stream(`network:${spec.id}`);
    this.disk = new SimulatedDisk(kernel, this.gate, spec.disk, kernel.stream(`disk:${spec.id}`), host);
    this.runtime = (send ?? timer ?? stalls) && new RuntimeOverhead(kernel, this, discount);
  }

  get state(): ProcessState {
    if (!this.running) return 'down';
    return this.gate.closed && !this.stalled ? 'paused' : 'up';
  }

  gauges(): NodeReading {
    const nowMs = this.#kernel.nowMs;
    return {
      state: this.state,
      incarnation: this.incarnation,
      cpu: this.cpu.gauge.read(nowMs),
      disk: this.disk.gauge.read(nowMs),
      diskChannelBusyMs: this.disk.channelBusyMs,
      bytesIn: this.bytesIn,
      bytesOut: this.bytesOut,
      messagesIn: this.messagesIn,
      messagesOut: this.messagesOut,
      usedBytes: this.disk.usedBytes,
      openCalls: this.calls.size,
    };
  }

  /** The busy time of the node's cores, its disk's slots and its disk's channel. */
  busyMs(): readonly number[] {
    const { cpu, disk, diskChannelBusyMs } = this.gauges();
    return [cpu.busyMs / cpu.servers, disk.busyMs / disk.servers, diskChannelBusyMs];
  }

  /** Resets the peak queue lengths, to start a new interval. */
  resetPeaks(): void {
    this.cpu.gauge.resetPeak();
    this.disk.gauge.resetPeak();
  }
}
