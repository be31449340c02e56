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
    const { op = 'all', isPeak } = definitionOf(figure);
    const least = op === 'all' ? 0 : Math.min(...variants.map((variant) => diskMs(variant, op)));
    if (min !== undefined && max !== undefined && min > max)
      return warn('min', { cause: 'above-max', limit: min, bound: max });
    if (max !== undefined && max < least) return warn('max', { cause: 'disk', limit: max, bound: least, op });
    if (max !== undefined && max < 1 && isPeak) return warn('max', { cause: 'peak', limit: max, bound: 1 });
    const asked = Math.max(...variants.map(({ demand }) => demand.requestsPerS));
    if (min !== undefined && min > asked * 1.1 && figure === 'goodputPerS')
      return warn('min', { cause: 'demand', limit: min, bound: asked });
    return [];
  });

/** Warns of a limit such as `harmedRequests: 1%`, which allows no request at all. */
export const fractionsOfCounts: Rule = ({ slo }) =>
  Object.entries(slo).flatMap(([figure, { max = 0 }]) =>
    definitionOf(figure).unit === 'count' && max > 0 && max < 1
      ? warning(`slo.${figure}.max`, 'fraction-of-count', { figure, limit: max })
      : [],
  );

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
