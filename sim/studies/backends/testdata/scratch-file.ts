import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';

/** A path in a folder that lasts as long as the test, with this text in it if there is one. */
export function scratchFile(name: string, text?: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'evenkeel-backends-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  if (text !== undefined) writeFileSync(join(folder, name), text);
  return join(folder, name);
}
