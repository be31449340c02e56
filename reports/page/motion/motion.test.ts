import { describe, expect, it } from 'vitest';
import type { RunRecord } from '../../../sim/record/schema.ts';
import { heatLevel, SHARE_STEPS } from '../../charts/run-map/heat-scale.ts';
import { findIncident } from '../../compare/statistics/harm/incident.ts';
import { incident } from '../../testdata/incidents.ts';
import { type SyntheticOptions, syntheticComparison } from '../../testdata/synthetic.ts';
import { swatchLegendHtml } from './legend.ts';
import { animationModeForFigure, defaultPlayheadMs, initialPlayerPosition } from './moments.ts';
import { nodeCard } from './node-card.ts';
import { animationOf, type RunAnimation } from './run-animation.ts';
import { clusterFrameAt } from './scene.ts';
import { clusterPlayerHtml, timeDependentParts } from './stage.ts';
import { layOutTiles } from './tile-layout.ts';

function recorded(options: SyntheticOptions = {}): RunRecord {
  const [record] = syntheticComparison({ variants: ['p2c'], seeds: 1, buckets: 60, ...options }).records;
  if (record === undefined) throw new Error('no record');
  return record;
}

const record = recorded();
const animation = animationOf(record);
const drawn = (atMs: number, ...animations: RunAnimation[]) =>
  clusterPlayerHtml(
    animations.map((each) => ({ film: each, role: '' })),
    { subject: 'load', atMs },
  ).text;

