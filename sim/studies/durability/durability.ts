import { AlgorithmError } from '../../algorithms/algorithm.ts';
import { DETECTION_MS, type Design, repairMsOf, replicaSets } from './designs.ts';
import { estimateLoss } from './estimate.ts';
import {
  DRIVE_FAILURES_A_YEAR,
  DRIVE_SOURCE,
  independent,
  OUTAGE_SOURCE,
  outageHazards,
  PUBLISHED_OUTAGES,
} from './hazards.ts';
import { BURST_MS, cautiousFit, closePairs, logHazards } from './log-fit.ts';
import { lossScenario } from './loss-scenario.ts';
import { countDomains, type Model, survivedLevel } from './model.ts';
import type { Question } from './question.ts';
import { failuresAtAge } from './survival.ts';

export type DurabilityResult = Awaited<ReturnType<typeof assessDurability>>['result'];
/** A design and its risk. `probability` and `low` are null where only an upper bound is known. */
export type Row = DurabilityResult['durability'][0];

export interface Effort {
  readonly years: number;
  readonly seed: number;
}

/** Answers the question for each design, and gives a scenario in which the first one loses data. */
export async function assessDurability(
  question: Question,
  effort: Effort,
  root: string,
  onStage: (stage: string) => Promise<void>,
) {
  const { base, alternatives } = question;
  await onStage(`design 1/${alternatives.length + 1}`);
  const baseSets = await replicaSets(base, root);
  const { row, model } = assess(question, base, baseSets, effort);
  const others = [];
  const refused: string[] = [];
  for (const [i, design] of alternatives.entries()) {
    await onStage(`design ${i + 2}/${alternatives.length + 1}`);
    try {
      const hasBaseSets = design.repair !== base.repair || design.ageYears !== base.ageYears;
      const sets = hasBaseSets ? baseSets : await replicaSets(design, root);
      others.push(assess(question, design, sets, effort).row);
    } catch (error) {
      // A placement that does not suit these nodes must not cost the answers for the others.
      if (!(error instanceof AlgorithmError) || error.fault.path?.startsWith('options')) throw error;
      refused.push(error.message);
    }
  }
  const withRatio = (each: typeof row) => ({
    ...each,
    ratioToBase: (each.probability ?? each.high) / (row.probability ?? row.high),
  });
  return {
    result: {
      durability: [withRatio(row), ...others.map(withRatio)] as const,
      atLogRate: atLogRate(question, baseSets, effort),
      refused,
      assumptions: { ...assumptionsOf(question, row.repairMs), ...effort },
    },
    scenario: await lossScenario(base, model, row.cause, effort.seed, root),
  };
}

/** The base design's risk if the log's rate is taken after all; null unless a log was too short for that. */
function atLogRate(question: Question, sets: Model['sets'], effort: Effort) {
  // That no host was destroyed is what the defaults assume, too.
  const short = question.logs.filter((log) => log.isTooShort && (log.hasDrives || log.destructive.length > 0));
  if (short.length === 0) return null;
  const logs = question.logs.map((log) => (short.includes(log) ? { ...log, isRateReplaced: false } : log));
  const afr = short.some(({ hasDrives }) => hasDrives) ? 0 : question.afr;
  const { probability, low, high } = assess({ ...question, logs, afr }, question.base, sets, effort).row;
  return { probability, low, high };
}

function afrOf({ afr, survival }: Question, { ageYears }: Design, bound?: 'low' | 'high'): number {
  return ageYears === null ? afr : failuresAtAge(survival, ageYears, bound);
}

function assess(question: Question, design: Design, sets: Model['sets'], { years, seed }: Effort) {
  const { outages, logs } = question;
  const { code, hardware } = design;
  const { nodes } = hardware;
  const repairMs = repairMsOf(design, sets);
  const modelAt = (bound?: 'low' | 'high'): Model => {
    const logged = logs.flatMap((log, i) => {
      const fit = bound === 'high' ? cautiousFit(log, repairMs) : log;
      return logHazards(fit, log.unit, countDomains(nodes, log.unit), bound)
        .filter(({ scope }) => !log.isRateReplaced || scope === 'cluster')
        .map((hazard) => (i === 0 ? hazard : { ...hazard, name: `${hazard.name} (hosts)` }));
    });
    const hazards = [
      ...logged,
      independent('drive failure', 'node', afrOf(question, design, bound)),
      ...outageHazards(outages),
    ];
    return { nodes, sets, dataShards: code.dataShards, repairMs, hazards };
  };
  const estimate = (model: Model) => estimateLoss(model, years, seed);
  // A log without a destructive outage bounds the rate from above only.
  const rated = logs.filter(({ isRateReplaced }) => !isRateReplaced);
  const isBound = rated.length > 0 && rated.every(({ destructive }) => destructive.length === 0);
  const model = modelAt(isBound ? 'high' : undefined);
  const middle = estimate(model);
  const hasUncertainRates =
    rated.length > 0 || logs.some(({ destructive }) => destructive.length > 1) || design.ageYears !== null;
  const [least, most] =
    hasUncertainRates && !isBound ? [estimate(modelAt('low')), estimate(modelAt('high'))] : [middle, middle];
  return {
    model,
    row: {
      code: code.name,
      replicas: code.width,
      storageOverhead: code.overhead,
      repairReadsPerByte: code.dataShards,
      survivesLossOf: survivedLevel(model),
      placement: design.placement.label,
      repairMs,
      repairBytesPerS: design.repair.bytesPerS ?? null,
      zones: countDomains(nodes, 'zone'),
      ageYears: design.ageYears,
      afr: afrOf(question, design),
      replicaSets: sets.length,
      probability: isBound ? null : middle.probability,
      low: isBound ? null : Math.min(least.low, middle.low),
      high: Math.max(most.high, middle.high),
      lostShare: middle.lostShare,
      cause: middle.cause,
      method: middle.method,
    },
  };
}

function assumptionsOf(
  {
    base: { hardware, partitions, repair, ageYears },
    afr,
    survival,
    outages,
    logs,
    logWarnings,
    timed,
    cautions,
  }: Question,
  repairMs: number,
) {
  const { nodes, warnings, topology } = hardware;
  const [log = null, hostLog = null] = logs.map((each) => ({
    ...each,
    destructive: each.destructive.length,
    burstMs: BURST_MS,
    closePairs: closePairs(each, repairMs),
  }));
  return {
    cautions,
    timed: timed ?? null,
    cluster: {
      nodes: nodes.length,
      hosts: countDomains(nodes, 'host'),
      racks: countDomains(nodes, 'rack'),
      partitions,
      warnings,
      system: topology?.system.name ?? null,
    },
    copying: 'bytes' in repair ? { bytes: repair.bytes, detectionMs: DETECTION_MS } : null,
    survival: ageYears === null ? null : survival,
    drives:
      ageYears !== null || afr === 0
        ? null
        : { perYear: afr, source: afr === DRIVE_FAILURES_A_YEAR ? DRIVE_SOURCE : null },
    outages: { kinds: outages, source: outages === PUBLISHED_OUTAGES ? OUTAGE_SOURCE : null },
    log,
    /** The outages of whole hosts, where `log` has those of disks. */
    hostLog,
    logWarnings,
  };
}
