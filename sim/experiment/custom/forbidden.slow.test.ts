import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { describe, expect, it } from 'vitest';
import { HOME } from '../../installation.ts';

/** Evaluates expressions in a process of its own, since freezing cannot be undone. */
function afterFreezing(expressions: readonly string[]): unknown {
  const entryPoints = [join(HOME, 'sim/experiment/custom/forbidden.ts')];
  const options = { bundle: true, platform: 'node', format: 'iife', globalName: 'forbidden' } as const;
  const [code] = buildSync({ ...options, entryPoints, write: false }).outputFiles;
  const input = `${code?.text}; forbidden.freezeBuiltIns(); console.log(JSON.stringify([${expressions}]))`;
  return JSON.parse(execFileSync(process.execPath, ['--allow-natives-syntax'], { input, encoding: 'utf8' }));
}

describe('frozen built-ins', () => {
  it('refuse to have their methods replaced', () => {
    const attempts = [
      'Reflect.set(Array.prototype, "sort", 0)',
      'Reflect.deleteProperty(Array.prototype, "push")',
      'Reflect.set(Float64Array.prototype, "fill", 0)',
      'Reflect.set(Map.prototype, "get", 0)',
      'Reflect.set(Math, "max", 0)',
    ];
    expect(afterFreezing(attempts)).toEqual(attempts.map(() => false));
  });

  it('keep the fast paths of arrays', () => {
    const conditions = [
      'Object.isExtensible(Array.prototype)',
      'Object.isExtensible(Float64Array.prototype)',
      '%HasFastProperties(Array.prototype)',
      '%ArraySpeciesProtector()',
      '%ArrayIteratorProtector()',
    ];
    expect(afterFreezing(conditions)).toEqual(conditions.map(() => true));
  });
});
