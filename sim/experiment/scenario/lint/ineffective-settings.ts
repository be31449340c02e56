import type { SettingNeed } from '../../../notices/settings.ts';
import { definitionOf, likelySubject } from '../../../record/schema.ts';
import { dataMachines, hasReadCache } from '../../cluster/machines.ts';
import { isLongRun } from '../../real-size.ts';
import { redundancySchemeOf } from '../../schema/cluster-code.ts';
import { mostCopiesOf } from '../../schema/ordered-copies.ts';
import { type Warning, warning } from '../../warning.ts';
import { isAtOrBelow } from '../file/override.ts';
import { valueAt } from '../file/set-path.ts';
import type { LoadedScenario } from '../loaded-scenario.ts';
import type { VariantWithLoadEstimate } from './rule.ts';

type Needs = Readonly<Record<string, readonly SettingNeed[]>>;

const HEDGE: readonly SettingNeed[] = ['gets', 'figure-of-gets', 'second-replica'];

/** Opt-in features, with the conditions that each needs to have an effect. A user who enables one expects an effect. */
const FEATURES: Needs = {
  'cluster.client.hedge': HEDGE,
  'cluster.settings.client.hedge': HEDGE,
  'cluster.client.cacheBytes': ['reads'],
  'cluster.settings.client.cacheBytes': ['reads'],
  'cluster.client.staleWithin': ['reads'],
  'cluster.settings.client.staleWithinMs': ['reads'],
  'cluster.data.cacheBytes': ['gets', 'cacheable-gets'],
  'cluster.data.cachePolicy': ['read-cache'],
  'cluster.data.cacheMaxObjectBytes': ['read-cache'],
  'cluster.data.cacheCoalescesMisses': ['read-cache'],
  'cluster.data.cacheSurvivesRestart': ['read-cache'],
  'cluster.meanBlockBytes': ['long-run'],
  'cluster.settings.gateway.shardReads': ['erasure-code', 'gets'],
};

/**
 * Settings that may merely describe the user's system. They are expected to have an effect only if a variant or `--set`
 * gives them.
 */
const TUNINGS: Needs = {
  'cluster.balancer': ['gets'],
  'cluster.writeQuorum': ['puts'],
  'cluster.settings.gateway.writeTimeoutMs': ['puts'],
  'cluster.settings.gateway.attemptTimeoutMs': ['gets'],
  'cluster.settings.gateway.maxAttempts': ['gets'],
  'cluster.settings.gateway.outlierEjection': ['gets'],
  'cluster.settings.gateway.slowStart': ['gets'],
};

const IS_MET: Record<SettingNeed, (variant: VariantWithLoadEstimate) => boolean> = {
  gets: ({ sends }) => sends('get'),
  reads: ({ sends }) => sends('get') || sends('head'),
  puts: ({ sends }) => sends('put'),
  // A cache size that is given as a percentage is not yet converted to bytes, so it counts as unlimited.
  'cacheable-gets': ({ sends, scenario }) =>
    dataMachines(scenario.cluster).some(({ disk: { cacheBytes = Infinity, cacheMaxObjectBytes = Infinity } }) =>
      sends('get', Math.min(cacheBytes, cacheMaxObjectBytes)),
    ),
  'figure-of-gets': ({ scenario: { answeredBy = [], slo } }) => {
    const latencies = (answeredBy.length > 0 ? answeredBy : Object.keys(slo)).filter(
      (figure) => likelySubject(figure) === 'latency',
    );
    return latencies.length === 0 || !latencies.every((figure) => definitionOf(figure).op === 'put');
  },
  'second-replica': ({ scenario }) => mostCopiesOf(scenario) > 1,
  'long-run': ({ scenario }) => isLongRun(scenario),
  'read-cache': ({ scenario }) => hasReadCache(scenario.cluster),
  'erasure-code': ({ scenario }) => redundancySchemeOf(scenario.cluster).striped,
};

export function comparesBalancers(variants: readonly VariantWithLoadEstimate[]): boolean {
  return new Set(variants.map(({ scenario }) => JSON.stringify(scenario.cluster.balancer))).size > 1;
}

/** Warns of settings that can have no effect in any of the variants that have them. */
export function ineffectiveSettingWarnings(
  { overrides }: LoadedScenario,
  variants: readonly VariantWithLoadEstimate[],
): Warning[] {
  const isChosen = ({ settings }: VariantWithLoadEstimate, setting: string) =>
    [...Object.keys(settings), ...overrides.flatMap(({ path, origin }) => (origin === '--set' ? path : []))].some(
      (path) => isAtOrBelow({ path }, setting) || isAtOrBelow({ path: setting }, path),
    );
  // A change of replication or code forces a change of the write quorum, even if the traffic has no puts.
  const isForced = (variant: VariantWithLoadEstimate, setting: string) =>
    setting === 'cluster.writeQuorum' &&
    ['cluster.replication', 'cluster.code'].some((path) => isChosen(variant, path));
  return Object.entries({ ...FEATURES, ...TUNINGS }).flatMap(([setting, needs]) => {
    // A comparison of balancers gets its warning from `balancersComparedOnWrites`.
    if (setting === 'cluster.balancer' && comparesBalancers(variants)) return [];
    const having = variants
      .filter(({ scenario }) => (valueAt(scenario, setting) ?? 0) !== 0)
      .filter((variant) => setting in FEATURES || (isChosen(variant, setting) && !isForced(variant, setting)));
    const need = having.length === 0 ? undefined : needs.find((each) => !having.some(IS_MET[each]));
    const group = setting.slice(0, setting.lastIndexOf('.'));
    return need === undefined ? [] : warning(group, 'setting-cannot-act', { setting, need });
  });
}
