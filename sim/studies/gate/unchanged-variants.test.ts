import { describe, expect, it } from 'vitest';
import { unjudgedRow } from '../../../reports/gate/judge/judge.ts';
import type { JudgedFigure } from '../../../reports/gate/result.ts';
import { withInputDigests } from './unchanged-variants.ts';

const MEASUREMENT = {
  scenario: 'reads',
  seeds: [1],
  variants: { plain: { digest: '', fingerprints: [''], figures: {}, checks: {} } },
};

function storedDigest(digestBefore: string, verdict: JudgedFigure['verdict']) {
  const digests = { before: new Map([['plain', digestBefore]]), after: new Map([['plain', 'today']]) };
  const budget: JudgedFigure = { ...unjudgedRow('reads', 'plain', 'getP99Ms', ''), policy: 'budget', verdict };
  return withInputDigests(MEASUREMENT, digests, [budget]).variants['plain']?.inputs;
}

describe('the digest of inputs in a baseline', () => {
  it('is stored for a variant that meets its budgets', () => {
    expect(storedDigest('today', 'met')).toBe('today');
  });

  it('is left out if only the records can explain the verdict of a budget', () => {
    expect(storedDigest('today', 'met-after-moves')).toBeUndefined();
  });

  it('is left out if an input changed during the trials', () => {
    expect(storedDigest('earlier', 'met')).toBeUndefined();
  });
});
