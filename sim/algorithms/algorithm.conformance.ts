import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { propertiesOf } from '../base/collections.ts';
import { type AlgorithmDefinition, parseOptions } from './algorithm.ts';

const TIMEOUT_MS = 60_000;

/**
 * Tests what all families share (description, option defaults, validation), then runs the family's tests.
 *
 * @param options - Undefined for the defaults.
 */
export function algorithmSuite<Options, Context, Instance>(
  family: string,
  definition: AlgorithmDefinition<Options, Context, Instance>,
  options: unknown,
  ofFamily: () => void,
): void {
  const { name, summary, source, complexity, weakness } = definition;
  const title = `${family} ${name}${options === undefined ? '' : ` ${JSON.stringify(options)}`}`;
  describe(title, { timeout: TIMEOUT_MS }, () => {
    it('describes itself', () => {
      expect(name).toMatch(/^[a-z0-9]+(-[a-z0-9]+)*$/);
      for (const text of [summary, source, complexity, weakness]) expect(text).toMatch(/^\S.*\S$/);
    });

    it('has a default for every option, and refuses unknown or invalid ones', () => {
      const defaults = propertiesOf(parseOptions(family, definition, {}));
      expect(() => parseOptions(family, definition, { noSuchOption: 1 })).toThrow('noSuchOption');
      for (const option of Object.keys(defaults)) {
        const refused = `${family} "${name}": options.${option}: found NaN, accepted: `;
        expect(() => parseOptions(family, definition, { [option]: Number.NaN })).toThrow(refused);
      }
    });

    ofFamily();
  });
}

/**
 * Tests a property on drawn inputs. A failure has the property's own message and the smallest failing input in words,
 * since the raw input means nothing to the author of an algorithm.
 */
export function holds<Inputs extends unknown[]>(
  property: fc.Property<Inputs>,
  numRuns: number,
  describeInputs: NoInfer<(...inputs: Inputs) => string>,
): Promise<void> {
  function onAllRunsComplete({ counterexample, errorInstance }: fc.RunDetails<Inputs>): void {
    if (counterexample === null) return;
    const { message, stack = '' } = errorInstance instanceof Error ? errorInstance : new Error(String(errorInstance));
    const failure = new Error(`${message}\n${describeInputs(...counterexample)}`);
    // Only the first frame is kept: it shows where an algorithm threw.
    failure.stack = `Error: ${failure.message}\n${/^ +at .*/m.exec(stack)?.[0] ?? ''}`;
    throw failure;
  }
  return fc.assert(property, { seed: 1, numRuns, noDefaultPlugins: true, plugins: [() => ({ onAllRunsComplete })] });
}

/** Fails a property with a rule and what broke it. */
export function demand(isKept: boolean, rule: string, found: () => string): void {
  if (isKept) return;
  const error = new Error(`Rule: ${rule}.\nFound: ${found()}.`);
  Error.captureStackTrace(error, demand);
  throw error;
}
