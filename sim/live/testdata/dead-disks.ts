import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';

/** Fails this process's reads in a node's folder `NAME` with EIO, while the file `NAME.dead` stands beside it. */
export function failReadsOfMarkedNodes(dataFolder: string): void {
  const { read } = fs;
  const holds = (folder: string, inode: number) =>
    fs
      .readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .some((file) => fs.statSync(join(folder, file), { throwIfNoEntry: false })?.ino === inode);
  const isDead = (fd: number) =>
    fs
      .readdirSync(dataFolder)
      .some((name) => name.endsWith('.dead') && holds(join(dataFolder, name.slice(0, -5)), fs.fstatSync(fd).ino));
  const failingRead = (fd: number, ...rest: unknown[]) =>
    isDead(fd)
      ? setImmediate(rest.at(-1) as (error: Error) => void, Object.assign(new Error('i/o error'), { code: 'EIO' }))
      : Reflect.apply(read, fs, [fd, ...rest]);
  Object.assign(fs, { read: failingRead });
  syncBuiltinESMExports();
}
