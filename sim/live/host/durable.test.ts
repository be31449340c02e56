import fs from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { folderForTest } from '../../testdata/folders.ts';
import { LiveHost } from './host.ts';

it('syncs folders, the renamed incarnation and the files that it finds, before the component starts', async () => {
  const root = folderForTest();
  const directory = join(root, 'a/b');
  fs.mkdirSync(join(directory, 'disk'), { recursive: true });
  fs.writeFileSync(join(directory, 'disk/f-log'), 'left by a killed process');
  const synced: { inode: number; renamed: boolean }[] = [];
  const spy = vi.spyOn(fs, 'fsyncSync').mockImplementation((descriptor) => {
    synced.push({ inode: fs.fstatSync(descriptor).ino, renamed: fs.existsSync(join(directory, 'incarnation')) });
  });
  onTestFinished(() => spy.mockRestore());
  const listen = { host: '127.0.0.1', port: 0 };
  await new LiveHost({ id: 'a', directory, capacityBytes: 100, listen, addressOf: () => undefined }).close();
  const sync = (path: string, renamed: boolean) => ({ inode: fs.statSync(join(root, path)).ino, renamed });
  for (const path of ['.', 'a', 'a/b/incarnation']) expect(synced, path).toContainEqual(sync(path, false));
  for (const path of ['a/b', 'a/b/disk', 'a/b/disk/f-log']) expect(synced, path).toContainEqual(sync(path, true));
});
