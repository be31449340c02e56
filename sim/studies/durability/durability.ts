import { sumSimple } from 'simple-statistics';
import { AlgorithmError } from '../../algorithms/algorithm.ts';
import type { Notice } from '../../notices/notice.ts';
import { guardNotices, waitNotice } from '../../topology/rules.ts';
import { OPERATOR_MS } from '../../topology/systems.ts';
import { listedPartitions } from '../what-if/listed-store.ts';
import { withRepairDelay } from './delays.ts';
import { type Design, replicaSets } from './designs.ts';
import { estimateLoss } from './estimate.ts';
import {
  DEFAULT_AFR,
  DRIVE_SOURCE,
  independentFailures,
  OUTAGE_SOURCE,
  outageHazards,
  PUBLISHED_OUTAGES,
} from './hazards.ts';
import { BURST_MS, countClosePairs, logHazards, upperBoundFit } from './log-fit.ts';
import { lossScenario } from './loss-scenario.ts';
import { countDomains, countSets, type Model, type RedundancyLayout, survivedLevel } from './model.ts';
import { layoutsOfPools } from './pools.ts';
import type { DurabilityQuestion } from './question.ts';
import { repairMsOf } from './repair-time.ts';
import { storeLayout } from './store-layout.ts';
import { afrAtAge } from './survival.ts';

export type DurabilityAssessment = Awaited<ReturnType<typeof assessDurability>>['result'];
/** A design and its risk. `probability` and `low` are null where only an upper bound is known. */
export type DesignRisk = DurabilityAssessment['durability'][0];

/** Up to this many pools each get the full number of simulated years. More pools divide that budget among them. */
const MAX_FULLY_SAMPLED_POOLS = 4;

export interface Sampling {
  readonly years: number;
  readonly seed: number;
}

/** Estimates the risk of each design, and builds a scenario in which the base design loses data. */
export async function assessDurability(
  question: DurabilityQuestion,
  effort: Sampling,
  root: string,
  onStage: (stage: string) => Promise<void>,
) {
  const { base, alternatives } = question;
  await onStage(`design 1/${alternatives.length + 1}`);
  const baseSets = await layoutsFor(base, root, effort);
  const { row, model } = assessDesign(question, base, baseSets, effort);
  const others = [];
  const refused: string[] = [];
  for (const [i, design] of alternatives.entries()) {
    await onStage(`design ${i + 2}/${alternatives.length + 1}`);
    try {
      const hasBaseSets = design.repair !== base.repair || design.ageYears !== base.ageYears;
      const sets = hasBaseSets ? baseSets : await layoutsFor(design, root, effort);
      others.push(assessDesign(question, design, sets, effort).row);
    } catch (error) {
      // A placement that refuses these nodes is skipped with a note, so that the other designs are still answered.
      if (!(error instanceof AlgorithmError) || error.fault.path?.startsWith('options')) throw error;
      refused.push(error.message);
    }
  }
  const withRatio = (each: typeof row) => ({
    ...each,
    ratioToBase: (each.probability ?? each.high) / (row.probability ?? row.high),
  });
  const pools = poolRisks(question, row, effort);
  const worst = base.pools?.find(({ name }) => name === pools[0]?.name);
  const notices = [...question.notices, ...waitNotices(question, model)];
  return {
    result: {
      durability: [withRatio(row), ...others.map(withRatio)] as const,
      pools,
      notices,
      atLogRate: riskAtLogRate(question, baseSets, effort),
      refused,
      assumptions: { ...assumptionsOf(question, row.repairMs), ...effort },
    },
    scenario: await lossScenario({ ...base, code: worst?.code ?? base.code }, model, row.cause, effort.seed, root),
  };
}

async function layoutsFor(design: Design, root: string, { seed }: Sampling): Promise<readonly RedundancyLayout[]> {
  if (design.store) return [storeLayout(design.store, design.code, seed)];
  if (design.pools) return layoutsOfPools(design.pools);
  return [{ sets: await replicaSets(design, root), dataShards: design.code.dataShards }];
}

