import { mean } from 'simple-statistics';
import type { RealProcessComparison } from '../../../sim/record/schema.ts';
import { countWithNoun, formatList, formatNames, formatNumber, labelInSentence } from '../../answer/format.ts';

/** Decides which variant wins in the simulation and on real processes, figure by figure, and says so. */

/** How far one value is behind another, and from which lead on the two are no tie. */
interface Scale {
  readonly unit: 'ratio' | 'points';
  readonly clearLead: number;
}

/** Chance moves the latencies of short live runs most, so they need the largest lead. */
const LATENCY: Scale = { unit: 'ratio', clearLead: 1.5 };
const TIME: Scale = { unit: 'ratio', clearLead: 1.25 };
const AMOUNT: Scale = { unit: 'ratio', clearLead: 1.1 };

/** The figures that users choose by. Higher is better only for availability. */
const SCALES: Readonly<Record<string, Scale>> = {
  availability: { unit: 'points', clearLead: 1 },
  getP99Ms: LATENCY,
  putP99Ms: LATENCY,
  getP50Ms: LATENCY,
  putP50Ms: LATENCY,
  peakToMean: AMOUNT,
  bytesMoved: AMOUNT,
  timeToDetectMs: TIME,
  timeToFullRedundancyMs: TIME,
  timeToBalanceMs: TIME,
};

/** The order of the variants in one world, by their means over the rounds. */
interface WorldRanking {
  /** The best variant and those that tie with it, the best first. */
  readonly winners: readonly string[];
  /** The variants with exactly the best value. */
  readonly best: readonly string[];
  /** Whether all variants tie. */
  readonly isTie: boolean;
  /** The lead of the best variant over the best of the losers. In a tie, it is the lead over the worst variant. */
  readonly lead: number;
}

/** A figure that separates the variants in at least one world. */
export interface SimVersusLiveWinners {
  readonly figure: string;
  readonly label: string;
  readonly unit: Scale['unit'];
  /**
   * With `different`, each world's best variant loses in the other. With `partial`, one world separates variants that
   * tie in the other.
   */
  readonly agreement: 'same' | 'partial' | 'different';
  readonly simulated: WorldRanking;
  readonly live: WorldRanking;
  readonly rounds: number;
  /** The rounds in which both worlds had the same best variants, or each had one of their shared winners. */
  readonly agreeingRounds: number;
}

/** A figure that some variants lack in some runs, because they moved nothing or did not finish. They are not ranked. */
export interface IncompleteFigure {
  readonly label: string;
  readonly variants: readonly string[];
}

interface Sample {
  readonly variant: string;
  readonly seed: number;
  readonly simulated: number;
  readonly live: number;
}

type World = 'simulated' | 'live';

/**
 * Ranks the variants in both worlds. The simulation counts without the correction for drift, as in any forecast. With
 * the correction it would agree with the live runs on an order that the machine's changing speed alone has caused.
 */
export function compareSimAndLiveRankings(trials: RealProcessComparison['trials']) {
  const choices: SimVersusLiveWinners[] = [];
  const incomplete: IncompleteFigure[] = [];
  for (const [figure, scale] of Object.entries(SCALES)) {
    const label = trials.flatMap(({ figures }) => figures).find(({ id }) => id === figure)?.label;
    if (label === undefined) continue;
    const samples: Sample[] = [];
    const lacking = new Set<string>();
    for (const { variant, seed, figures } of trials) {
      const { live = null, simulated = null, withoutDrift = simulated } = figures.find(({ id }) => id === figure) ?? {};
      if (live === null || withoutDrift === null) lacking.add(variant);
      else samples.push({ variant, seed, simulated: withoutDrift, live });
    }
    if (samples.length === 0) continue;
    if (lacking.size > 0) incomplete.push({ label, variants: [...lacking] });
    const complete = samples.filter(({ variant }) => !lacking.has(variant));
    if (complete.length === 0) continue;
    const compared = compareWorlds(complete, scale);
    if (!compared.simulated.isTie || !compared.live.isTie) choices.push({ figure, label, ...compared });
  }
  return { choices, incomplete };
}

