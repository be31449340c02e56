import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { HOME } from '../installation.ts';
import { withWorktree } from './gate/worktree.ts';

/** The first release, against which speed is stated. */
const REFERENCE = '7b34c5f';

/** The arguments of `compare`. `folder` holds {@link FILES}. */
type Question = (folder: string) => string[];

export const DEMO: Question = () => ['web-day'];
export const AMONG_ALL: Question = (folder) => ['web-day', '--balancers', `all,${join(folder, 'fewest-open.ts')}`];
export const LONG_RUN = onOneThread('long-run.yaml');
export const ONLY_PUTS = onOneThread('only-puts.yaml');
export const MANY_KEYS = onOneThread('many-keys.yaml');

function onOneThread(file: keyof typeof FILES): Question {
  return (folder) => [join(folder, file), '--jobs', '1'];
}

const FILES = {
  'fewest-open.ts': `export const fewestOpen = {
  name: 'fewest-open',
  summary: 'The replica with the fewest open requests; a coin decides between equals.',
  source: 'a benchmark',
  complexity: 'O(eligible)',
  weakness: 'Blind to weight.',
  create: ({ random }) => ({
    update() {},
    pick: (all) => all.reduce((a, b) => ((a.inFlight === b.inFlight ? random.next() < 0.5 : b.inFlight < a.inFlight) ? b : a)),
    onDone() {},
  }),
};`,
  'long-run.yaml': twoTrials({ seconds: 400, rate: 1_500, keys: 1_000, mix: '{ get: 0.95, put: 0.05 }' }),
  'only-puts.yaml': twoTrials({ seconds: 150, rate: 700, keys: 1_000, mix: '{ put: 1 }' }),
  'many-keys.yaml': twoTrials({ seconds: 6, rate: 10, keys: 100_000, mix: '{ get: 1 }' }),
};

function twoTrials({ seconds, rate, keys, mix }: { seconds: number; rate: number; keys: number; mix: string }): string {
  return `name: speed
question: How long does this run take?
hypothesis: Start-up hardly counts in so long a run.
duration: ${seconds}s
seeds: 1
cluster: { data: { count: 12 }, gateways: { count: 3 }, clients: { count: 3 }, partitions: 256 }
traffic:
  rate: ${rate}
  keys: { count: ${keys}, popularity: { kind: zipf, exponent: 0.9 } }
  sizes: { kind: fixed, bytes: 16kb }
  mix: ${mix}
variants: { power-of-two: { balancer: power-of-two }, least-outstanding: { balancer: least-outstanding } }`;
}

/** User processor time of a comparison without cached trials, here and at the first release in turns. Both verdicts go to stderr. */
export function timeToVerdict(question: Question, rounds: number): Promise<string> {
  return withWorktree(HOME, REFERENCE, async ({ root, interrupt }) => {
    for (const [name, text] of Object.entries(FILES)) await writeFile(join(root, name), text);
    const words = [...question(root), '--no-cache', '--quiet', '--out', join(root, 'reports/out')];
    const sides = [
      { name: REFERENCE, cwd: root, ms: 0 },
      { name: 'here', cwd: HOME, ms: 0 },
    ];
    for (let round = 1; round <= rounds; round++) {
      for (const side of sides) {
        const { ms, verdict } = await compare(side.cwd, words, interrupt);
        process.stderr.write(
          `${round === 1 ? verdict : ''}  round ${round} of ${rounds}, ${side.name}: ${seconds(ms)}\n`,
        );
        side.ms += ms / rounds;
      }
    }
    const [before = 0, now = 0] = sides.map(({ ms }) => ms);
    return `${seconds(now)} against ${seconds(before)} at ${REFERENCE}: ${(before / now).toFixed(2)} times as fast`;
  });
}

/** The shell's `times` counts all child processes and their threads; Node has no way to. */
async function compare(cwd: string, words: string[], signal: AbortSignal) {
  const line = 'npm run --silent compare -- "$@" >&2 && times';
  const { stdout, stderr } = await promisify(execFile)('sh', ['-c', line, 'sh', ...words], { cwd, signal });
  const [, minutes, rest] = /\n(\d+)m([\d.,]+)s/.exec(stdout) ?? [];
  return { ms: 60_000 * Number(minutes) + 1_000 * Number(rest?.replace(',', '.')), verdict: stderr };
}

function seconds(ms: number): string {
  return `${(ms / 1_000).toFixed(1)} s`;
}
