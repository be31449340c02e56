import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { folderForTest } from '../../../testdata/folders.ts';

/** A path in a temporary folder that is removed after the test. If text is given, the file is written. */
export function scratchFile(name: string, text?: string): string {
  const folder = folderForTest();
  if (text !== undefined) writeFileSync(join(folder, name), text);
  return join(folder, name);
}
