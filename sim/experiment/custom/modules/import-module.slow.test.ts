import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { withScratchFolder } from '../../../base/files.ts';
import { importModule } from './import-module.ts';

it('tries a user’s module on a thread, where it cannot end the command', () =>
  withScratchFolder('import', async (folder) => {
    const file = join(folder, 'exits.mjs');
    await writeFile(file, 'process.exit(0);');
    await expect(importModule(file)).rejects.toThrow('it never finished loading');
  }));
