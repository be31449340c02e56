import type { TopLevelSpec } from 'vega-lite';
import type { Notice } from '../../sim/notices/notice.ts';
import type { Figure } from '../../sim/record/schema.ts';
import { assembleAnswer, type FormattedAnswer } from './answer.ts';
import type { Line } from './lines.ts';

/** The result of a command that answers one question by a search: `capacity`, `durability`, `duel`. */
export interface StudyReport {
  readonly question: string;
  /** The answer in the terms of the question, with its figure. At most 100 characters. */
  readonly headline: string;
  /** The lines below the headline, in any order. Empty lines are left out, and lines with the same label are joined. */
  readonly lines: readonly Line[];
  /** All notices, including assumptions, in any order. */
  readonly notices?: readonly Notice[];
  /** Further results in sentences without full stops, for the page and `--verbose`. */
  readonly more?: readonly string[];
  /** The full answer for `--json`, if `headline` and `lines` leave something out. */
  readonly sentence?: string;
  /** The table of results. The first cell of each row is the row's name. */
  readonly table: { readonly head: readonly string[]; readonly rows: readonly (readonly string[])[] };
  /** The rows of a long table that the terminal shows without `--verbose`: leaders, baseline and the user's own. */
  readonly briefRows?: readonly (readonly string[])[];
  readonly picture?: StudyChart;
  /** The page's description of what was studied, such as `small-24: 24 disks on 6 hosts`. */
  readonly subject?: string;
  /** Two to four figures that the page shows beside the picture. Their values match the headline and the table. */
  readonly keyFigures?: readonly KeyFigure[];
  readonly ranking?: StudyRankingChart;
  /** One or two panels of disk fills, which the page shows above the picture. */
  readonly disks?: readonly DiskFillPanel[];
  /** Further pictures and tables, for the page only. */
  readonly details?: readonly (StudyChart | (StudyReport['table'] & { readonly title: string }))[];
  /** Commands for the reader to run. They are never wrapped, so that they can be copied. */
  readonly steps?: readonly { readonly title: string; readonly lines: readonly string[] }[];
  /** Command lines that try remedies. */
  readonly next?: readonly string[];
  /** The command line that repeats the study. */
  readonly command: string;
}

export interface StudyChart {
  readonly title: string;
  readonly caption: string;
  /** A single or layered Vega-Lite view of the given width, with inline data. Colours are the page's CSS variables. */
  spec(widthPx: number): TopLevelSpec;
}

export interface KeyFigure {
  readonly label: string;
  readonly value: string;
  readonly note?: string | undefined;
  readonly isBad?: boolean;
}

/** A chart that ranks variants, with a dot for each seed. */
export interface StudyRankingChart {
  readonly title: string;
  /** A hint on how to read the chart, such as `lower is better`. */
  readonly note: string;
  readonly unit: Figure['unit'];
  readonly rows: readonly {
    readonly name: string;
    readonly bySeed: readonly (number | null)[];
    readonly value: string;
    /** The index of the variant's colour, as in the picture. */
    readonly colour: number;
    readonly isBest?: boolean;
  }[];
}

/** How full disks are before and after a change. Fills and limit are shares; null where a disk is not in service. */
export interface DiskFillPanel {
  readonly title: string;
  readonly limit: number;
  readonly disks: readonly {
    readonly name: string;
    readonly host: string;
    readonly before: number | null;
    readonly after: number | null;
  }[];
}

export function answerOfStudy({ headline, lines, notices = [] }: StudyReport): FormattedAnswer {
  const said = lines.filter(({ text }) => text !== '');
  const groups = Map.groupBy(said, (each) => (each.label === 'alarm' ? each : each.label));
  return assembleAnswer({ headline, lines: Array.from(groups.values(), (same) => same.reduce(joinLines)), notices });
}

function joinLines(first: Line, second: Line): Line {
  const spans = [...first.spans, { text: '; ', kind: 'words' } as const, ...second.spans];
  return { ...first, text: `${first.text}; ${second.text}`, spans };
}
