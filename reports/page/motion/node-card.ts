import { formatCallTime } from '../../../sim/base/units.ts';
import {
  countWithNoun,
  formatBytes,
  formatMs,
  formatPercent,
  formatShortList,
  formatTimeOn,
  shorten,
} from '../../answer/format.ts';
import { type Html, html } from '../html.ts';
import { type AnimationClip, frameIndexAt, type PlayerPosition } from './clip.ts';
import type { DataAnimation } from './data-animation.ts';
import { columnsInFrame, nodeMovesSoFar } from './data-panel.ts';
import type { RunAnimation } from './run-animation.ts';
import { clusterFrameAt, describeStateAndLoad, type FrameNode } from './scene.ts';

const MAX_DECISIONS = 2;
const MAX_PARTNERS = 5;

/**
 * The details box of a selected node at one time: its load and busiest keys, or its data and moves; decisions about it;
 * and the command that replays the run to that time.
 */
export function nodeCard(animation: RunAnimation, id: string, { subject, atMs }: PlayerPosition): Html | null {
  const node = clusterFrameAt(animation, atMs).nodes.find((each) => each.id === id);
  const details =
    subject === 'data' && animation.data
      ? dataFacts(animation.data, animation, id, atMs)
      : node && loadFacts(animation, node, atMs);
  if (details === undefined) return null;
  const stopMs = animation.clock === 'run' ? Math.round(atMs) : atMs;
  return html`<p><b>${shorten(details.name)}</b> under ${shorten(animation.variant)}: ${details.facts}.</p>
<div class="lists">${details.list}${node && decisionList(animation, node, atMs)}</div>
<pre>${animation.command}${animation.canStop && ` --at ${formatCallTime(stopMs)}`}</pre>`;
}

function loadFacts(animation: RunAnimation, node: FrameNode, atMs: number) {
  const { name, hotspot, faults, id } = node;
  const facts = [
    describeStateAndLoad(node),
    hotspot && `hot${hotspot.cause && ` (${hotspot.cause})`}`,
    ...faults.map(({ line }) => line),
  ];
  const hasKeys = animation.keys.some(({ nodes }) => nodes.some((each) => each.id === id));
  return { name, facts: facts.filter(Boolean).join('; '), list: hasKeys ? keyList(animation, node, atMs) : null };
}

function dataFacts(data: DataAnimation, clip: AnimationClip, id: string, atMs: number) {
  const column = columnsInFrame(data, frameIndexAt(clip, atMs)).find((each) => each.id === id);
  if (column === undefined) return undefined;
  const moves = nodeMovesSoFar(clip, id, atMs);
  const partners = (side: 'from' | 'to') => {
    const byPartner = Map.groupBy(
      moves.filter((move) => move[side] !== id),
      (move) => move[side],
    );
    const totals = Array.from(byPartner, ([other, own]) => ({
      name: shorten(data.nodes.find((node) => node.id === other)?.name ?? other, 24),
      bytes: own.reduce((sum, { bytes }) => sum + bytes, 0),
    })).sort((a, b) => b.bytes - a.bytes);
    const named = totals.map(({ name, bytes }) => `${name} (${formatBytes(bytes)})`);
    return named.length === 0 ? [] : `${side === 'from' ? 'From' : 'To'} ${formatShortList(named, MAX_PARTNERS)}`;
  };
  const { movesUntilMs } = clip;
  const isCut = movesUntilMs !== null && movesUntilMs < atMs;
  const lines = [
    partners('from'),
    partners('to'),
    isCut ? `The page holds none after ${formatTimeOn(clip.clock, movesUntilMs)}.` : [],
  ].flat();
  const list = titledList('Moves begun so far', lines.length === 0 ? ['None.'] : lines);
  return { name: column.name, facts: column.facts, list };
}

function keyList(animation: RunAnimation, { id }: FrameNode, atMs: number): Html {
  const window = animation.keys.findLast(({ startMs }) => startMs <= atMs);
  if (window === undefined) return titledList('Keys', ['The record holds none of this time.']);
  const title = `Keys, ${formatMs(window.startMs)} to ${formatTimeOn(animation.clock, window.endMs)}`;
  const found = window.nodes.find((node) => node.id === id);
  if (found === undefined)
    return titledList(title, [
      window.isWhole ? 'It got no request.' : 'The page holds those of the busiest nodes only.',
    ]);
  return titledList(
    `${title}, of ${countWithNoun(found.requests, 'request')}`,
    found.keys.map(([key, requests]) => html`<code>${key}</code> ≥\u202f${formatPercent(requests / found.requests)}`),
  );
}

function decisionList(animation: RunAnimation, { id }: FrameNode, untilMs: number): Html | null {
  if (animation.decisions.length === 0) return null;
  const own = animation.decisions.filter(({ nodes }) => nodes.includes(id));
  const line = ({ atMs, text }: (typeof own)[number]) => `${formatMs(atMs)}: ${text}`;
  const past = own.filter(({ atMs }) => atMs <= untilMs).slice(-MAX_DECISIONS);
  const next = own.find(({ atMs }) => atMs > untilMs);
  const { decisionsUntilMs } = animation;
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
