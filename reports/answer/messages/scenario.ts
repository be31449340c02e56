import { formatSettingValue, percent } from '../../../sim/base/units.ts';
import { settingOf } from '../../../sim/notices/resources.ts';
import type { ExposureFacts, Resizing, ScenarioFacts } from '../../../sim/notices/scenario.ts';
import { advise, adviseSet } from '../advice.ts';
import { formatBytes, formatList, formatName, formatNumber, formatSizeSetting } from '../format.ts';
import type { Messages } from './messages.ts';
import { describeDefaultHardware, nameResourcePool } from './resources.ts';

/** Traffic counts as having a peak above this ratio of peak to mean. Steady traffic reaches lower ratios by chance. */
const MIN_PEAK_TO_MEAN = 1.25;

const WAYS_TO_EASE = {
  slowed: 'the log is slowed down to suit its cluster',
  reduced: 'the log’s largest objects are reduced',
  loads: 'the log replaces all its loads',
  unsized: 'the log lacks sizes',
};

export const SCENARIO_MESSAGES: Messages<ScenarioFacts> = {
  idle: ({ busyShare, rate }) =>
    `data nodes are busy for ${formatRoughPercent(busyShare)} of the busiest second: no request queues, so balancers ` +
    `may differ more under load; 50 % takes about ${Math.round(0.5 / busyShare)} times as many requests` +
    rateOption(rate),
  'limiting-defaults': ({ pools, defaults, set, rate }) => {
    const isPeak = pools.some(({ mean, peak }) => peak > MIN_PEAK_TO_MEAN * mean);
    const traffic =
      rate === undefined ? 'the traffic needs' : `${formatNumber(Number(rate.toPrecision(3)))} requests/s need`;
    const limit = pools.some(({ peak }) => peak > 1) ? 'limit' : 'may limit';
    const needs = pools.map(
      (pool) => `${formatRoughPercent(isPeak ? pool.peak : pool.mean)} of ${nameResourcePool(pool)}`,
    );
    return (
      `defaults ${limit} this run (${formatList(describeDefaultHardware(pools, defaults))}): ` +
      `${traffic} ${formatList(needs)}${isPeak ? ' in its busiest second' : ''}; ` +
      `for ample headroom, use ${adviseSet(...set)}`
    );
  },
  overload: (facts) =>
    `${nameBusy(facts)} would have to be busy for ${formatRoughPercent(facts.busyShare)} of the time, ` +
    `however evenly it is spread: under every variant queues grow until requests time out; ${suggestLessLoad(facts)}`,
  'no-reserve': (facts) =>
    `data nodes are busy for ${formatRoughPercent(facts.busyShare)} of the time, however evenly it is spread: ` +
    `when one fails, the others can't take over its share; ${suggestLessLoad(facts)}`,
  'slowed-down': (facts) =>
    `at its recorded pace, ${Math.round(facts.recordedPerS)} requests/s, the trace would keep ${nameBusy(facts)} ` +
    `busy for ${formatRoughPercent(facts.busyShare)} of the time; ` +
    `that pace needs ${facts.pool ? `a higher ${settingOf(facts.pool)}` : `more nodes${nodesOption(facts.nodes)}`}`,
  overfull: ({ storedShare, nodes }) =>
    `the objects of the trace take ${formatRoughPercent(storedShare)} of the disks, with their redundancy; ` +
    `use larger disks (cluster.data.disk.capacity), or more nodes${nodesOption(nodes)}`,
  'trace-ends-early': ({ playedMs, durationMs, loops }) =>
    `the trace is over after ${Number((playedMs / 1_000).toPrecision(3))} s of ${durationMs / 1_000} s, and the ` +
    `cluster is idle afterwards; play it ${loops} times (${adviseSet(`traffic.loops=${loops}`)}), or slower`,
  'few-requests': ({ requests, times }) =>
    `the played part has few requests (${Math.round(requests)}) and is played ${Math.round(times)} times over: ` +
    'a few objects decide the result; use a longer log',
  'replaced-by-log': ({ parts }) => `the log replaces the scenario’s ${formatList(parts)}, which do not play`,
  'objectives-dropped': ({ because }) =>
    `the scenario’s objectives are not judged, because ${WAYS_TO_EASE[because]}; ` +
    'give your own with --slo to judge the log as it was recorded',
  'log-too-quiet': ({ op, requests, needed, durationMs, rate }) =>
    `the log has too few ${op === 'all' ? 'request' : op}s for your objective: about ${formatNumber(requests)} are ` +
    `measured, and it needs ${formatNumber(needed)}; ` +
    (durationMs === null
      ? ''
      : `play more of it with ${adviseSet(`duration=${Math.ceil(durationMs / 1_000)}s`)}, or `) +
    `play it faster with ${advise('--rate', String(rate))}`,
  'fault-in-warmup': ({ fault, isOver, warmupMs }) =>
    `${fault} ${isOver ? 'ends' : 'starts'} within the warm-up: ` +
    `no figure shows ${isOver ? 'it' : 'the state before it'}; start it after ${warmupMs} ms`,
  'stored-follows-capacity': ({ writtenBytes, bytes }) =>
    `it is a share of the disks, so your options also change the data, from ${formatBytes(writtenBytes)} to ` +
    `${formatBytes(bytes)}; for equal data, use ${adviseSet(`cluster.stored=${formatSizeSetting(writtenBytes)}`)}`,
  'unused-standby': ({ fault }) => `standby nodes are never started; add ${fault} to \`faults\`, or leave them out`,
  'unchanged-copies': ({ copies }) =>
    `it is ${copies} from the start, so set-replication changes nothing; set it to the number that you have today`,
  'many-requests': ({ requests, shorterMs, canRunLong, isScripted }) =>
    `a trial plays about ${formatNumber(requests / 1e6)} million requests, which takes long to compute; ` +
    (isScripted
      ? `write a duration of about ${formatSettingValue(shorterMs, 'time')}, with the faults and loads within it`
      : `shorten it with ${adviseSet(`duration=${formatSettingValue(shorterMs, 'time')}`)}`) +
    (canRunLong ? ', or set cluster.stored, which moves your data for hours and samples the requests' : ''),
  'few-partitions': ({ nodes, partitions, replicas, enough }) =>
    `${nodes} data nodes share ${partitions} partitions, ${Number(replicas.toPrecision(2))} replicas a node: ` +
    `the load is uneven under any balancer; use ${adviseSet(`cluster.partitions=${enough}`)}`,
  'objective-unreachable': ({ cause, limit, bound, op }) => {
    const why = {
      'above-max': `${limit} is above \`max\`, ${bound}`,
      disk: `${limit} ms is less than the ${bound} ms that the disk alone takes for a ${op}`,
      peak: `${limit} is below 1, but the peak can't be below the mean`,
      availability: `${limit} is above 1, which means all requests`,
      demand: `${limit}/s is more than clients ask for, about ${Math.round(bound)}/s`,
    }[cause];
    return `${why}; the objective is missed whatever happens`;
  },
  'equal-variants': ({ other }) =>
    `a variant is identical to ${formatName(other)}: its settings change nothing; set something else, or leave one out`,
  'slow-start-without-weight': ({ balancer }) =>
    `${balancer} ignores weight, which is all that slow start changes: a node that comes back gets its full load ` +
    'at once; smooth-weighted-round-robin goes by weight',
  'too-few-domains': describeDomainShortage,
  'balancers-of-shards': () =>
    'balancers will hardly differ: a get reads its data shards, and a balancer picks only substitutes',
  'keys-hashed': () =>
    'keys are hashed, so sequential names make no hotspot and a key salt has no effect; ' +
    `for a store of ranges use ${adviseSet('cluster.keyLayout=ordered', 'cluster.placement=ranges')}`,
  'load-sweeps-ranges': ({ variant }) =>
    `with ${formatName(variant)}, the load sweeps through one range after the other, so its hotspot moves and ` +
    'averages out in the imbalance; judge it by latency',
  'only-touched-keys': ({ keys }) =>
    `ranges are cut from the ${keys} stored keys that the log touches; if your store holds more, ` +
    'a hot range lies on fewer nodes there, and is hotter',
  'blocks-together': () =>
    'the blocks of a large object lie in the range of its key; a store that spreads them has cooler nodes',
  'too-few-parts': ({ variant, parts, share }) =>
    `with ${formatName(variant)}, a range splits into ${parts} at most, and one part keeps ${percent(share)} ` +
    'of the requests; raise the partitions per range (`length` of `ranges`), and `partitions` by the same factor',
  'split-unfinished': ({ variant, splitMs }) =>
    `a split takes about ${splitMs / 1_000} s, one \`holdMs\` for each replica, so ` +
    `${formatName(variant)} is measured before it can finish; use a \`warmup\` at least that long`,
  'unnoticed-restart': ({ fault, suspectAfterMs }) =>
    `a node that is back from its ${fault} within \`suspectAfterMs\` (${suspectAfterMs} ms) keeps its primaries`,
  'slow-rebalancers': ({ names, nodes, partitions }) =>
    `"all" leaves out ${names.join(' and ')}: too slow for ${nodes} nodes and ${partitions} partitions; ` +
    `to wait anyway, use ${advise('--rebalancers', `all,${names.join()}`)}`,
  'rate-lowered-for-code': ({ from, to, dataShards }) =>
    `the rate is lowered from ${from} to ${to} requests a second, because it is sized for copies ` +
    `and a get reads ${dataShards} shards; set yours with --rate`,
  'variants-need-copies': ({ variants }) =>
    `--code leaves out ${variants.join(', ')}: no rebalancer can spread the reads of a shard`,
};

export function describeDomainShortage({ code, width, parityShards, level }: ExposureFacts): string {
  const fewest = Math.ceil(width / parityShards);
  const needed = `${fewest} ${level}s with at most ${parityShards} of its ${width} shards each`;
  return `${code} does not survive the loss of a ${level}: a stripe would have to span ${needed}`;
}

function formatRoughPercent(share: number): string {
  return percent(share, { digits: 2 });
}

function nameBusy({ pool }: Resizing): string {
  return pool === undefined ? 'data nodes' : nameResourcePool(pool);
}

function suggestLessLoad({ rate, nodes, pool }: Resizing): string {
  const grow = pool ? `raise ${settingOf(pool)}` : `add nodes${nodesOption(nodes)}`;
  return `lower the request rate${rateOption(rate)}, or ${grow}`;
}

function rateOption(rate: number | null): string {
  return rate === null ? '' : ` (${advise('--rate', String(rate))})`;
}

function nodesOption(nodes: number | null): string {
  return nodes === null ? '' : ` (${adviseSet(`cluster.data.count=${nodes}`)})`;
}
