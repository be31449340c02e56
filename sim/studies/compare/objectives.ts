import { unknownFigures } from '../../experiment/scenario/file/figure-names.ts';
import { type Override, overrides } from '../../experiment/scenario/file/override.ts';
import { withNumbers } from '../../experiment/scenario/file/quantities.ts';
import type { Scenario } from '../../experiment/schema/scenario-schema.ts';
import { UserError } from '../../experiment/user-error.ts';
import { figureLabels } from '../../record/loads.ts';
import { definitionOf } from '../../record/schema.ts';

/** One limit of `--slo`. */
export interface Objective {
  readonly figure: string;
  readonly limit: number;
  /** Whether the limit is a maximum or a minimum. By default it bounds the side on which the figure gets worse. */
  readonly bound?: 'max' | 'min';
}

/**
 * Parses `--slo`: comma-separated limits such as `getP99Ms=50`, `getP99Ms<=50ms`, `availability>=99.9%`,
 * `bytesMoved=2gb`.
 */
export function parseObjectives(text: string, earlier: readonly Objective[] = []): readonly Objective[] {
  const objectives = text.split(',').map((each): Objective => {
    const [, figure, sign = '', written = ''] = /^\s*([\w.-]+)\s*([<>]=?|=)\s*([\d.].*?)\s*$/.exec(each) ?? [];
    const limit = Number(withNumbers(written, `slo.${figure}.max`));
    // The figure's name determines the limit's unit, so an unreadable limit may really be a misspelt name.
    const isMisnamed = figure !== undefined && !figure.includes('.') && !Number.isFinite(limit);
    const [mistake] = isMisnamed ? unknownFigures('--slo', [figure], figureLabels([])) : [];
    if (mistake !== undefined) throw new UserError(mistake);
    if (figure === undefined || !Number.isFinite(limit))
      throw new UserError(`--slo: found '${each}'; accepted: figure=limit, such as getP99Ms=50 or availability=99.9%`);
    return { figure, limit, ...(sign === '=' ? {} : { bound: sign.startsWith('<') ? 'max' : 'min' }) };
  });
  return [...earlier, ...objectives];
}

/** Merges the objectives of `--slo` into the scenario's, replacing the scenario's limits for the same figures. */
export function withObjectives({ slo, figures = [] }: Scenario, given: readonly Objective[]): readonly Override[] {
  const custom = figures.flatMap(({ name }) => (typeof name === 'string' ? [] : name));
  const limits: Record<string, object> = {};
  for (const { figure, limit, bound } of given) {
    const { unit, better } = custom.find(({ name }) => name === figure) ?? definitionOf(figure);
    if (unit === 'fraction' && limit > 1)
      throw new UserError(`--slo: ${figure}: found ${limit}; accepted: a share such as 0.999 or 99.9%`);
    limits[figure] = { ...limits[figure], [bound ?? (better === 'higher' ? 'min' : 'max')]: limit };
  }
  return overrides('--slo', { slo: { ...slo, ...limits } });
}