/** The risk of each pool by itself, the highest first. */
function poolRisks(
  question: DurabilityQuestion,
  whole: ReturnType<typeof assessDesign>['row'],
  { years, seed }: Sampling,
) {
  const { base } = question;
  const { pools = [] } = base;
  const total = sumSimple(pools.map(({ data }) => data));
  const effort = { years: Math.ceil(years / Math.max(1, pools.length / MAX_FULLY_SAMPLED_POOLS)), seed };
  const risks = pools.map((pool) => {
    const design = { ...base, code: pool.code, pools: [pool], repair: { ms: whole.repairMs } };
    const row = pools.length === 1 ? whole : assessDesign(question, design, layoutsOfPools([pool]), effort).row;
    const { code, replicas, storageOverhead, repairReadsPerByte, replicaSets, survivesLossOf, cause } = row;
    const dataShare = pool.data / total;
    return {
      name: pool.name,
      dataShare,
      code,
      replicas,
      storageOverhead,
      repairReadsPerByte,
      replicaSets,
      survivesLossOf,
      cause,
      // Sampling error can put one pool's risk above the whole cluster's, so it is capped.
      probability: row.probability && Math.min(row.probability, whole.probability ?? 1),
      low: row.low,
      high: row.high,
      lostShare: dataShare * row.lostShare,
    };
  });
  return risks.sort((a, b) => (b.probability ?? b.high) - (a.probability ?? a.high));
}

/** Notices on how long the store waits before it repairs. Waiting a day for an operator may change the decision. */
function waitNotices({ system }: DurabilityQuestion, { hazards }: Model): readonly Notice[] {
  if (system === undefined) return [];
  const isDelayed = hazards.some(({ delayMs }) => delayMs);
  return [
    waitNotice(system, system.wait.hostMs >= OPERATOR_MS ? 'decisive' : 'detail'),
    ...guardNotices(system, 'late-operator', isDelayed ? 'decisive' : 'detail'),
  ];
}

/** The base design's risk at the failure rate of a log that was too short to trust; null if no log was too short. */
function riskAtLogRate(question: DurabilityQuestion, layouts: readonly RedundancyLayout[], effort: Sampling) {
  // A host log without any destroyed host agrees with the default assumptions, so it needs no second estimate.
  const short = question.logs.filter((log) => log.isTooShort && (log.hasDrives || log.destructive.length > 0));
  if (short.length === 0) return null;
  const logs = question.logs.map((log) => (short.includes(log) ? { ...log, isRateReplaced: false } : log));
  const afr = short.some(({ hasDrives }) => hasDrives) ? 0 : question.afr;
  const { probability, low, high } = assessDesign({ ...question, logs, afr }, question.base, layouts, effort).row;
  return { probability, low, high };
}

function afrOf({ afr, survival }: DurabilityQuestion, { ageYears }: Design, bound?: 'low' | 'high'): number {
  return ageYears === null ? afr : afrAtAge(survival, ageYears, bound);
}

function assessDesign(
  question: DurabilityQuestion,
  design: Design,
  layouts: readonly RedundancyLayout[],
  sampling: Sampling,
) {
  const { code, hardware, pools } = design;
  const [first = { sets: [] }, ...others] = layouts;
  const { nodes } = hardware;
  const repairMs = repairMsOf(design, first);
  const modelAt = (bound?: 'low' | 'high'): Model => ({
    nodes,
    ...first,
    others,
    repairMs,
    hazards: hazardsOf(question, design, repairMs, bound),
  });
  const { model, risk } = estimateWithUncertainRates(question, design, modelAt, sampling);
  return {
    model,
    row: {
      code: code.name,
      replicas: code.width,
      storageOverhead: pools
        ? sumSimple(pools.map((pool) => pool.data * pool.code.overhead)) / sumSimple(pools.map(({ data }) => data))
        : code.overhead,
      repairReadsPerByte: code.dataShards,
      survivesLossOf: survivedLevel(model),
      placement: pools ? 'ceph' : (design.store?.topology.system.name.toLowerCase() ?? design.placement.label),
      repairMs,
      repairBytesPerS: design.repair.bytesPerS ?? null,
      zones: countDomains(nodes, 'zone'),
      ageYears: design.ageYears,
      afr: afrOf(question, design),
      replicaSets: sumSimple(layouts.map(countSets)),
      ...risk,
    },
  };
}

