import { existsSync, readFileSync } from 'node:fs';
import { availableParallelism, cpus, platform } from 'node:os';
import { type Batch, machineMs, processorMs } from './protocol.ts';

/** Mean number of busy cores while a trial was measured. */
export interface MachineUse {
  readonly cores: number;
  /** The processor use of the store's processes and the command. */
  readonly own: number;
  /** The processor use of other programs. */
  readonly others: number;
  /**
   * Steal time: a virtual core was ready, and its host ran another guest. Linux may count it as time of the waiting
   * process too.
   */
  readonly stolen: number;
}

type Consumer = Exclude<keyof MachineUse, 'cores'>;

/** Shares of all cores. Kernel threads that write for the store count as others, so that limit can't be 0. */
const MAX_USE = { others: 0.1, own: 0.85 };
/**
 * Share of the store's own use. Stolen time delays requests directly, so this much would take up the target for
 * medians.
 */
const MAX_STOLEN = 0.1;

function readCounters() {
  const atMs = machineMs();
  const allCores = cpus().length;
  return { atMs, allCores, idleMs: idleMs(), processorMs: processorMs(), stolenMs: linuxMs('steal') };
}

/** Starts measuring CPU use. The returned function stops it, given the reports of the store's processes. */
export function watchMachine(
  read = readCounters,
): (batches: readonly Pick<Batch, 'atMs' | 'processorMs'>[]) => MachineUse {
  const before = read();
  return (batches) => {
    const after = read();
    const meanOf = (counter: keyof typeof after) => (after[counter] - before[counter]) / (after.atMs - before.atMs);
    const storeMs = batches.reduce((sum, batch) => (batch.atMs > before.atMs ? sum + batch.processorMs : sum), 0);
    const own = storeMs / (after.atMs - before.atMs) + meanOf('processorMs');
    const stolen = meanOf('stolenMs');
    // A core that is held back is not idle, though no program runs on it.
    const others = Math.max(0, after.allCores - meanOf('idleMs') - stolen - own);
    return { cores: availableParallelism(), own, others, stolen };
  };
}

/** How many times as long the store's work took because of steal time. */
export function stealFactor({ stolen, own }: Pick<MachineUse, 'stolen' | 'own'>): number {
  return own > 0 ? 1 + stolen / own : 1;
}

/** Whether the host of this virtual machine held its cores back. That comes in bursts, so another try may be spared. */
export function wasStolenFrom({ stolen, own }: MachineUse): boolean {
  return stolen > MAX_STOLEN * own;
}

/**
 * Judges the runs of a calibration. Steal time is no reason to distrust it, since the fit corrects for it.
 *
 * @param loaded - The runs that may fill the cores.
 */
export function judgeCalibration(light: readonly MachineUse[], loaded: readonly MachineUse[]) {
  const stolen = [...light, ...loaded].filter(wasStolenFrom).map((use) => use.stolen);
  const uses = [...light, ...loaded.map((use) => ({ ...use, own: 0 }))];
  return {
    ...(stolen.length > 0 && { stolenCores: Number(Math.max(...stolen).toPrecision(2)) }),
    disturbed: disturbances(uses.map((use) => ({ ...use, stolen: 0 }))),
  };
}

/** Reasons to distrust times measured under this load; empty if the machine was quiet. */
export function disturbances(uses: readonly MachineUse[]): string[] {
  const exceeds = (use: MachineUse, by: Consumer) =>
    by === 'stolen' ? wasStolenFrom(use) : use[by] > MAX_USE[by] * use.cores;
  const worst = (by: Consumer) => {
    const [use] = uses.filter((each) => exceeds(each, by)).sort((a, b) => b[by] - a[by]);
    return use === undefined ? [] : [`${uses.length > 1 ? 'up to ' : ''}${use[by].toFixed(2)} of ${use.cores} cores`];
  };
  return [
    ...worst('others').map((cores) => `other programs used ${cores}`),
    ...worst('stolen').map((cores) => `the host of this virtual machine held back ${cores}`),
    ...worst('own').map((cores) => `the store saturated this machine, with ${cores}`),
  ];
}

export function describeMachine(): string {
  return `${availableParallelism()} cores of ${cpus()[0]?.model.trim() ?? 'an unknown processor'}, ${platform()}, Node ${process.versions.node}`;
}

/** Idle time is exact, while busy time is sampled. Node leaves out the time in which Linux waits for a disk. */
function idleMs(): number {
  return cpus().reduce((sum, { times }) => sum + times.idle, linuxMs('iowait'));
}

/** Columns of the first line of /proc/stat, which counts in ticks of 10 ms. */
const COLUMNS = { iowait: 5, steal: 8 };

/** Time of all cores that only Linux reports; 0 elsewhere. */
function linuxMs(column: keyof typeof COLUMNS): number {
  if (!existsSync('/proc/stat')) return 0;
  return 10 * Number(readFileSync('/proc/stat', 'utf8').split(/\s+/)[COLUMNS[column]] ?? 0);
}