describe('the picture of the cluster', () => {
  it('shows loads, queues, faults and moves as the record has them', () => {
    const { nodes, moves, p99Ms } = clusterFrameAt(animation, 72_500);
    expect(nodes.map(({ id, busyPercent, queue }) => [id, busyPercent, queue])).toEqual(
      record.nodes
        .filter(({ role }) => role === 'data')
        .map(({ id, series }) => [
          id,
          Math.round(100 * (series.utilisation[14] ?? 0)),
          Math.round(series.queueMean[14] ?? 0),
        ]),
    );
    expect(p99Ms).toBe(record.operations.find(({ op }) => op === 'get')?.series.p99Ms[14]);
    const open = record.ledger.entries.filter(({ startMs, endMs }) => startMs < 75_000 && (endMs ?? 0) > 70_000);
    expect(open.length).toBeGreaterThan(0);
    expect(moves.map(({ to }) => to)).toEqual(open.map(({ to }) => to));
    expect(drawn(72_500, animation)).toContain('data-3: down, crash');
    expect(drawn(2_500, animation)).not.toContain(': down');
  });

  it('marks a host as crashed only if all its disks are', () => {
    const large = recorded({ dataNodes: 48, buckets: 16 });
    const nodes = large.nodes.map((node) => ({
      ...node,
      zone: 'a',
      rack: 'r1',
      host: `h${Number(node.id.slice(5)) >> 1}`,
    }));
    const crashed = (...targets: string[]) => {
      const faults = record.faults.filter(({ kind }) => kind === 'crash').map((each) => ({ ...each, targets }));
      return drawn(72_500, animationOf({ ...large, nodes, faults }));
    };
    expect(crashed('data-2')).toMatch(/<title>h1: [^<]*, 1\/2 crash</);
    expect(crashed('data-2', 'data-3')).toMatch(/<title>h1: [^<]*, crash</);
  });

  it.each([
    [12, 'node', 12],
    [96, 'host', 24],
    [480, 'rack', 15],
  ])('draws %i nodes by %s, each once and within the first screen', (dataNodes, tileOf, count) => {
    const large = recorded({ dataNodes, buckets: 2, calm: true });
    const nodes = large.nodes
      .filter(({ role }) => role === 'data')
      .map((node, i) => ({ ...node, zone: `z${(i >> 5) % 3}`, rack: `r${Math.floor(i / 96)}`, host: `h${i >> 2}` }));
    const grouped = animationOf({ ...large, nodes });
    const { blocks, heightPx } = layOutTiles(grouped.blocks, 400, 306);
    const tiles = blocks.flatMap((block) => block.tiles);
    expect([grouped.tileOf, tiles.length]).toEqual([tileOf, count]);
    expect(tiles.flatMap((tile) => tile.nodes).sort((a, b) => a - b)).toEqual([...nodes.keys()]);
    expect(Math.max(...tiles.map(({ box }) => box.x + box.width))).toBeLessThanOrEqual(400);
    expect(heightPx).toBeLessThan(320);
  });

  it('draws arrows only for the selected node', () => {
    const { moves } = clusterFrameAt(animation, 72_500);
    const own = moves.filter(({ from, to }) => [from, to].includes('data-1')).length;
    expect([own, moves.length > own]).toEqual([2, true]);
    const arrows = (subject: 'load' | 'data', id?: string) =>
      timeDependentParts([{ film: animation, role: '' }], { subject, atMs: 72_500 }, 800, id).panels.text.split(
        'class="arc ',
      ).length - 1;
    expect([arrows('load'), arrows('data'), arrows('load', 'data-1'), arrows('data', 'data-1')]).toEqual([
      0,
      0,
      own,
      own,
    ]);
  });

  it('colours a node by its utilisation alone, and marks a hotspot beside that', () => {
    const nodes = animation.nodes.map((node, i) => ({ ...node, busyPercent: [[100, 50][i] ?? 1] }));
    const page = drawn(0, {
      ...animation,
      nodes,
      states: [],
      hotspots: [{ startMs: 0, endMs: 1, node: 1, cause: '' }],
    });
    const levels = Array.from(page.matchAll(/<rect fill="var\(--h(\d)/g), ([, level]) => Number(level));
    expect(new Set(levels)).toEqual(new Set([1, 0.5, 0.01].map((share) => heatLevel(share, SHARE_STEPS))));
    expect(page.match(/data-hot="[^"]*"/g)).toEqual(['data-hot="data-2"']);
  });

  it('names the phases of the traffic on the timeline', () => {
    const trafficPhases = [{ kind: 'flash-crowd', load: 'sale', startMs: 30_000, endMs: 45_000 }];
    const page = drawn(0, animationOf({ ...record, faults: [], scenario: { ...record.scenario, trafficPhases } }));
    expect(page).toMatch(/class="phase"><rect class="band" x="10.00%" width="5.00%".*>flash crowd of sale</s);
  });

  it('draws gateways only if something happens to one', () => {
    const faults = record.faults.map((fault) => ({ ...fault, targets: ['gateway-1'] }));
    expect(drawn(0, animation)).not.toContain('gateway-1');
    expect(drawn(0, animationOf({ ...record, faults }))).toContain('gateway-1: ');
  });

  it('says where a run has ended, or its list of moves', () => {
    expect(drawn(200_000, animation, animationOf(recorded({ durationMs: 60_000 })))).toContain(
      'This run ended at 60 s',
    );
    const ledger = { ...record.ledger, entries: record.ledger.entries.slice(0, 1), omitted: 9 };
    const cut = animationOf({ ...record, ledger });
    expect(nodeCard(cut, 'data-1', { subject: 'data', atMs: 200_000 })?.text).toContain('holds none after 69 s');
  });

  it('draws a run without requests or keys', () => {
    const bare = animationOf({ ...record, operations: [], heat: undefined });
    expect(
      drawn(defaultPlayheadMs([bare], 'load'), bare) + nodeCard(bare, 'data-1', { subject: 'load', atMs: 0 })?.text,
    ).not.toMatch(/NaN|undefined|Infinity/);
  });
});

describe('an incident', () => {
  const { records } = incident({ hurt: { slow: 2_000, lost: 500 }, spared: {} }, { seeds: 1 });
  const animations = records.map((each) => animationOf(each, { incident: findIncident(records) }));

  it('is stacked for each variant, with its limit, and is where the picture opens', () => {
    const { atMs } = initialPlayerPosition(animations.toReversed(), 'peakToMean');
    const page = drawn(atMs, ...animations);
    expect(animations.map((each) => clusterFrameAt(each, atMs))).toMatchObject([
      { slow: 2_000, failed: 500, p99Ms: 1_000 },
      { slow: 0, failed: 0, p99Ms: 10 },
    ]);
    expect(page.match(/sent-\w+/g)).toEqual(['sent-good', 'sent-slow', 'sent-lost', 'sent-good']);
    expect(page).toMatch(/slow: get over 40\sms/);
  });

  it('leaves an older record its curve', () => {
    expect(drawn(0, animationOf(record, { incident: findIncident([record]) }))).not.toContain('sent-');
  });

  it('shows who leads metadata, and nobody between two terms', () => {
    const nodes = animation.nodes.slice(0, 3).map((node, i) => ({ ...node, id: `m${i}`, role: 'metadata' as const }));
    const leaders = [0, 3].map((frame, i) => ({
      atMs: frame * animation.frameMs,
      untilMs: (frame + 2) * animation.frameMs,
      node: `m${i}`,
    }));
    const withLeaders = { ...animation, nodes, leaders };
    const leaderIn = (frame: number) =>
      clusterFrameAt(withLeaders, frame * animation.frameMs).nodes.find((node) => node.isLeader)?.id;
    expect([0, 2, 4, 6].map(leaderIn)).toEqual(['m0', undefined, 'm1', undefined]);
  });
});

describe('the moment at which it rests', () => {
  const withP99 = (peaks: Record<number, number>): RunAnimation => ({
    ...animation,
    warmupMs: 20_000,
    clients: { ...animation.clients, failed: [], p99Ms: animation.clients.p99Ms.map((_, frame) => peaks[frame] ?? 10) },
  });

  it('is the slowest moment after warm-up, or within the selected event', () => {
    const slow = withP99({ 1: 9_000, 10: 900, 40: 500 });
    expect(defaultPlayheadMs([withP99({}), slow], 'load')).toBe(52_500);
    expect(defaultPlayheadMs([slow], 'load', { startMs: 100_000, endMs: 250_000 })).toBe(202_500);
  });

  it('follows the figure that decides', () => {
    const ofData = ['timeToFullRedundancyMs', 'timeToBalanceMs', 'ownedPeakToMean', 'bytesMoved', 'fullestDisk'];
    const ofLoad = ['putP99Ms', 'availability', 'busyPeakToMean', ''];
    expect([...ofLoad, ...ofData].filter((figure) => animationModeForFigure(figure) === 'data')).toEqual(ofData);
    const failing = {
      ...animation,
      clients: { ...animation.clients, failed: animation.clients.failed.map((_, i) => Number(i === 50)) },
    };
    expect(initialPlayerPosition([failing], 'availability')).toEqual({ subject: 'load', atMs: 252_500 });
  });

  it('is, for data, the end of the run or of the selected event', () => {
    expect(initialPlayerPosition([animation], 'bytesMoved')).toEqual({ subject: 'data', atMs: 300_000 });
    expect(defaultPlayheadMs([animation], 'data', { startMs: 60_000, endMs: 90_000 })).toBe(90_000);
  });
});

it('gives a node its own decisions, and the command that stops at the moment', () => {
  const about = (subject: string, atMs: number) => ({
    atMs,
    by: 'health',
    subject,
    chose: 'gray',
    why: 'slow',
    rejected: [],
  });
  const entries = [about('data-1', 1_000), about('data-10', 2_000), about('data-1', 90_000)];
  const decided = animationOf({ ...record, decisions: { entries, omitted: 0 } });
  const scorecard = nodeCard(decided, 'data-1', { subject: 'load', atMs: 12_500 })?.text;
  expect(scorecard).toContain('<li>1 s: health, data-1: gray; slow</li><li>Next, at 90 s');
  expect(scorecard).toContain(`${record.command} --at 12.5s`);
});

it('shows a mark in the colour of each variant, if it is drawn so', () => {
  const { text } = swatchLegendHtml({ gained: 'gained', fair: 'fair share' }, [], ['v0', 'v1']);
  expect(text.match(/mark-[^"]+/g)).toEqual(['mark-gained v0', 'mark-gained v1', 'mark-fair']);
});
