import type { DiskHandler } from '../../../host.ts';
import { ERROR_RESULTS } from '../../../simulator/disk/disk-operation.ts';
import type { SimulatedNode } from '../../../simulator/node.ts';

/** Fails each read that touches the sector around `offset`. Returns a function that makes it readable again. */
export function breakSector({ disk }: SimulatedNode, file: string, offset: number, sectorBytes = 512): () => void {
  const from = offset - (offset % sectorBytes);
  const read = disk.read.bind(disk);
  let isBad = true;
  disk.read = (name, at, lengthBytes, chargedBytes, handler, ...rest) => {
    const isHit = isBad && name === file && at < from + sectorBytes && at + lengthBytes > from;
    const failing: DiskHandler = { onDisk: (tag) => handler.onDisk(tag, ERROR_RESULTS['io-error']) };
    read(name, at, lengthBytes, chargedBytes, isHit ? failing : handler, ...rest);
  };
  return () => {
    isBad = false;
  };
}
