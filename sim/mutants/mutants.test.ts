import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { transform } from 'esbuild';
import { describe, expect, it } from 'vitest';
import type { Mutant } from './mutant.ts';
import { MUTANTS } from './mutants.ts';
import { mutantProgram, mutated } from './mutate.ts';

const ROOT = resolve(import.meta.dirname, '../..');

describe('mutants', () => {
  it.each(MUTANTS.map((mutant) => [mutant.id, mutant] as const))(
    '%s matches the code exactly once with each edit, and compiles',
    async (_id, mutant) => {
      for (const file of new Set(mutant.edits.map((edit) => edit.file))) {
        const text = await readFile(resolve(ROOT, file), 'utf8');
        const changed = mutated(text, mutant, file);
        expect(changed).not.toBe(text);
        await expect(transform(changed, { loader: 'ts' })).resolves.toBeDefined();
      }
    },
  );

  it('have unique names and expected checks', () => {
    expect(new Set(MUTANTS.map(({ id }) => id)).size).toBe(MUTANTS.length);
    for (const { id, edits, expects } of MUTANTS) {
      expect(edits, id).not.toEqual([]);
      expect(expects, id).not.toEqual([]);
    }
  });

  it('that no longer match the code are refused by name', () => {
    const mutant: Mutant = {
      id: 'x',
      description: '',
      edits: [
        { file: 'f.ts', find: 'a', replace: 'b' },
        { file: 'f.ts', find: 't', replace: 'p' },
        { file: 'g.ts', find: 'x', replace: 'y' },
      ],
      expects: ['I1'],
      because: '',
    };
    expect(mutated('cat', mutant, 'f.ts')).toBe('cbp');
    expect(() => mutated('dog', mutant, 'f.ts')).toThrow('mutant x: f.ts: found 0 times, accepted: once: a');
    expect(() => mutated('aat', mutant, 'f.ts')).toThrow('found 2 times');
    expect(() => mutated('cats that', mutant, 'g.ts')).toThrow('mutant x: g.ts: found 0 times');
  });

  it('of files that no trial runs are refused', async () => {
    const [mutant] = MUTANTS;
    if (mutant === undefined) throw new Error('there are no mutants');
    const elsewhere = { ...mutant, edits: [{ file: 'sim/cli/main.ts', find: 'a', replace: 'b' }] };
    await expect(mutantProgram(ROOT, elsewhere)).rejects.toThrow(`mutant ${mutant.id}: sim/cli/main.ts: no trial runs`);
  });
});
