import { FieldError, UserError } from '../../base/errors.ts';
import { firstToken } from '../../base/names.ts';
import { asAvailabilityLimit } from '../../experiment/scenario/file/failed-share.ts';
import { unknownFigureErrors } from '../../experiment/scenario/file/figure-names.ts';
import { type Override, overrides } from '../../experiment/scenario/file/override.ts';
import { parseQuantities } from '../../experiment/scenario/file/quantities.ts';
import { shareIssueOf } from '../../experiment/scenario/file/share-limits.ts';
import type { Scenario } from '../../experiment/schema/scenario-schema.ts';
import { allFigureLabels } from '../../record/loads.ts';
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
 * `bytesMoved=2GiB`.
 *
 * @param loads - The names of the scenario's loads, with which a figure may begin: `users.getP99Ms=50`.
 */
export function parseObjectives(text: string, loads: readonly string[] = []): readonly Objective[] {
  const rest = text.trimStart();
  const first = firstToken(rest, '.', loads);
  const load = loads.includes(first) && first !== rest ? `${first}.` : '';
  const [own = '', ...others] = rest.slice(load.length).split(',');
  return [parseObjective(load, own), ...(others.length > 0 ? parseObjectives(others.join(), loads) : [])];
}

function parseObjective(prefix: string, text: string): Objective {
  const [, name, sign = '', written = ''] = /^([\w.-]+)\s*([<>]=?|=)\s*([\d.].*?)\s*$/.exec(text) ?? [];
  const figure = name && prefix + name;
  const limit = Number(parseQuantities(written, `slo.${figure}.max`));
  // The figure's name determines the limit's unit, so an unreadable limit may really be a misspelt name.
  const isMisnamed = figure !== undefined && !figure.includes('.') && !Number.isFinite(limit);
  const [issue] = isMisnamed ? unknownFigureErrors('--slo', [figure], allFigureLabels([])) : [];
  if (issue !== undefined) throw new UserError(issue);
  if (figure === undefined || !Number.isFinite(limit))
    throw new UserError(
      `--slo: found '${prefix}${text}'; accepted: figure=limit, such as getP99Ms=50 or availability=99.9%`,
    );
  // Only here is a percentage still a text. Other limits wait for the units of the custom figures.
  if (written.endsWith('%')) checkShare(figure, definitionOf(figure).unit, written);
  const bound = sign.startsWith('>') ? 'min' : 'max';
  return asAvailabilityLimit(figure, bound, written) ?? { figure, limit, ...(sign !== '=' && { bound }) };
}

/** @throws UserError if a limit of `--slo` is a share beyond 0 to 100 % */
export function checkShare(figure: string, unit: string | undefined, limit: number | string): void {
  const issue = shareIssueOf(unit, limit);
  if (issue !== undefined) throw new FieldError([{ option: '--slo', path: figure, ...issue }]);
}

/** Objectives, or texts of `--slo`, which cannot be split until the names of the loads are known. */
export type AskedObjectives = readonly (Objective | string)[];

export function parseAskedObjectives({ traffic }: Scenario, asked: AskedObjectives): readonly Objective[] {
  const loads = 'loads' in traffic ? Object.keys(traffic.loads) : [];
  return asked.flatMap((each) => (typeof each === 'string' ? parseObjectives(each, loads) : each));
}

/** Merges the objectives of `--slo` into the scenario's, replacing the scenario's limits for the same figures. */
export function objectiveOverrides(scenario: Scenario, asked: AskedObjectives): readonly Override[] {
  const { slo, figures = [] } = scenario;
  const custom = figures.flatMap(({ name }) => (typeof name === 'string' ? [] : name));
  const limits: Record<string, object> = {};
  for (const { figure, limit, bound } of parseAskedObjectives(scenario, asked)) {
    const { unit, better } = custom.find(({ name }) => name === figure) ?? definitionOf(figure);
    checkShare(figure, unit, limit);
    limits[figure] = { ...limits[figure], [bound ?? (better === 'higher' ? 'min' : 'max')]: limit };
  }
  return overrides('--slo', { slo: { ...slo, ...limits } });
}
