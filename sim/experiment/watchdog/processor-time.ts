import { existsSync, readdirSync, readFileSync } from 'node:fs';

/** Returns the processor time in ms since its last call; 0 at the first. */
export type CpuTimeMeter = () => number;

/** Measures all threads of this process. */
export function ownProcessCpuMeter(): CpuTimeMeter {
  return meterOf(() => {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1_000;
  });
}

/**
 * Measures another process and its descendants. Node has no API for that, so this reads `/proc`; without it, it gives
 * 0.
 */
export function processTreeCpuMeter(root: number | undefined): CpuTimeMeter {
  return meterOf(() => {
    const all = existsSync('/proc/self/stat') ? readdirSync('/proc').flatMap(readProcess) : [];
    const children = Map.groupBy(all, ({ parent }) => parent);
    const tree = all.filter(({ pid }) => pid === root);
    for (const { pid } of tree) tree.push(...(children.get(pid) ?? []));
    return tree.reduce((sum, { processorMs }) => sum + processorMs, 0);
  });
}

function meterOf(readTotalMs: () => number): CpuTimeMeter {
  let lastMs: number | undefined;
  return () => {
    const totalMs = readTotalMs();
    const usedMs = Math.max(0, totalMs - (lastMs ?? totalMs));
    lastMs = totalMs;
    return usedMs;
  };
}

const CLOCK_TICK_MS = 10;

function readProcess(name: string): { pid: number; parent: number; processorMs: number }[] {
  if (!/^\d+$/.test(name)) return [];
  try {
    const stat = readFileSync(`/proc/${name}/stat`, 'latin1');
    const [_state, parent, ...rest] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    // Sums the user and system time of the process and of its children that have ended.
    const ticks = rest.slice(9, 13).reduce((sum, field) => sum + Number(field), 0);
    return [{ pid: Number(name), parent: Number(parent), processorMs: ticks * CLOCK_TICK_MS }];
  } catch {
    // The process ended after `/proc` was listed.
    return [];
  }
}
