import { describe, expect, it } from 'vitest';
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
      const defaults = Object(parseOptions(family, definition, {}));
      expect(() => parseOptions(family, definition, { noSuchOption: 1 })).toThrow('noSuchOption');
      for (const option of Object.keys(defaults)) {
        const refused = `${family} "${name}": options.${option}: found NaN, accepted: `;
        expect(() => parseOptions(family, definition, { [option]: Number.NaN })).toThrow(refused);
      }
    });

    ofFamily();
  });
}
