import { percent } from '../../units.ts';
import { BUSY } from '../demand.ts';
import type { Warning } from '../warning.ts';
import { fillMethod, hasClientCache } from '../workload/fill.ts';
import type { LintedVariant, Rule } from './lint.ts';

/** Below this utilisation requests rarely queue, so balancers barely differ. */
const IDLE = 0.02;

/** A looped trace with fewer requests is dominated by a few objects. */
const FEW_REQUESTS = 1_000;

/** Warns if variants get different fills without asking for them. Only puts leave heat and latency estimates behind. */
export const mixedFill: Rule = (_scenario, variants) => {
  const by = (method: string) =>
    variants.find(({ scenario, keyCount }) => scenario.fill !== method && fillMethod(scenario, keyCount) === method);
  const [clients, bulk] = [by('clients'), by('bulk')];
  if (clients === undefined || bulk === undefined) return [];
  const message = `the store is filled by the clients for ${clients.name}, but in bulk for ${bulk.name}, so their balancers and rebalancers start differently; use --set fill=clients`;
  return [{ path: 'fill', message }];
};

const FOLLOW_HEAT: readonly unknown[] = ['goals', 'heat-split', 'hot-keys', 'leaseholders', 'weighted-move'];

function followsHeat({ name, options }: LintedVariant['scenario']['cluster']['rebalancer']): boolean {
  return FOLLOW_HEAT.includes(name) && options?.['by'] !== 'bytes';
}

/** Warns if a rebalancer takes the fill for traffic. Fewer puts than one second's requests do not mislead it. */
export const fillAsHeat: Rule = (_scenario, variants) => {
  const misled = variants.find(
    ({ scenario, keyCount, demand }) =>
      followsHeat(scenario.cluster.rebalancer) &&
      scenario.fill !== 'clients' &&
      fillMethod(scenario, keyCount) === 'clients' &&
      keyCount > demand.requestsPerS,
  );
  if (misled === undefined) return [];
  const message = `the rebalancer of ${misled.name} takes the ${misled.keyCount} puts that fill the store for load, and may move data for them; use --set fill=bulk`;
  return [{ path: 'fill', message }];
};

/** Warns if no request queues in a comparison of balancers. With faults, light synthetic traffic may be intended. */
export const idle: Rule = ({ faults }, variants) => {
  const busiest = Math.max(...variants.map(({ demand }) => demand.peak));
  const isReplay = variants.every(({ replay }) => replay !== undefined);
  const isOfBalancers = variants.every(({ settings }) =>
    Object.keys(settings).every((path) => path === 'cluster.balancer'),
  );
  if (busiest === 0 && isReplay)
    return aboutTraffic('no request reads or writes a block: data nodes have nothing to do');
  if (busiest >= IDLE || variants.length < 2 || (faults.length > 0 && !isReplay) || !isOfBalancers) return [];
  return aboutTraffic(
    `data nodes are busy for ${percent(busiest, { digits: 2 })} of the busiest second: no request queues, ` +
      `so all balancers perform alike; ` +
      `50 % takes about ${Math.round(0.5 / busiest)} times as many requests${rateFor(variants, 0.5 / busiest)}`,
  );
};

/** More work than the data nodes can do, whatever the balancer. */
export const overload: Rule = (_scenario, variants) => {
  const least = Math.min(...variants.map(({ demand }) => demand.mean));
  if (least <= 1 || variants.some(mayExceedCapacity)) return [];
  return aboutTraffic(
    `data nodes would have to be busy for ${percent(least, { digits: 2 })} of the time, ` +
      `however evenly it is spread: under every variant queues grow until requests time out; ` +
      `ask for less${rateFor(variants, BUSY.aim / least)}, or add nodes${nodesFor(variants, least)}`,
  );
};

/** Work that all data nodes can do together, but not when one of them fails or turns slow. */
export const noReserve: Rule = ({ faults }, variants) => {
  const least = Math.min(...variants.map(({ demand }) => demand.mean));
  const hasFaults = faults.some(({ kind }) => !kind.startsWith('ask-'));
  if (!hasFaults || least <= BUSY.most || least > 1) return [];
  if (variants.some(mayExceedCapacity)) return [];
  return aboutTraffic(
    `data nodes are busy for ${percent(least, { digits: 2 })} of the time, however evenly it is spread: ` +
      `when one fails, the others can't take over its share; ` +
      `ask for less${rateFor(variants, BUSY.aim / least)}, or add nodes${nodesFor(variants, least)}`,
  );
};

