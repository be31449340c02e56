import { momentWord } from '../../../sim/units.ts';
import { counted, formatBytes, formatMs, formatPercent, shorten } from '../../answer/format.ts';
import { type Html, html } from '../html.ts';
import type { Film } from './film.ts';
import { describeState, type SceneNode, sceneAt } from './scene.ts';

const MAX_DECISIONS = 2;

/**
 * The card of a selected node at one time: its state, its busiest keys, decisions about it, and the command that
 * replays the run to that time.
 */
export function nodeCard(film: Film, index: number, atMs: number): Html | null {
  const scene = sceneAt(film, atMs);
  const node = scene.nodes[index];
  if (node === undefined) return null;
  const { hotspot, storedBytes } = node;
  const hasKeys = film.nodes[index]?.isData && film.keys.length > 0;
  const facts = [
    describeState(node),
    storedBytes !== null && storedBytes > 0 && `holds about ${formatBytes(storedBytes)}`,
    hotspot && `hot${hotspot.cause && ` from ${hotspot.cause}`}`,
    ...node.faults.map(({ line }) => line),
  ];
  return html`<p><b>${shorten(node.name)}</b> under ${shorten(film.variant)}: ${facts.filter(Boolean).join('; ')}.</p>
<div class="columns">${hasKeys && keyList(film, node, atMs)}${decisionList(film, node, atMs)}</div>
<pre>${film.command}${film.canStop && ` --at ${momentWord(film.windowAtMs ?? atMs)}`}</pre>`;
}

function keyList(film: Film, { id }: SceneNode, atMs: number): Html {
  const window = film.keys.findLast(({ startMs }) => startMs <= atMs);
  if (window === undefined) return titledList('Keys', ['The record holds none of this time.']);
  const title = `Keys, ${formatMs(window.startMs)} to ${formatMs(window.endMs)}`;
  const found = window.nodes.find((node) => node.id === id);
  if (found === undefined)
    return titledList(title, [
      window.isWhole ? 'It got no request.' : 'The page holds those of the busiest nodes only.',
    ]);
  return titledList(
    `${title}, of ${counted(found.requests, 'request')}`,
    found.keys.map(([key, requests]) => html`<code>${key}</code> ≥\u202f${formatPercent(requests / found.requests)}`),
  );
}

function decisionList(film: Film, { index }: SceneNode, untilMs: number): Html | null {
  if (film.decisions.length === 0) return null;
  const own = film.decisions.filter(({ nodes }) => nodes.includes(index));
  const line = ({ atMs, text }: (typeof own)[number]) => `${formatMs(atMs)}: ${text}`;
  const past = own.filter(({ atMs }) => atMs <= untilMs).slice(-MAX_DECISIONS);
  const next = own.find(({ atMs }) => atMs > untilMs);
  const { decisionsUntilMs } = film;
  const isCut = decisionsUntilMs !== null && decisionsUntilMs < untilMs;
  return titledList('Decisions about it', [
    ...past.map(line),
    ...(isCut
      ? [`The page holds none after ${formatMs(decisionsUntilMs)}.`]
      : past.length === 0
        ? ['None so far.']
        : []),
    ...(next !== undefined && past.length < MAX_DECISIONS ? [`Next, at ${line(next)}`] : []),
  ]);
}

function titledList(title: string, items: readonly (Html | string)[]): Html {
  return html`<div><small>${title}</small><ul>${items.map((item) => html`<li>${item}</li>`)}</ul></div>`;
}
