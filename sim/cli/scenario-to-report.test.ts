import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { ScratchFolder } from '../base/files.ts';
import { evenkeel } from '../testdata/command-line.ts';

/** Whole commands belong to the slow suite. This one stays, so that `npm test` shows whether the parts fit together. */
it('plays a scenario, answers it and writes its report', async () => {
  const out = new ScratchFolder('report');
  onTestFinished(() => out.remove());
  const options = [
    '--seeds',
    '1',
    '--jobs',
    '1',
    '--set',
    'traffic.rate=50',
    '--no-causes',
    '--json',
    '--out',
    out.path,
  ];
  const { code, stdout, stderr } = await evenkeel('compare', 'sim/testdata/two-variants.ts', ...options);
  expect(code, stderr).toBe(0);
  const { answer, comparison } = JSON.parse(stdout);
  expect(comparison.trials).toMatchObject([{ variant: 'chance' }, { variant: 'choices' }]);
  expect(answer.sentence).toMatch(/\w/);
  expect(await readFile(join(out.path, 'two-variants/report.html'), 'utf8')).toContain('Does it hold?');
});
