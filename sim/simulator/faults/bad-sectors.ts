import { z } from 'zod';
import { drawSector, type FileRange } from '../disk/disk-damage.ts';
import { type DiskOperation, type DiskOverlay, ERROR_RESULTS } from '../disk/disk-operation.ts';
import type { SimulatedFile } from '../disk/simulated-file.ts';
import { defineFault } from './fault.ts';
import { applyOverlays } from './shared/apply-overlays.ts';
import { AbortedProcessRestarter, planRestarts } from './shared/restarter.ts';

/**
 * Latent sector errors: the same places fail at every read, while the rest of the disk works. The bytes are intact, so
 * they are back if the sectors read again.
 */
export const badSectors = defineFault({
  kind: 'bad-sectors',
  summary:
    'makes some sectors unreadable, drawn evenly over the synced data. After the duration they are ' +
    'readable again, and a process that aborted restarts. A simulated block occupies about 100 bytes ' +
    'whatever its declared size, so a bad sector hits more blocks than on a real disk',
  counts: 'sectors made unreadable',
  target: 'nodes',
  duration: 'optional',
  params: {
    sectors: z.int().min(1).max(1_000).default(1).describe('sectors on each target, up to 1,000'),
    sectorBytes: z.literal([512, 4_096]).default(512).describe('size of a sector: 512 or 4096'),
    files: z.string().default('').describe('only in files with this prefix; all by default'),
  },
  describe: ({ target, params }) => `bad sectors × ${params.sectors} on ${target}`,
  start: ({ world, targets, params: { sectors, sectorBytes, files }, random, endMs }) => {
    const { stop, effects } = applyOverlays(
      targets,
      ({ disk }) => disk.overlays,
      ({ disk }) => {
        const wanted = disk.namedFiles().filter(({ name }) => name.startsWith(files));
        const drawn = Array.from({ length: sectors }, () => drawSector(wanted, sectorBytes, random) ?? []).flat();
        return new BadSectors(drawn, endMs === Number.POSITIVE_INFINITY);
      },
    );
    for (const node of targets) world.reportChangedSectors(node);
    planRestarts(targets, endMs);
    return {
      stop: () => {
        stop();
        for (const node of targets) world.reportChangedSectors(node);
        new AbortedProcessRestarter(world, targets).onEvent();
      },
      effects,
    };
  },
});

interface Sector {
  /** The file itself, since a later file of the same name lies elsewhere on the disk. */
  readonly file: SimulatedFile;
  readonly range: FileRange;
}

class BadSectors implements DiskOverlay {
  readonly touched: number;
  readonly isPermanent: boolean;
  readonly badSectors = this;
  readonly #byFile = new Map<SimulatedFile, FileRange[]>();

  constructor(sectors: readonly Sector[], isPermanent: boolean) {
    this.isPermanent = isPermanent;
    for (const { file, range } of sectors) {
      const others = this.#byFile.get(file) ?? [];
      if (others.every(({ offset }) => offset !== range.offset)) this.#byFile.set(file, [...others, range]);
    }
    this.touched = [...this.#byFile.values()].flat().length;
  }

  includes(file: SimulatedFile, offset: number, lengthBytes: number): boolean {
    const ranges = this.#byFile.get(file) ?? [];
    return ranges.some((bad) => offset < bad.offset + bad.lengthBytes && bad.offset < offset + lengthBytes);
  }

  apply(operation: DiskOperation): void {
    const { kind, file, offset, lengthBytes, result } = operation;
    if (file === undefined || !result.ok) return;
    if (kind === 'read' && this.includes(file, offset, lengthBytes)) operation.result = ERROR_RESULTS['io-error'];
    else if (kind === 'truncate') this.#forgetFrom(file, offset);
  }

  /** What is appended after a cut goes to other sectors. */
  #forgetFrom(file: SimulatedFile, endBytes: number): void {
    const kept = this.#byFile.get(file)?.filter(({ offset }) => offset < endBytes);
    const clipped = kept?.map((bad) => ({ ...bad, lengthBytes: Math.min(bad.lengthBytes, endBytes - bad.offset) }));
    if (clipped !== undefined) this.#byFile.set(file, clipped);
  }
}
