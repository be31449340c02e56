import { holdMs } from '../../algorithms/rebalancers/shared/layout.ts';
import type { FaultSpec } from '../../simulator/faults/fault.ts';
import { clientConfigSchema } from '../../store/client/config.ts';
import { loadsByPath } from '../../traffic/schema.ts';
import { percent } from '../../units.ts';
import { rangeLengthOf } from '../cluster/key-ranges.ts';
import { metadataSettings } from '../cluster/settings.ts';
import { faultSpecs } from '../faults/faults.ts';
import type { LintedVariant, Rule } from './lint.ts';

/** The imbalance at which `heat-split` is content by default. */
const EVEN_ENOUGH = 1.2;

/** A rule that warns once, of the first variant for which there is a message. */
function ofAnyVariant(path: string, messageFor: (variant: LintedVariant) => string | undefined): Rule {
  return (_scenario, variants) =>
    variants
      .flatMap((variant) => messageFor(variant) ?? [])
      .slice(0, 1)
      .map((message) => ({ path, message }));
}

function splitsRanges({ ranges, scenario }: LintedVariant): boolean {
  return ranges !== undefined && scenario.cluster.rebalancer.name === 'heat-split';
}

/** Beside a variant with ordered keys, hashing is a remedy under test. */
const namesAreHashed: Rule = (_scenario, variants) => {
  const loads = variants.flatMap(({ scenario }) => loadsByPath(scenario.traffic));
  const caresForOrder = loads.some(
    ([, load]) => (load.salt ?? 1) > 1 || ('keys' in load && load.keys.names === 'sequential'),
  );
  if (!caresForOrder || variants.some(({ ranges }) => ranges !== undefined)) return [];
  const message =
    'keys are hashed, so sequential names make no hotspot and a salt mends none; ' +
    'for a store of ranges use --set cluster.keyLayout=ordered --set cluster.placement=ranges';
  return [{ path: 'cluster.keyLayout', message }];
};

const sweep = ofAnyVariant('cluster.keyLayout', ({ name, ranges }) => {
  if (!ranges?.sweeps) return undefined;
  return (
    `the load of ${name} sweeps through one range after the other, so its hotspot moves and averages out in the ` +
    'imbalance; judge it by latency'
  );
});

const onlyTouchedKeys = ofAnyVariant('traffic.trace', ({ ranges, replay, keyCount }) => {
  if (ranges === undefined || replay === undefined || keyCount === 0) return undefined;
  return (
    `ranges are cut from the ${keyCount} stored keys that the log touches; if your store holds more, ` +
    'a hot range lies on fewer nodes there, and is hotter'
  );
});

const blocksTogether = ofAnyVariant('cluster.keyLayout', ({ ranges, scenario }) => {
  const blockBytes = clientConfigSchema.shape.blockBytes.safeParse(scenario.cluster.settings.client['blockBytes']).data;
  if (ranges === undefined || blockBytes === undefined || ranges.largestBytes <= blockBytes) return undefined;
  return 'the blocks of a large object lie in the range of its key; a store that spreads them has cooler nodes';
});

const tooFewParts = ofAnyVariant('cluster.keyLayout', (variant) => {
  const { cluster } = variant.scenario;
  const share = variant.ranges?.divisibleShare ?? 0;
  if (!splitsRanges(variant) || (share * cluster.data.count) / cluster.replication <= EVEN_ENOUGH) return undefined;
  return (
    `a range of ${variant.name} splits into ${rangeLengthOf(cluster)} at most, and one part keeps ${percent(share)} ` +
    'of the requests; use the placement ranges with a greater length, and as many times the partitions'
  );
});

const splitUnfinished = ofAnyVariant('cluster.keyLayout', (variant) => {
  const { cluster, warmup } = variant.scenario;
  const splitMs = cluster.replication * (holdMs.safeParse(cluster.rebalancer.options['holdMs']).data ?? 0);
  if (!splitsRanges(variant) || warmup >= splitMs) return undefined;
  return (
    `a split takes about ${splitMs / 1_000} s, one holdMs for each replica, so ${variant.name} is measured before ` +
    'it can finish; use a warmup at least that long'
  );
});

const sharedProcesses = ofAnyVariant('cluster.clients.byLoad', ({ name, scenario: { cluster, traffic } }) => {
  const isLimited = [cluster.settings.gateway['middleware']].flat().includes('max-per-client');
  if (!isLimited || cluster.clients.byLoad || loadsByPath(traffic).length < 2) return undefined;
  return (
    `max-per-client limits client processes, and the loads of ${name} share theirs, so one load's excess gets the ` +
    'others refused; use --set cluster.clients.byLoad=true'
  );
});

const unnoticedRestart = ofAnyVariant('cluster.settings.metadata.primaries', ({ scenario }) => {
  const { primaries, suspectAfterMs = 0 } = metadataSettings(scenario.cluster) ?? {};
  if (primaries !== 'stay') return undefined;
  const brief = faultSpecs(scenario.faults).find((fault) => downMsOf(fault) < suspectAfterMs);
  if (brief === undefined) return undefined;
  return `a node that is back from its ${brief.kind} within suspectAfterMs, ${suspectAfterMs}, keeps its primaries`;
});

/** Restarts without a `downMs` are far shorter than a heartbeat. */
function downMsOf({ kind, durationMs = Infinity, downMs = 0 }: FaultSpec): number {
  if (kind === 'rolling-restart' || kind === 'restart-storm') return Number(downMs);
  return kind === 'crash' ? durationMs : Infinity;
}

/** Where the model of ranges, tenants or primaries differs from what a scenario seems to expect of it. */
export const HOTSPOT_RULES: readonly Rule[] = [
  ...[namesAreHashed, sweep, onlyTouchedKeys, blocksTogether, tooFewParts, splitUnfinished],
  ...[sharedProcesses, unnoticedRestart],
];
