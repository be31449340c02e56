import { existsSync, readFileSync } from 'node:fs';
import { availableParallelism, cpus, platform } from 'node:os';
import { type Batch, machineMs, processorMs } from './protocol.ts';

/** Mean number of busy cores while a trial was measured. */
export interface MachineUse {
  readonly cores: number;
  /** By the store's processes and the command. */
  readonly own: number;
  /** By other programs, and by other guests of a virtual machine's host. */
  readonly others: number;
}

/** Shares of all cores. Kernel threads that write for the store count as others, so that limit can't be 0. */
const MOST = { others: 0.1, own: 0.85 };

/** Starts measuring CPU use. The returned function stops it, given the reports of the store's processes. */
export function watchMachine(): (batches: readonly Batch[]) => MachineUse {
  const before = { atMs: machineMs(), idleMs: idleMs(), processorMs: processorMs() };
  return (batches) => {
    const elapsedMs = machineMs() - before.atMs;
    const storeMs = batches.reduce((sum, batch) => (batch.atMs > before.atMs ? sum + batch.processorMs : sum), 0);
    const own = (storeMs + processorMs() - before.processorMs) / elapsedMs;
    const busy = cpus().length - (idleMs() - before.idleMs) / elapsedMs;
    return { cores: availableParallelism(), own, others: Math.max(0, busy - own) };
  };
}

/** Reasons to distrust times measured under this load; empty if the machine was quiet. */
export function disturbances(uses: readonly MachineUse[]): string[] {
  const worst = (by: keyof typeof MOST) => {
    const [use] = uses.filter((each) => each[by] > MOST[by] * each.cores).sort((a, b) => b[by] - a[by]);
    return use === undefined ? [] : [`${uses.length > 1 ? 'up to ' : ''}${use[by].toFixed(2)} of ${use.cores} cores`];
  };
  return [
    ...worst('others').map((cores) => `other programs used ${cores}`),
    ...worst('own').map((cores) => `the store saturated this machine, with ${cores}`),
  ];
}

export function describeMachine(): string {
  return `${availableParallelism()} cores of ${cpus()[0]?.model.trim() ?? 'an unknown processor'}, ${platform()}, Node ${process.versions.node}`;
}

/** Idle time is exact, while busy time is sampled. Node leaves out the time in which Linux waits for a disk. */
function idleMs(): number {
  const waitTicks = existsSync('/proc/stat') ? Number(readFileSync('/proc/stat', 'utf8').split(/\s+/, 6)[5]) : 0;
  return cpus().reduce((sum, { times }) => sum + times.idle, 10 * waitTicks);
}
