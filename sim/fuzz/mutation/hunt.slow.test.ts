import { expect, it } from 'vitest';
import { MUTANTS } from '../../mutants/mutants.ts';
import { mutantProgram } from '../../mutants/mutate.ts';
import { ROOT } from '../../testdata/trials.ts';
import { hunt } from './hunt.ts';
import { MutantProcess } from './mutant-process.ts';

it('a hunt finds a mutant, and shrinks the finding', async () => {
  const mutant = MUTANTS.find(({ id }) => id === 'metadata-ignores-conditions');
  if (mutant === undefined) throw new Error('no such mutant');
  const program = await mutantProgram(ROOT);
  const healthy = new MutantProcess(ROOT, program.script, 60_000);
  try {
    const limits = { firstSeed: 1, trials: 10, timeLimitMs: 60_000, shrinkRuns: 4 };
    const { violated, shrunk } = await hunt(ROOT, healthy, mutant, limits);
    expect(violated.map(({ check }) => check)).toContain('I2-linearizable');
    if (shrunk === undefined) throw new Error('it was not shrunk');
    const { before, after } = shrunk;
    expect(after.faults + after.nodes + after.requests).toBeLessThan(before.faults + before.nodes + before.requests);
    expect(after.faults).toBeLessThanOrEqual(before.faults);
  } finally {
    healthy.close();
    await program.remove();
  }
});
