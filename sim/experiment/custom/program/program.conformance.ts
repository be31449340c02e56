import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { afterAll, expect } from 'vitest';
import type { CustomBalancer } from '../../../algorithms/balancers/balancer.ts';
import type { CustomPlacement } from '../../../algorithms/placements/placement.ts';
import type { CustomRebalancer } from '../../../algorithms/rebalancers/rebalancer.ts';
import { UserError } from '../../../base/errors.ts';
import { programAsDefinition, programOptionsSchema } from './definitions.ts';
import { Program } from './program.ts';
import { isProgramPath, readProgramAndSource } from './program-file.ts';

interface Algorithms {
  readonly balancer: CustomBalancer;
  readonly placement: CustomPlacement;
  readonly rebalancer: CustomRebalancer;
}

/**
 * Presents an external program as the definition that a module would export. Call this at the top level of a test file;
 * the process ends with the file's tests.
 *
 * @param path - Relative to the test file, or else to the current folder.
 * @example `programAlgorithm('rebalancer', './mine.py').create(undefined, {}).plan(view)`
 */
export function programAlgorithm<Family extends keyof Algorithms>(family: Family, path: string): Algorithms[Family] {
  const where = `${family}: '${path}'`;
  if (!isProgramPath(path)) throw new UserError(`${where}: found the path of a module; accepted: what it exports`);
  const beside = resolve(dirname(expect.getState().testPath ?? ''), path);
  const file = [beside, resolve(path)].find(existsSync) ?? beside;
  readProgramAndSource(file, where);
  const program = new Program(family, file);
  afterAll(() => program.stop());
  const name = [...(program.name.toLowerCase().match(/[a-z0-9]+/g) ?? []), 'program'].join('-');
  return {
    ...programAsDefinition(family, program, name),
    ...program.disruption(),
    options: programOptionsSchema(program.describe()),
  };
}
