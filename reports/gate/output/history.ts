import { countWithNoun, formatValue, shorten } from '../../answer/format.ts';
import type { StudyChart, StudyReport } from '../../answer/study.ts';
import { trendSpec } from '../../charts/trend.ts';
import { meanWithInterval } from '../../compare/statistics/paired.ts';
import { staticPageWithHeader } from '../../page/document/style.ts';
import { html } from '../../page/html.ts';
import { staticChartFigure } from '../../page/study.ts';
import { studyTable } from '../../page/study-table.ts';
import type { Baseline } from '../baseline.ts';
import { sampledFigures } from '../measurement.ts';
import { modelVersionOf } from '../model-version.ts';
import { differOnlyInAlgorithms } from '../shape.ts';

/** A scenario's baseline at one commit. */
export interface Revision {
  readonly commit: string;
  readonly baseline: Baseline;
}

export type History = ReturnType<typeof historyOf>;

/**
 * A scenario's figures over its baselines, oldest first. A new `stretch` begins where a baseline is not comparable with
 * the one before.
 */
export function historyOf(scenario: string, revisions: readonly Revision[]) {
  const stretchOf = (variant: string, until: number) =>
    revisions
      .slice(1, until + 1)
      .filter(({ baseline }, i) => !areComparable(revisions[i]?.baseline ?? baseline, baseline, variant)).length;
  return {
    scenario,
    commits: revisions.map(({ commit, baseline }) => {
      const { on = '', reason = '' } = baseline.accepted[0] ?? {};
      return { commit, on, reason };
    }),
    points: revisions.flatMap(({ commit, baseline }, i) =>
      sampledFigures(baseline.measurement).map(({ variant, figure, label, unit, values, atLeast }) => ({
        commit,
        variant,
        figure,
        label,
        unit,
        atLeast,
        ...meanWithInterval(values),
        stretch: stretchOf(variant, i),
      })),
    ),
  };
}

function areComparable(before: Baseline, after: Baseline, variant: string): boolean {
  const [one, other] = [before, after].map(({ measurement }) => measurement.variants[variant]);
  const isSameScenario = one?.digest === other?.digest || differOnlyInAlgorithms(one?.shape, other?.shape);
  return isSameScenario && modelVersionOf(before.environment) === modelVersionOf(after.environment);
}

/** Each figure of the latest baselines beside its oldest comparable value. */
export function historyTable(histories: readonly History[]): StudyReport['table'] {
  const rows = histories.flatMap(({ scenario, commits, points }) =>
    points
      .filter(({ commit }) => commit === commits.at(-1)?.commit)
      .map((now) => {
        const keys = ['variant', 'figure', 'stretch'] as const;
        const first = points.find((point) => keys.every((key) => point[key] === now[key])) ?? now;
        const values = [first, now].map(({ value, unit, atLeast }) => formatValue(value, unit, atLeast));
        return [`${scenario} ${now.variant}: ${now.figure}`, first.commit, ...values];
      }),
  );
  return { head: ['figure', 'comparable since', 'then', 'now'], rows };
}

export async function historyPage(histories: readonly History[], notes: readonly string[]): Promise<string> {
  const sections = histories.map(async (history) => {
    const { scenario, commits } = history;
    const reasons = commits.map(({ commit, on, reason }) => html`<li>${commit}, ${on}: ${shorten(reason, 300)}</li>`);
    return html`${await Promise.all(historyCharts(history).map(staticChartFigure))}
<details><summary>${scenario}: the reasons for ${countWithNoun(commits.length, 'baseline')}</summary><ul>${reasons}</ul>
</details>`;
  });
  return staticPageWithHeader(
    "How have the gate's figures changed?",
    html`<p>A point is the mean over the seeds, with its 95 % interval; a triangle is a lower bound. A line breaks where
the scenario or evenkeel's model changed.</p>${await Promise.all(sections)}
<h2>Then and now</h2>${studyTable(historyTable(histories))}${notes.map((note) => html`<p>${note}</p>`)}`,
  );
}

function historyCharts({ scenario, commits, points: all }: History): StudyChart[] {
  const steps = commits.map(({ commit }) => commit);
  const lines = [...new Set(all.map(({ variant }) => variant))];
  return [...new Map(all.map((point) => [point.figure, point])).values()].map(({ figure, label, unit }) => {
    const points = all
      .filter((point) => point.figure === figure && point.unit === unit)
      .map((point) => ({ ...point, step: point.commit, line: point.variant }));
    return {
      title: `${scenario}: ${label}`,
      caption: `Accepted from ${commits[0]?.on} to ${commits.at(-1)?.on}.`,
      spec: (widthPx) => trendSpec({ over: 'commit', steps, lines, unit, points }, widthPx),
    };
  });
}
