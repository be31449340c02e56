import type { FieldIssue } from '../../../base/errors.ts';
import type { ScenarioFacts } from '../../../notices/scenario.ts';
import { definitionOf } from '../../../record/schema.ts';
import { hasClientCache, mergeMachineSpec } from '../../cluster/machines.ts';
import { type Warning, warning } from '../../warning.ts';
import type { Rule, VariantWithLoadEstimate } from './rule.ts';

/** Warns of objectives that even an idle cluster would miss. */
export const unreachableObjectives: Rule = ({ slo }, variants) =>
  Object.entries(slo).flatMap(([figure, { min, max }]): Warning[] => {
    const warn = (end: 'min' | 'max', facts: ScenarioFacts['objective-unreachable']) => [
      warning(`slo.${figure}.${end}`, 'objective-unreachable', facts),
    ];
    const { op = 'all' } = definitionOf(figure);
    const least = op === 'all' ? 0 : Math.min(...variants.map((variant) => diskMs(variant, op)));
    if (max !== undefined && max < least) return warn('max', { cause: 'disk', limit: max, bound: least, op });
    const asked = Math.max(...variants.map(({ demand }) => demand.requestsPerS));
    if (min !== undefined && min > asked * 1.1 && figure === 'goodputPerS')
      return warn('min', { cause: 'demand', limit: min, bound: asked });
    return [];
  });

type Limits = Readonly<Record<string, { readonly min?: number | undefined; readonly max?: number | undefined }>>;

/** Finds limits that no run can meet, and those such as `harmedRequests: 1%`, which allows no request at all. */
export function senselessLimitIssues(limits: Limits, place: 'slo' | 'gate'): FieldIssue[] {
  return Object.entries(limits).flatMap(([figure, { min, max }]): FieldIssue[] => {
    const path = `${place}.${figure}`;
    const { isPeak, unit } = definitionOf(figure);
    if (max === undefined) return [];
    if (min !== undefined && min > max) return [{ path: `${path}.min`, found: min, accepted: `at most max, ${max}` }];
    if (isPeak && max < 1)
      return [{ path, found: max, accepted: 'at least 1, such as 1.2 for a peak that is 20 % above the mean' }];
    if (unit !== 'count' || max <= 0 || max >= 1) return [];
    return [
      {
        path,
        found: `${max}, but the figure is a count`,
        accepted: 'a whole number',
        advice: 'for a share of the requests, limit `availability` or a percentile',
      },
    ];
  });
}

/** The access time of a variant's fastest disk, as a lower bound on latency; 0 for gets if clients have a cache. */
function diskMs({ scenario }: VariantWithLoadEstimate, op: 'get' | 'put'): number {
  if (op === 'get' && hasClientCache(scenario)) return 0;
  const { cluster } = scenario;
  const disks = [{}, ...Object.values(cluster.data.overrides)].map(
    (own) => mergeMachineSpec('data', cluster.data, own).disk,
  );
  // A time that is drawn from a distribution sets no lower bound.
  return Math.min(
    ...disks
      .map(({ seekMs, syncMs }) => (op === 'get' ? seekMs : syncMs))
      .map((time) => (typeof time === 'number' ? time : 0)),
  );
}
