import { FieldError, type FieldIssue } from '../../../base/errors.ts';
import { isObject, show } from '../../../input/fields.ts';
import { RESERVED_FIGURES } from '../../../record/reserved-figures.ts';
import { definitionOf, splitFigureName } from '../../../record/schema.ts';
import { parseQuantities } from './quantities.ts';
import { valueAt } from './set-path.ts';
import { loadedCustomFigures } from './short-forms.ts';

/** A limit on a share must lie between 0 and 100 %. Any other is met, or missed, whatever the cluster does. */

/** What is wrong with a limit on a figure of this unit; undefined if nothing is, or if it cannot be read. */
export function shareIssueOf(unit: unknown, written: unknown): Omit<FieldIssue, 'path'> | undefined {
  // A ratio may be 120 %, but a percentage of a count or a rate can only be meant as a share.
  const isPercentage = typeof written === 'string' && written.endsWith('%');
  const isShare = unit === 'fraction' || (isPercentage && (unit === 'count' || unit === 'per-second'));
  const share = parseQuantities(written, 'slo.availability.max');
  if (!isShare || typeof share !== 'number' || (share >= 0 && share <= 1)) return undefined;
  const shares = unit === 'fraction' ? 'such as 0.999 or 99.9%' : 'or a plain number';
  return { found: show(written), accepted: `a share from 0 to 100%, ${shares}` };
}

/**
 * Checks the objectives and the gate's budgets of an unvalidated scenario, while a percentage is still a text.
 *
 * @throws FieldError with an issue for each limit
 */
export function checkSharesInLimits(file: string, raw: unknown): void {
  const issues = ['slo', 'gate'].flatMap((group) => {
    const limits = valueAt(raw, group);
    return Object.entries(isObject(limits) ? limits : {}).flatMap(([figure, limit]) => {
      const bounds = isObject(limit) ? { '.min': limit['min'], '.max': limit['max'] } : { '': limit };
      return Object.entries(bounds).flatMap(([bound, written]) => {
        const issue = shareIssueOf(unitOf(figure, raw), written);
        return issue === undefined ? [] : [{ path: `${group}.${figure}${bound}`, ...issue }];
      });
    });
  });
  if (issues.length > 0) throw new FieldError(issues, { file });
}

/** Until the custom figures are loaded, any name that is not reserved may be one of theirs. */
function unitOf(figure: string, raw: unknown): unknown {
  const custom = loadedCustomFigures(raw);
  if (custom === undefined && !RESERVED_FIGURES.includes(splitFigureName(figure).name)) return undefined;
  return custom?.find(({ name }) => name === figure)?.['unit'] ?? definitionOf(figure).unit;
}
