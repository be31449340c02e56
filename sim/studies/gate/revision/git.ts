import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

export async function git(root: string, ...words: string[]): Promise<string> {
  return (await promisify(execFile)('git', ['-C', root, ...words], { maxBuffer: Infinity })).stdout.trim();
}
