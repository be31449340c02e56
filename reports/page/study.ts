import { withNoBreakUnits } from '../answer/format.ts';
import { answerOfStudy, type StudyChart, type StudyReport } from '../answer/study.ts';
import { staticDocument } from './document/style.ts';
import { allReportsLink, topBar } from './document/top-bar.ts';
import { diskFillPicture } from './first-screen/fills.ts';
import { answerLinesHtml, sentenceHtml } from './first-screen/lines.ts';
import { keyFiguresHtml, studyRankingTable } from './first-screen/study-figures.ts';
import { type Html, html, rawHtml } from './html.ts';
import { summaryJsonScript } from './index-page.ts';
import { studyTable } from './study-table.ts';

export const PHONE_WIDTH_PX = 368;
/** The two widths at which a study's picture is drawn, so that its labels stay legible on a phone. */
const WIDTHS_PX = { desktop: 830, phone: PHONE_WIDTH_PX };
/** A table with more columns than this does not fit beside the picture. */
const MAX_COLUMNS_BESIDE = 3;

/** Renders a study as a self-contained page without scripts, in the style of a report. `index` is a URL. */
export async function studyPage(study: StudyReport, index?: string): Promise<string> {
  const sections = Object.entries(await sectionsOf(study)).flatMap(([title, content]) =>
    content === null ? [] : { title, id: title.toLowerCase(), content },
  );
  const links = [{ title: 'Answer', id: 'answer' }, ...sections].map(
    ({ title, id }, i) => html`<a href="#${id}" aria-current="${String(i === 0)}">${title}</a>`,
  );
  const verdict = answerOfStudy(study).headline;
  return staticDocument(
    study.question,
    html`${topBar(html`${links}${allReportsLink(index)}`)}<main class="study-page">${await firstScreen(study)}
${sections.map(({ id, content }) => html`<section id="${id}">${content}</section>`)}</main>
<footer>Written by evenkeel. <code>result.json</code> beside this page has its figures.
${allReportsLink(index)}</footer>
${summaryJsonScript({ scenario: study.subject ?? '', question: study.question, verdict })}`,
  );
}

/** A study's first screen: the question and the answer, then the key figures and notes beside the picture. */
async function firstScreen(study: StudyReport): Promise<Html> {
  const { question, subject, table, picture, disks = [], ranking } = study;
  const { headline, lines, notes } = answerOfStudy(study);
  const isBeside = table.head.length <= MAX_COLUMNS_BESIDE;
  const figures = html`${keyFiguresHtml(study.keyFigures)}${ranking && studyRankingTable(ranking)}`;
  const items = notes.map(({ text }) => html`<li>${sentenceHtml(text)}</li>`);
  const pictures = html`${disks.length > 0 && diskFillPicture(html`<b>How full each disk gets</b>`, disks)}
${picture && (await staticChartFigure(picture))}`;
  return html`<header class="page" id="answer"><p class="eyebrow">${subject}</p>
<h1>${question}</h1>
<p class="answer">${withNoBreakUnits(headline)}</p>
${answerLinesHtml(lines, () => 'figures')}
<div class="first" id="figures"><div>${figures}${isBeside && studyTable(table)}</div>
<div class="picture">${pictures}</div>
${items.length > 0 && html`<ul class="details">${items}</ul>`}</div>
${!isBeside && studyTable(table)}</header>`;
}

async function sectionsOf(study: StudyReport): Promise<Record<string, Html | null>> {
  const { details = [], more = [], steps = [], next = [], command } = study;
  const limits = answerOfStudy(study).details.map(({ text }) => text);
  const commands = [...steps, ...(next.length === 0 ? [] : [{ title: 'Try remedies', lines: next }])];
  const parts = await Promise.all(
    details.map(async (part) =>
      'spec' in part ? staticChartFigure(part) : html`<div><h2>${part.title}</h2>${studyTable(part)}</div>`,
    ),
  );
  if (more.length > 0) parts.unshift(html`<div><h2>What else was found</h2>${sentenceList('findings', more)}</div>`);
  return {
    Steps: commands.length === 0 ? null : html`${commands.map(({ title, lines }) => commandBlock(title, lines))}`,
    Details: parts.length === 0 ? null : html`<div class="parts">${parts}</div>`,
    Method: html`${limits.length > 0 && html`<h2>Method and limits</h2>${sentenceList('notes', limits)}`}
${commandBlock('Repeat it', [command])}`,
  };
}

function sentenceList(kind: string, sentences: readonly string[]): Html {
  return html`<ul class="${kind}">${sentences.map((sentence) => html`<li>${sentenceHtml(sentence)}</li>`)}</ul>`;
}

function commandBlock(title: string, lines: readonly string[]): Html {
  return html`<h2>${title}</h2><pre class="study">${lines.join('\n')}</pre>`;
}

export async function staticChartFigure({ title, caption, spec }: StudyChart): Promise<Html> {
  // The chart libraries take half a second to load, which must not delay the start of a command.
  const { drawAtWidth } = await import('./figures/draw.ts');
  const drawn = await Promise.all(
    Object.entries(WIDTHS_PX).map(
      async ([name, px]) => html`<div class="${name}">${rawHtml(await drawAtWidth(spec(px), px, title))}</div>`,
    ),
  );
  return html`<figure class="study"><h2>${title}</h2><p class="look">${caption}</p>${drawn}</figure>`;
}