/** A trace that is played slower than recorded, since the cluster can't carry it otherwise. */
export const slowedDown: Rule = (_scenario, variants) => {
  const [{ replay } = {}] = variants;
  const recordedShare = replay === undefined ? 0 : replay.busyShare / replay.timeScale;
  if (replay === undefined || replay.timeScale >= 1 || recordedShare <= BUSY.most) return [];
  return aboutTraffic(
    `at its recorded pace, ${Math.round(replay.recordedPerS)} requests/s, ` +
      `the trace would keep data nodes busy for ${percent(recordedShare, { digits: 2 })} of the time; ` +
      `it takes more nodes${nodesFor(variants, recordedShare)}`,
  );
};

/** More objects than the disks can hold. */
export const overfull: Rule = (_scenario, variants) => {
  const least = Math.min(...variants.map(({ demand }) => demand.stored));
  if (least <= 1) return [];
  return aboutTraffic(
    `the objects of the trace take ${percent(least, { digits: 2 })} of the disks, with their redundancy; ` +
      `it takes larger ones (cluster.data.disk.capacity), or more nodes${nodesFor(variants, least)}`,
  );
};

/** A trace that ends before the scenario does. */
export const traceEndsEarly: Rule = ({ duration, traffic }, variants) => {
  const [{ replay } = {}] = variants;
  if (replay === undefined || 'loads' in traffic || traffic.duration !== undefined) return [];
  const { playedMs, lengthMs, timeScale } = replay;
  if (playedMs >= 0.95 * duration) return [];
  const loops = Math.ceil((duration * timeScale) / lengthMs);
  return [
    {
      path: 'traffic.loops',
      message: `the trace is over after ${Number((playedMs / 1_000).toPrecision(3))} s of ${duration / 1_000} s, and the cluster is idle afterwards; play it ${loops} times (--set traffic.loops=${loops}), or slower`,
    },
  ];
};

/** Reports values that were assumed because the log lacks them. */
export const assumed: Rule = (_scenario, variants) =>
  [...new Set(variants.flatMap(({ notes }) => notes))].map((message) => ({ path: 'traffic', message }));

/** A very short log that is looped. */
export const fewRequests: Rule = (_scenario, variants) => {
  const [{ replay } = {}] = variants;
  const requests = replay === undefined ? FEW_REQUESTS : (replay.recordedPerS * replay.lengthMs) / 1_000;
  if (replay === undefined || requests >= FEW_REQUESTS || replay.times < 2) return [];
  return aboutTraffic(
    `the played part has few requests (${Math.round(requests)}) and is played ${Math.round(replay.times)} times over: a few objects decide the result; use a longer log`,
  );
};

/** The option that raises the request rate by a factor, if there is one. */
function rateFor([variant]: readonly LintedVariant[], factor: number): string {
  if (variant === undefined || !Number.isFinite(factor)) return '';
  const { traffic } = variant.scenario;
  if ('loads' in traffic || ('arrivals' in traffic && traffic.arrivals.kind === 'closed-loop')) return '';
  return ` (--rate ${Number((variant.demand.requestsPerS * factor).toPrecision(2))})`;
}

/** The setting that adds enough nodes, if all are alike. */
function nodesFor([variant]: readonly LintedVariant[], busyShare: number): string {
  if (variant === undefined) return '';
  const { count, overrides } = variant.scenario.cluster.data;
  if (Object.keys(overrides).length > 0) return '';
  return ` (--set cluster.data.count=${Math.ceil((count * busyShare) / BUSY.aim)})`;
}

function aboutTraffic(message: string): Warning[] {
  return [{ path: 'traffic', message }];
}

/** Client caches reduce the load, and a variant with `expect` is overloaded on purpose. */
function mayExceedCapacity(variant: LintedVariant): boolean {
  return hasClientCache(variant.scenario) || variant.expect !== undefined;
}
