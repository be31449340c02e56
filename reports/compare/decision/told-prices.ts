import { definitionOf, isMedian } from '../../../sim/record/schema.ts';
import { formatValue } from '../../answer/format.ts';
import { isOutdone, rowOf, type Scorecard, type ScorecardRow } from '../statistics/scorecard.ts';
import type { BaselineFlaw, Caveat } from './caveats.ts';
import { byGravity, type Price, pricesOf } from './price.ts';
import type { EliminationResult } from './rule-out.ts';

/** The variants whose prices an answer tells, and the rival beside them in its `result`. */
export interface Priced {
  readonly leaders: readonly string[];
  /** The rival that they have beaten, if any. */
  readonly against: string | null;
  /** Whether the answer recommends them, or calls them the nearest. */
  readonly haveWon: boolean;
}

interface PairedPrice extends Price {
  readonly variant: string;
  readonly instead: string;
  readonly isOfRunnerUp: boolean;
}

/** What the leaders give up: each figure once, against the rival that shows it best, the gravest price first. */
export function priceCaveats(
  priced: Priced,
  elimination: EliminationResult,
  row: ScorecardRow,
  scorecard: Scorecard,
): Caveat[] {
  const all = pricesOfLeaders(priced, elimination, row, scorecard);
  const weightOf = ({ isWide, instead }: PairedPrice) => 2 * Number(isWide) + Number(instead === priced.against);
  const sizeOf = ({ from, to }: Price) => Math.abs(to - from);
  // Each leader that is less safe says so.
  const bySubject = Map.groupBy(all, ({ kind, figure, variant }) =>
    kind === 'safety' ? `${variant} ${figure}` : figure,
  );
  const chosen = Array.from(bySubject.values()).flatMap((same) =>
    same.toSorted((a, b) => weightOf(b) - weightOf(a) || sizeOf(b) - sizeOf(a)).slice(0, 1),
  );
  const told = chosen.filter((price, i) => !chosen.some((other, j) => makesNeedless(other, price, j < i, scorecard)));
  return asCaveats(told.sort(byGravity), elimination, row, scorecard);
}

/**
 * A wide price counts against any rival that the reader could take instead, and a narrow one against the rivals that
 * the answer sets beside the leaders. What the settings cost, and failed requests, count against all.
 */
function pricesOfLeaders(
  { leaders, against, haveWon }: Priced,
  { candidates }: EliminationResult,
  row: ScorecardRow,
  scorecard: Scorecard,
): PairedPrice[] {
  const { fit, yardsticks, contenders } = scorecard.fitness;
  const runnerUp = haveWon ? candidates.find((variant) => !leaders.includes(variant)) : undefined;
  const rivals = scorecard.variants.filter((variant) => !yardsticks.includes(variant) || variant === against);
  return leaders.flatMap((variant) =>
    rivals.flatMap((instead) => {
      const buysMore = scorecard.outdone.some((each) => each.variant === instead && each.rival === variant);
      const isBeside = instead === against || buysMore;
      const isChoice = fit.includes(instead) || contenders.includes(instead);
      return (variant === instead ? [] : pricesOf(variant, instead, scorecard)).flatMap((price) => {
        const isHarm = scorecard.harm.figures.includes(price.figure);
        const failsMore = price.figure === 'availability' && (haveWon || price.isWide);
        const isOfAll = ['safety', 'space'].includes(price.kind) || failsMore || (haveWon && isHarm);
        const isMain = isOfAll || isBeside || (isChoice && (price.isWide || isOfDisks(price)));
        const isInResult = price.figure === row.figure && !(buysMore && instead !== against);
        const isTold = (isMain || instead === runnerUp) && (!isInResult || hasFlaw(instead, variant, price, scorecard));
        return isTold ? { ...price, variant, instead, isOfRunnerUp: !isMain } : [];
      });
    }),
  );
}