function compareWorlds(samples: readonly Sample[], scale: Scale): Omit<SimVersusLiveWinners, 'figure' | 'label'> {
  const simulated = rank(samples, 'simulated', scale);
  const live = rank(samples, 'live', scale);
  const shared = simulated.winners.filter((variant) => live.winners.includes(variant));
  const isSame = shared.length === simulated.winners.length && shared.length === live.winners.length;
  const bestLosesIn = ({ best }: WorldRanking, other: WorldRanking) => !best.some((one) => other.winners.includes(one));
  const isReversed = bestLosesIn(simulated, live) && bestLosesIn(live, simulated);
  const rounds = [...Map.groupBy(samples, ({ seed }) => seed).values()];
  const agreeing = rounds.filter((round) => {
    const inSimulation = rank(round, 'simulated', scale).best;
    const inLiveRun = rank(round, 'live', scale).best;
    const best = [...new Set([...inSimulation, ...inLiveRun])];
    const areSame = best.length === inSimulation.length && best.length === inLiveRun.length;
    return areSame || best.every((variant) => shared.includes(variant));
  });
  return {
    unit: scale.unit,
    agreement: isReversed ? 'different' : isSame ? 'same' : 'partial',
    simulated,
    live,
    rounds: rounds.length,
    agreeingRounds: agreeing.length,
  };
}

function rank(samples: readonly Sample[], world: World, { unit, clearLead }: Scale): WorldRanking {
  const means = [...Map.groupBy(samples, ({ variant }) => variant)].map(([variant, own]) => ({
    variant,
    value: mean(own.map((sample) => sample[world])),
  }));
  const values = means.map(({ value }) => value);
  const gapOf = (value: number) =>
    unit === 'points' ? 100 * (Math.max(...values) - value) : value / Math.min(...values);
  const ranked = means.map(({ variant, value }) => ({ variant, gap: gapOf(value) })).sort((a, b) => a.gap - b.gap);
  const winners = ranked.filter(({ gap }) => gap < clearLead).map(({ variant }) => variant);
  const lead = ranked[winners.length]?.gap ?? Math.max(...ranked.map(({ gap }) => gap));
  const best = means.filter(({ value }) => gapOf(value) === ranked[0]?.gap).map(({ variant }) => variant);
  return { winners, best, isTie: winners.length === ranked.length, lead };
}

/** The headline: whether the simulation leads to the same choice as real processes do. */
export function simVersusLiveHeadline(
  choices: readonly SimVersusLiveWinners[],
  incomplete: readonly IncompleteFigure[],
): string {
  const figuresWith = (wanted: SimVersusLiveWinners['agreement']) =>
    choices.filter(({ agreement }) => agreement === wanted).map(({ label }) => labelInSentence(label));
  const different = figuresWith('different');
  const same = figuresWith('same');
  const subject = 'Simulation and real processes';
  if (choices.length === 0 && incomplete.length > 0)
    return `No winner can be named on ${formatList(incomplete.map(({ label }) => labelInSentence(label)))}`;
  if (choices.length === 0) return 'No figure separates the variants, in the simulation or on real processes';
  if (different.length > 0) return `${subject} choose different winners on ${formatList(different)}`;
  if (same.length === choices.length) return `${subject} choose the same winner on ${formatList(same)}`;
  const inPart = `in part on ${formatList(figuresWith('partial'))}`;
  return same.length === 0
    ? `${subject} agree only ${inPart}`
    : `${subject} agree on ${formatList(same)}, and ${inPart}`;
}

export function describeSimVersusLiveWinners(choice: SimVersusLiveWinners): string {
  const { label, unit, agreement, simulated, live, rounds, agreeingRounds } = choice;
  const lead = ({ lead, winners, isTie }: WorldRanking) =>
    `${winners.length > 1 && !isTie ? 'up to ' : ''}${formatWinningMargin(lead, unit)}`;
  const wins = ({ winners }: WorldRanking) => `${formatNames(winners)} ${winners.length === 1 ? 'wins' : 'win'}`;
  const outcome = (ranking: WorldRanking) =>
    ranking.isTie ? `the variants tie within ${lead(ranking)}` : `${wins(ranking)} by ${lead(ranking)}`;
  const verdict = {
    same: `${wins(live)} by ${lead(simulated)} in the simulation and by ${lead(live)} live`,
    partial: `${outcome(simulated)} in the simulation, and ${outcome(live)} live`,
    different: `the winner differs: ${outcome(simulated)} in the simulation, and ${outcome(live)} live`,
  }[agreement];
  // In a tie, the best variant of a round is a matter of chance.
  const ofRounds =
    simulated.isTie || live.isTie
      ? ''
      : `. The simulation and the real run agree in ${agreeingRounds} of ${countWithNoun(rounds, 'round')}`;
  return `On ${labelInSentence(label)}, ${verdict}${ofRounds}`;
}

export function describeIncompleteFigure({ label, variants }: IncompleteFigure): string {
  return `On ${labelInSentence(label)}, the ranking leaves out ${formatNames(variants)}: some runs have no value`;
}

export function formatWinningMargin(lead: number, unit: Scale['unit']): string {
  return `${formatNumber(lead)} ${unit === 'ratio' ? '×' : 'pt'}`;
}
