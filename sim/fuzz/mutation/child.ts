import { createInterface } from 'node:readline';
import judgeTask from '../worker.ts';

/** Entry point of the bundled store. Reads one trial per line of JSON, and prints one verdict per line. */
for await (const line of createInterface({ input: process.stdin })) {
  const verdict = await judgeTask({ root: process.cwd(), trial: JSON.parse(line) });
  process.stdout.write(`${JSON.stringify(verdict)}\n`);
}
