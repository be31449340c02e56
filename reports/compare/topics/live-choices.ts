import { mean } from 'simple-statistics';
import { groupBy } from '../../../sim/collections.ts';
import type { LiveComparison } from '../../../sim/record/schema.ts';
import { counted, formatList, formatNames, formatNumber, inSentence } from '../../answer/format.ts';

/** Decides which variant wins in the simulation and on real processes, figure by figure, and says so. */

/** How far one value is behind another, and from which lead on the two are no tie. */
interface Scale {
  readonly unit: 'ratio' | 'points';
  readonly clearLead: number;
}

/** By chance alone, the latencies of two short live trials of one variant are up to 1.5 times apart. */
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
  /** Whether all variants tie. */
  readonly isTie: boolean;
  /** The lead of the best variant over the best of the losers. In a tie, it is the lead over the worst variant. */
  readonly lead: number;
}

/** A figure that separates the variants in at least one world. */
export interface LiveChoice {
  readonly figure: string;
  readonly label: string;
  readonly unit: Scale['unit'];
  /** With `partial`, the worlds share a winner, but one separates variants that tie in the other. */
  readonly agreement: 'same' | 'partial' | 'different';
  readonly simulated: WorldRanking;
  readonly live: WorldRanking;
  readonly rounds: number;
  /** The rounds in which both worlds had the same best variant, or each had one of their shared winners. */
  readonly agreeingRounds: number;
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
export function findChoices(trials: LiveComparison['trials']) {
  const choices: LiveChoice[] = [];
  const incomplete: { label: string; variants: string[] }[] = [];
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
    if (lacking.size > 0) {
      incomplete.push({ label, variants: [...lacking] });
      continue;
    }
    const compared = compareWorlds(samples, scale);
    if (!compared.simulated.isTie || !compared.live.isTie) choices.push({ figure, label, ...compared });
  }
  return { choices, incomplete };
}

function compareWorlds(samples: readonly Sample[], scale: Scale): Omit<LiveChoice, 'figure' | 'label'> {
  const simulated = rank(samples, 'simulated', scale);
  const live = rank(samples, 'live', scale);
  const shared = simulated.winners.filter((variant) => live.winners.includes(variant));
  const isSame = shared.length === simulated.winners.length && shared.length === live.winners.length;
  const rounds = [...groupBy(samples, ({ seed }) => seed).values()];
  const agreeing = rounds.filter((round) => {
    const best = [rank(round, 'simulated', scale), rank(round, 'live', scale)].flatMap(
      ({ winners }) => winners[0] ?? [],
    );
    return new Set(best).size === 1 || best.every((variant) => shared.includes(variant));
  });
  return {
    unit: scale.unit,
    agreement: shared.length === 0 ? 'different' : isSame ? 'same' : 'partial',
    simulated,
    live,
    rounds: rounds.length,
    agreeingRounds: agreeing.length,
  };
}

function rank(samples: readonly Sample[], world: World, { unit, clearLead }: Scale): WorldRanking {
  const means = [...groupBy(samples, ({ variant }) => variant)].map(([variant, own]) => ({
    variant,
    value: mean(own.map((sample) => sample[world])),
  }));
  const values = means.map(({ value }) => value);
  const gapOf = (value: number) =>
    unit === 'points' ? 100 * (Math.max(...values) - value) : value / Math.min(...values);
  const ranked = means.map(({ variant, value }) => ({ variant, gap: gapOf(value) })).sort((a, b) => a.gap - b.gap);
  const winners = ranked.filter(({ gap }) => gap < clearLead).map(({ variant }) => variant);
  const lead = ranked[winners.length]?.gap ?? Math.max(...ranked.map(({ gap }) => gap));
  return { winners, isTie: winners.length === ranked.length, lead };
}

/** The headline: whether the simulation leads to the same choice as real processes do. */
export function summariseChoices(choices: readonly LiveChoice[]): string {
  const figuresWith = (wanted: LiveChoice['agreement']) =>
    choices.filter(({ agreement }) => agreement === wanted).map(({ label }) => inSentence(label));
  const different = figuresWith('different');
  const same = figuresWith('same');
  const subject = 'Simulation and real processes';
  if (choices.length === 0) return 'No figure separates the variants, in the simulation or on real processes';
  if (different.length > 0) return `${subject} choose different winners on ${formatList(different)}`;
  if (same.length === choices.length) return `${subject} choose the same winner on ${formatList(same)}`;
  const inPart = `in part on ${formatList(figuresWith('partial'))}`;
  return same.length === 0
    ? `${subject} agree only ${inPart}`
    : `${subject} agree on ${formatList(same)}, and ${inPart}`;
}

export function describeChoice(choice: LiveChoice): string {
  const { label, unit, agreement, simulated, live, rounds, agreeingRounds } = choice;
  const lead = (ranking: WorldRanking) => formatLead(ranking.lead, unit);
  const wins = ({ winners }: WorldRanking) => `${formatNames(winners)} ${winners.length === 1 ? 'wins' : 'win'}`;
  const outcome = (ranking: WorldRanking) =>
    ranking.isTie ? `the variants tie within ${lead(ranking)}` : `${wins(ranking)} by ${lead(ranking)}`;
  const verdict = {
    same: `${wins(live)} by ${lead(simulated)} in the simulation and by ${lead(live)} live`,
    partial: `${outcome(simulated)} in the simulation, and ${outcome(live)} live`,
    different: `the winner differs: ${outcome(simulated)} in the simulation, and ${outcome(live)} live`,
  }[agreement];
  return `On ${inSentence(label)}, ${verdict}. The two agree in ${agreeingRounds} of ${counted(rounds, 'round')}`;
}

export function formatLead(lead: number, unit: Scale['unit']): string {
  return `${formatNumber(lead)} ${unit === 'ratio' ? '×' : 'pt'}`;
}
