import type { RandomStream } from '../../host.ts';
import type { SimulatedFile } from './simulated-file.ts';

export interface FileRange {
  readonly file: string;
  readonly offset: number;
  readonly lengthBytes: number;
}

/** A durable part of a file that no longer holds what was written there. */
export interface DamagedRange extends FileRange {
  /** Set if bits of a byte were flipped. */
  readonly mask?: number;
}

export interface NamedFile {
  readonly name: string;
  readonly file: SimulatedFile;
}

/**
 * Damages durable bytes of one of the files and returns the places. The store does not learn of it. Empty if there was
 * nothing to damage.
 */
export type DiskCorrupter = (files: readonly NamedFile[], random: RandomStream) => readonly DamagedRange[];

/** Flips one bit of a byte, which is drawn evenly over all files. */
export const flipRandomBit: DiskCorrupter = (files, random) => {
  const place = drawPlace(files, random);
  if (place === undefined) return [];
  const { name, file, offset } = place;
  const mask = 1 << random.below(8);
  file.overwrite(offset, Uint8Array.of((file.read(offset, 1)[0] ?? 0) ^ mask));
  return [{ file: name, offset, lengthBytes: 1, mask }];
};

/** Moves one sector over another of the same file, and leaves zeros behind. Files of one sector are spared. */
export function misdirectedWriteCorrupter(sectorBytes: number): DiskCorrupter {
  return (files, random) => {
    const place = drawPlace(
      files.filter(({ file }) => file.syncedBytes >= 2 * sectorBytes),
      random,
    );
    if (place === undefined) return [];
    const { name, file } = place;
    const sectors = Math.floor(file.syncedBytes / sectorBytes);
    const meant = random.below(sectors);
    const hit = (meant + 1 + random.below(sectors - 1)) % sectors;
    file.overwrite(hit * sectorBytes, file.read(meant * sectorBytes, sectorBytes).slice());
    file.overwrite(meant * sectorBytes, new Uint8Array(sectorBytes));
    return [meant, hit].map((sector) => ({ file: name, offset: sector * sectorBytes, lengthBytes: sectorBytes }));
  };
}

/** The durable bytes of one sector, which is drawn evenly over all files; undefined if nothing is durable. */
export function drawSector(files: readonly NamedFile[], sectorBytes: number, random: RandomStream) {
  const place = drawPlace(files, random);
  if (place === undefined) return undefined;
  const { name, file } = place;
  const offset = place.offset - (place.offset % sectorBytes);
  return { file, range: { file: name, offset, lengthBytes: Math.min(sectorBytes, file.syncedBytes - offset) } };
}

function drawPlace(
  files: readonly NamedFile[],
  random: RandomStream,
): (NamedFile & { readonly offset: number }) | undefined {
  const durableBytes = files.reduce((sum, { file }) => sum + file.syncedBytes, 0);
  let offset = random.below(Math.max(1, durableBytes));
  for (const { name, file } of files) {
    if (offset < file.syncedBytes) return { name, file, offset };
    offset -= file.syncedBytes;
  }
  return undefined;
}