/** The hazards of a design. With `bound`, all failure rates are taken at that end of their 95 % intervals. */
function hazardsOf(
  question: DurabilityQuestion,
  design: Design,
  repairMs: number,
  bound?: 'low' | 'high',
): Model['hazards'] {
  const { outages, logs, system } = question;
  const { nodes } = design.hardware;
  const logged = logs.flatMap((log, i) => {
    const fit = bound === 'high' ? upperBoundFit(log, repairMs) : log;
    return logHazards(fit, log.unit, countDomains(nodes, log.unit), bound)
      .filter(({ scope }) => !log.isRateReplaced || scope === 'cluster')
      .map((hazard) => (i === 0 ? hazard : { ...hazard, name: `${hazard.name} (hosts)` }));
  });
  return [
    ...logged,
    independentFailures('drive failure', 'node', afrOf(question, design, bound)),
    ...outageHazards(outages),
  ].map((hazard) => (system ? withRepairDelay(hazard, nodes, system) : hazard));
}

/**
 * Estimates a design's risk, with an interval that also covers the uncertainty of rates from logs and survival curves.
 */
function estimateWithUncertainRates(
  { logs }: DurabilityQuestion,
  design: Design,
  modelAt: (bound?: 'low' | 'high') => Model,
  { years, seed }: Sampling,
) {
  const estimate = (model: Model) => estimateLoss(model, years, seed);
  const rated = logs.filter(({ isRateReplaced }) => !isRateReplaced);
  // A log in which no outage destroyed data gives only an upper bound on the failure rate.
  const isBound = rated.length > 0 && rated.every(({ destructive }) => destructive.length === 0);
  const model = modelAt(isBound ? 'high' : undefined);
  const middle = estimate(model);
  const hasUncertainRates =
    rated.length > 0 || logs.some(({ destructive }) => destructive.length > 1) || design.ageYears !== null;
  const [least, most] =
    hasUncertainRates && !isBound ? [estimate(modelAt('low')), estimate(modelAt('high'))] : [middle, middle];
  const risk = {
    probability: isBound ? null : middle.probability,
    low: isBound ? null : Math.min(least.low, middle.low),
    high: Math.max(most.high, middle.high),
    lostShare: middle.lostShare,
    cause: middle.cause,
    causeEvents: middle.causeEvents,
    method: middle.method,
  };
  return { model, risk };
}

function assumptionsOf(
  {
    base: { hardware, partitions, pools, store, repair, ageYears },
    afr,
    survival,
    outages,
    logs,
    timed,
  }: DurabilityQuestion,
  repairMs: number,
) {
  const { nodes, topology } = hardware;
  const [log = null, hostLog = null] = logs.map((each) => ({
    ...each,
    destructive: each.destructive.length,
    burstMs: BURST_MS,
    closePairs: countClosePairs(each, repairMs),
  }));
  return {
    timed: timed ?? null,
    cluster: {
      nodes: nodes.length,
      hosts: countDomains(nodes, 'host'),
      racks: countDomains(nodes, 'rack'),
      partitions: pools
        ? sumSimple(pools.map(({ sets }) => sets.length))
        : store
          ? listedPartitions(store)
          : partitions,
      isByRule: store !== undefined,
      datacenter: topology?.datacenter ?? null,
      system: topology?.system.name ?? null,
      notInService: topology?.devices.flatMap(({ name, state }) => (state ? `${name} (${state})` : [])) ?? [],
    },
    copying: 'bytes' in repair ? { bytes: repair.bytes, detectionMs: repair.waitMs } : null,
    survival: ageYears === null ? null : survival,
    drives: ageYears !== null || afr === 0 ? null : { perYear: afr, source: afr === DEFAULT_AFR ? DRIVE_SOURCE : null },
    outages: { kinds: outages, source: outages === PUBLISHED_OUTAGES ? OUTAGE_SOURCE : null },
    log,
    /** The outages of whole hosts, if the log also has disk outages, which are then in `log`. */
    hostLog,
  };
}
