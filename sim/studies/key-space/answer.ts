import { basename } from 'node:path';
import { capitalised, formatMs, formatNumber, formatPercent, uncapitalised } from '../../../reports/answer/format.ts';
import { firstFittingHeadline } from '../../../reports/answer/headline.ts';
import { line } from '../../../reports/answer/lines.ts';
import { describeAccessPattern, formatKey, formatKeyPrefixOrRange } from '../../../reports/answer/messages/hotspot.ts';
import type { StudyReport } from '../../../reports/answer/study.ts';
import { keyHeatmapChart } from '../../../reports/charts/key-map.ts';
import { quoteForShell } from '../../base/shell.ts';
import { commandLine } from '../../installation.ts';
import type { mapTrace } from '../../traffic/key-space/map-trace.ts';

type MappedTrace = Awaited<ReturnType<typeof mapTrace>>;

const KINDS = {
  key: { label: 'hot key', scenario: 'hot-spot' },
  prefix: { label: 'hot prefix', scenario: 'hot-range' },
  range: { label: 'hot range', scenario: 'hot-range' },
  tail: { label: 'sequential writes', scenario: 'sequential-keys' },
};

/** With fewer requests, a real hot spot may not stand out from chance. */
const MIN_REQUESTS = 600;

/**
 * The `compare` commands that try remedies for the hot spots found. `flags` are the options with which the log was
 * read.
 */
export function mitigationCommands({ origin, keyMap }: MappedTrace, flags: readonly string[]): string[] {
  const scenarios = new Set(keyMap.patterns.map(({ kind }) => KINDS[kind].scenario));
  const trace = ['--trace', origin.path, ...flags].map(quoteForShell).join(' ');
  return Array.from(scenarios, (scenario) => `${commandLine('compare')} ${scenario} ${trace}`);
}

export function keySpaceStudy(mapped: MappedTrace, remedies: readonly string[], command: string): StudyReport {
  const { origin, requests, keyMap } = mapped;
  const { patterns, sampledShare, durationMs } = keyMap;
  const leading = patterns.filter(({ kind }, i) => patterns.findIndex((other) => other.kind === kind) === i);
  const isFew = requests < MIN_REQUESTS;
  const none = isFew
    ? `Too few requests to tell: ${requests}`
    : 'No hot key, hot prefix or sequential writes stand out';
  const described = leading.map(describeAccessPattern);
  const kinds = `Found: ${leading.map(({ kind }) => KINDS[kind].label).join(', ')}`;
  const headline = described[0] === undefined ? none : firstFittingHeadline(described[0], kinds);
  const lines = [
    ...described.filter((sentence) => sentence !== headline).map((sentence) => line('where', uncapitalised(sentence))),
    ...(patterns.some(({ kind }) => kind !== 'key')
      ? [line('doubt', 'hot prefixes, ranges and sequential writes hurt only a store that keeps its keys in order')]
      : []),
    ...(leading.length === 0 && !isFew
      ? [line('doubt', 'the whole log was counted; brief hotspots would show in the picture')]
      : []),
  ];
  const rows = patterns.map((each) => [
    formatKeyPrefixOrRange(each),
    KINDS[each.kind].label,
    formatPercent(each.share),
  ]);
  const sampled = sampledShare < 1 ? `; shares are estimated from one in ${1 / sampledShare}` : '';
  return {
    question: `Which keys of ${formatKey(basename(origin.path))} are hot?`,
    headline,
    lines: lines.slice(0, 2),
    sentence: described.join('. ') || none,
    table: {
      head: ['keys', 'pattern', 'requests'],
      rows: rows.length > 0 ? rows : [['all', 'none', formatPercent(1)]],
    },
    picture: keyHeatmapChart(keyMap, 'Keys against time'),
    notices: origin.notices,
    more: [
      ...lines.slice(2).map(({ text }) => capitalised(text)),
      `${formatNumber(requests, 16)} requests in ${formatMs(durationMs)}, without lists${sampled}`,
      'Nothing was simulated. Requests are counted, not their bytes, and only keys that the log touches are known',
    ],
    next: remedies,
    command,
  };
}