/** Fill and data imbalance seldom differ by a large factor, and stay for good. */
function isOfDisks({ kind }: Price): boolean {
  return kind === 'fill' || kind === 'imbalance';
}

/** Whether one price says what another would. */
function makesNeedless(one: PairedPrice, other: PairedPrice, isEarlier: boolean, { harm }: Scorecard): boolean {
  if (one === other || (one.isOfRunnerUp && !other.isOfRunnerUp)) return false;
  if (other.kind === 'load') return one.kind !== 'load';
  const isSamePair = one.variant === other.variant && one.instead === other.instead;
  if (other.kind === 'safety') return isEarlier && one.kind === 'safety' && one.variant === other.variant;
  if (other.kind === 'hardware') return isEarlier && [one, other].every(({ label }) => /^disk.*PerS$/.test(label));
  if (other.figure === harm.names.lost) return one.figure === 'availability';
  const { op, span } = definitionOf(other.figure);
  if (other.kind === 'latency' && op !== undefined && span !== 'calm' && !harm.figures.includes(other.figure))
    return one.figure === harm.names.time || (isMedian(other.figure) && one.figure === `${op}P99Ms`);
  // A repair that is all the moves has one time under two names.
  return (
    isEarlier &&
    isSamePair &&
    one.unit === other.unit &&
    formatValue(one.to, one.unit) === formatValue(other.to, other.unit)
  );
}

function asCaveats(
  prices: readonly PairedPrice[],
  elimination: EliminationResult,
  row: ScorecardRow,
  scorecard: Scorecard,
): Caveat[] {
  const caveats: Caveat[] = [];
  for (const { variant, instead, isOfRunnerUp, ...cost } of prices) {
    const last = caveats.at(-1);
    const why =
      hasFlaw(instead, variant, cost, scorecard) && flawOfBaseline(variant, cost, elimination, row, scorecard);
    const isSame = last?.kind === 'price' && last.variant === variant && last.instead === instead;
    if (cost.figure === 'availability')
      caveats.push({
        kind: 'fails-more',
        ours: { variant, value: cost.to },
        theirs: { variant: instead, value: cost.from },
      });
    else if (isSame && 'isOfRunnerUp' in last === isOfRunnerUp)
      caveats.splice(-1, 1, { ...last, costs: [...last.costs, cost], ...(why && { why }) });
    else
      caveats.push({
        kind: 'price',
        variant,
        instead,
        costs: [cost],
        ...(isOfRunnerUp && { isOfRunnerUp }),
        ...(why && { why }),
      });
  }
  return caveats;
}

/** Whether the baseline clearly harms clients less than a leader, so that the answer must say why it is not chosen. */
function hasFlaw(rival: string, leader: string, { figure }: Price, { baseline, harm, outdone }: Scorecard): boolean {
  return (
    rival === baseline &&
    !isOutdone(baseline, { outdone }) &&
    [...harm.gaps, ...harm.gapsOfMovingLess].some(
      (gap) => gap.figure === figure && gap.better === baseline && gap.worse === leader && gap.isClear,
    )
  );
}

function flawOfBaseline(
  leader: string,
  { figure }: Price,
  { barred, outdone }: EliminationResult,
  deciding: ScorecardRow,
  scorecard: Scorecard,
): BaselineFlaw {
  const { baseline, fitness, harm } = scorecard;
  const unfit = fitness.unfit.find(({ variant }) => variant === baseline);
  if (unfit !== undefined) return { kind: 'unfit', why: unfit.why };
  if (fitness.yardsticks.includes(baseline)) return { kind: 'unfit', why: 'runs under another load' };
  if (harm.gapsOfMovingLess.some((gap) => gap.figure === figure && gap.better === baseline && gap.worse === leader))
    return { kind: 'moves-less' };
  const exclusion = [...barred, ...outdone].find(({ variant }) => variant === baseline);
  return { kind: 'behind', label: (rowOf(scorecard, exclusion?.figure) ?? deciding).label };
}
