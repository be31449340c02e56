import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';

/** A path in a temporary folder that is removed after the test. If text is given, the file is written. */
export function scratchFile(name: string, text?: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'evenkeel-backends-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  if (text !== undefined) writeFileSync(join(folder, name), text);
  return join(folder, name);
}
