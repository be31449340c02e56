import type { Comparison, RunRecord } from '../../sim/record/schema.ts';
import { drawnRecords, pageData } from '../charts/data/page-data.ts';
import { medianSeed } from '../compare/decision/median-seed.ts';
import { rankManyVariants, withColumns } from '../compare/decision/standings.ts';
import { shortAnswer } from '../compare/short-answer.ts';
import { judgeComparison, stateDecision } from '../compare/statement.ts';
import { arrangeTrials, restrictToVariants } from '../compare/statistics/trials.ts';
import { featuredLongRun } from '../compare/topics/long-run/lead.ts';
import { BLUE, coloursOf } from './colours.ts';
import { filmOf } from './motion/film.ts';
import { measureForFigure, momentOfLargestDifference } from './motion/moments.ts';
import { type Playlist, shownPair } from './motion/playlist.ts';
import { withUserNodeNames } from './node-names.ts';
import { chooseRival, roleLabel } from './pair.ts';
import { asProxyCard, asProxyRecord } from './proxy.ts';

/** What a report is made of: `comparison.json` and the records it names. */
export interface ReportInput {
  readonly comparison: Comparison;
  readonly records: readonly RunRecord[];
  /** The address of the playground beside the report. */
  readonly playground?: string | undefined;
}

export type PageParts = ReturnType<typeof choosePageParts>;

/** Decides what a page shows: which variants, seed and moment, and under which names. */
export function choosePageParts(input: ReportInput) {
  const judged = judgeComparison(input);
  const { comparison, records, leads, card: whole } = judged;
  const statement = stateDecision(whole, leads);
  const { answer } = statement;
  const isProxy = comparison.backends !== undefined;
  const card = isProxy ? asProxyCard(whole) : whole;
  const all = arrangeTrials(comparison, (isProxy ? records.map(asProxyRecord) : records).map(withUserNodeNames));
  const ranks = rankManyVariants(card, answer.best);
  const drawn = ranks === null ? card : withColumns(card, ranks.closer);
  const trials = restrictToVariants(all, drawn.variants);
  const worstSeed = featuredLongRun(records, card)?.seed;
  const shown = drawnRecords(trials, worstSeed ?? medianSeed(trials, drawn));
  const baseline = trials.variants.indexOf(trials.baseline);
  const record = shown[baseline];
  if (record === undefined) throw new Error('records: found none to draw');

  const figure = answer.figure ?? '';
  const rival = chooseRival(drawn, answer);
  const colours = coloursOf(trials.variants, trials.baseline, rival);
  const colourOf = (variant: string) => colours[trials.variants.indexOf(variant)] ?? BLUE;
  const programme: Playlist = {
    reels: shown.map((each) => ({
      // The records of two revisions are repeated by `compare`.
      film: { ...filmOf(each, { films: shown.length, figure }), canStop: comparison.revisions === undefined },
      role: roleLabel(each.variant.name, card, answer),
      colour: colourOf(each.variant.name),
    })),
    baseline,
    rival: rival === undefined ? -1 : trials.variants.indexOf(rival),
  };
  const restMs = momentOfLargestDifference(
    shownPair(programme).map(({ film }) => film),
    measureForFigure(figure),
  );
  return {
    comparison,
    playground: input.playground,
    statement,
    short: shortAnswer(judged),
    /** As they were written. */
    records,
    card,
    all,
    /** Set if there are too many variants to draw them all. `drawn` and `trials` then hold some. */
    standings: ranks,
    drawn,
    trials,
    /** The run of each drawn variant on the page's seed, and that of the baseline. */
    shown,
    record,
    programme,
    /** By drawn variant. */
    colours,
    colourOf,
    page: pageData(trials, drawn, { worstSeed, restMs, isProxy, colours }),
  };
}
