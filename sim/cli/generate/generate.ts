import { spawnSync } from 'node:child_process';
import { didYouMean } from '../../base/names.ts';
import { HOME } from '../../installation.ts';
import { argumentsOf, PARTS } from './parts.ts';

/** `npm run generate -- [part…]`: rewrites the generated files of the parts named, or of all. */

const FAILED = 1;
const BAD_USAGE = 2;
const INTERRUPTED = 130;

function generate(chosen: readonly string[]): number {
  const names = Object.keys(PARTS);
  const unknown = chosen.find((name) => !names.includes(name));
  if (unknown !== undefined) {
    const hint = didYouMean(unknown, names);
    process.stderr.write(`error: part: found '${unknown}'${hint}; accepted: ${names.join(', ')}, or none for all\n`);
    return BAD_USAGE;
  }
  const failed: string[] = [];
  for (const [name, part] of Object.entries(PARTS)) {
    if (chosen.length > 0 && !chosen.includes(name)) continue;
    process.stdout.write(`\n== ${name}\n`);
    const { status, signal } = spawnSync(process.execPath, argumentsOf(part), { cwd: HOME, stdio: 'inherit' });
    if (signal === 'SIGINT' || status === INTERRUPTED) return INTERRUPTED;
    if (status !== 0) failed.push(name);
  }
  if (failed.length === 0) return 0;
  process.stderr.write(`error: mend the failures above, then run: npm run generate -- ${failed.join(' ')}\n`);
  return FAILED;
}

process.exitCode = generate(process.argv.slice(2));
