import type { IssuedKind, NoticeFacts } from '../../../notices/notice.ts';
import type { FaultSpec } from '../../../simulator/faults/fault.ts';
import { clientConfigSchema } from '../../../store/client/config.ts';
import { loadsByPath } from '../../../traffic/schema.ts';
import { splitTimeMsOf } from '../../cluster/heat-rebalancers.ts';
import { partitionsPerRangeOf } from '../../cluster/key-ranges.ts';
import { metadataSettings } from '../../cluster/settings.ts';
import { toFaultSpecs } from '../../faults/faults.ts';
import { warning } from '../../warning.ts';
import type { Rule, VariantWithLoadEstimate } from './rule.ts';

/** The imbalance below which the `heat-split` rebalancer stops by default. */
const HEAT_SPLIT_TOLERANCE = 1.2;

/** Builds a rule that warns once, about the first variant for which `factsOf` returns facts. */
function warnOfFirstVariant<Kind extends IssuedKind>(
  path: string,
  kind: Kind,
  factsOf: (variant: VariantWithLoadEstimate) => NoticeFacts[Kind] | undefined,
): Rule {
  return (_scenario, variants) => {
    const facts = variants.map(factsOf).find((each) => each !== undefined);
    return facts === undefined ? [] : [warning(path, kind, facts)];
  };
}

function splitsRanges({ ranges, scenario }: VariantWithLoadEstimate): boolean {
  return ranges !== undefined && scenario.cluster.rebalancer.name === 'heat-split';
}

/**
 * Warns if the traffic depends on the order of keys but all variants hash them. If another variant orders its keys,
 * hashing is a remedy under test.
 */
const namesAreHashed: Rule = (_scenario, variants) => {
  const loads = variants.flatMap(({ scenario }) => loadsByPath(scenario.traffic));
  const caresForOrder = loads.some(
    ([, load]) => (load.salt ?? 1) > 1 || ('keys' in load && load.keys.names === 'sequential'),
  );
  if (!caresForOrder || variants.some(({ ranges }) => ranges !== undefined)) return [];
  return [warning('cluster.keyLayout', 'keys-hashed', {})];
};

const loadScansRanges = warnOfFirstVariant('cluster.keyLayout', 'load-sweeps-ranges', ({ name, ranges }) =>
  ranges?.isScan ? { variant: name } : undefined,
);

const onlyTouchedKeys = warnOfFirstVariant('traffic.trace', 'only-touched-keys', ({ ranges, replay, keyCount }) => {
  if (ranges === undefined || replay === undefined || keyCount === 0) return undefined;
  return { keys: keyCount };
});

const blocksTogether = warnOfFirstVariant('cluster.keyLayout', 'blocks-together', ({ ranges, scenario }) => {
  const blockBytes = clientConfigSchema.shape.blockBytes.safeParse(scenario.cluster.settings.client['blockBytes']).data;
  if (ranges === undefined || blockBytes === undefined || ranges.largestBytes <= blockBytes) return undefined;
  return {};
});

const tooFewParts = warnOfFirstVariant('cluster.keyLayout', 'too-few-parts', (variant) => {
  const { cluster } = variant.scenario;
  const share = variant.ranges?.divisibleShare ?? 0;
  if (!splitsRanges(variant) || (share * cluster.data.count) / cluster.replication <= HEAT_SPLIT_TOLERANCE)
    return undefined;
  return { variant: variant.name, parts: partitionsPerRangeOf(cluster), share };
});

const splitUnfinished = warnOfFirstVariant('cluster.keyLayout', 'split-unfinished', (variant) => {
  const splitMs = splitTimeMsOf(variant.scenario.cluster);
  if (!splitsRanges(variant) || variant.scenario.warmup >= splitMs) return undefined;
  return { variant: variant.name, splitMs };
});

const unnoticedRestart = warnOfFirstVariant(
  'cluster.settings.metadata.primaries',
  'unnoticed-restart',
  ({ scenario }) => {
    const { primaries, suspectAfterMs = 0 } = metadataSettings(scenario.cluster) ?? {};
    if (primaries !== 'stay') return undefined;
    const brief = toFaultSpecs(scenario.faults).find((fault) => downMsOf(fault) < suspectAfterMs);
    if (brief === undefined) return undefined;
    return { fault: brief.kind, suspectAfterMs };
  },
);

/** How long a fault keeps a node down. Restarts without a `downMs` count as 0, being far shorter than a heartbeat. */
function downMsOf({ kind, durationMs = Infinity, downMs = 0 }: FaultSpec): number {
  if (kind === 'rolling-restart' || kind === 'restart-storm') return Number(downMs);
  return kind === 'crash' ? durationMs : Infinity;
}

/** Rules that warn where the model of ranges or primaries differs from what a scenario seems to expect. */
export const KEY_LAYOUT_RULES: readonly Rule[] = [
  namesAreHashed,
  loadScansRanges,
  onlyTouchedKeys,
  blocksTogether,
  tooFewParts,
  splitUnfinished,
  unnoticedRestart,
];
