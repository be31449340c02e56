import type { ComparisonFacts } from '../../../sim/notices/comparison.ts';
import {
  capitalised,
  countWithNoun,
  formatBytes,
  formatList,
  formatMs,
  formatName,
  formatShortList,
  labelInSentence,
  shorten,
} from '../format.ts';

export function describeValidityWarning(warning: ComparisonFacts['proviso']): string {
  const { variant, variants, seed, allVariants, allSeeds } = warning;
  const names = (some: readonly string[]) =>
    formatShortList(
      some.map((name) => formatName(name)),
      5,
    );
  const under = variants.length === allVariants ? '' : ` under ${names(variants)}`;
  const run = [allVariants > 1 && `variant ${formatName(variant)}`, allSeeds > 1 && `seed ${seed}`].filter(Boolean);
  const alike = variants.length > 1 ? `; likewise ${under === '' ? 'the others' : names(variants.slice(1))}` : '';
  const example = run.length === 0 ? '' : ` (${run.join(', ')}${alike})`;
  switch (warning.kind) {
    case 'stuck':
      if (warning.isRefusal) return `${capitalised(shorten(warning.why, 320))}${example}`;
      return `Repair or rebalancing never finishes${example}: ${shorten(warning.why, 320)}`;
    case 'copying':
      return (
        `Repair or rebalancing was unfinished when the run ended${example}: ` +
        `${shorten(warning.why, 320)}. Raise \`convergeWithin\` to see its end`
      );
    case 'refused':
      return `Metadata refused "${shorten(warning.order, 80)}"${example}: ${shorten(warning.why, 320)}`;
    case 'crowded': {
      const { partitions, most, before, level, isFatal } = warning;
      const where = `${level === 'host' ? 'on' : 'in'} one ${level}`;
      const harm = isFatal ? `, so the loss of that ${level} would lose data` : '';
      if (before === undefined) return describeCopiesTogether(warning) + example;
      const found = `${countWithNoun(partitions, 'partition')} ended with too many replicas ${where}`;
      return `${found}: up to ${most}, against ${before} at the start${harm}${example}`;
    }
    case 'without-fault':
      return `Of ${formatBytes(warning.allBytes)} moved, ${formatBytes(warning.bytes)} is not due to faults${example}`;
    case 'bound':
    case 'absent': {
      const where = warning.isExample ? ` (${run.join(', ')})` : '';
      const what = `${warning.kind === 'bound' ? 'Only a lower bound' : 'No sample'} of`;
      return `${what} ${formatList(warning.labels.map(labelInSentence))}${under}: ${shorten(warning.why, 320)}${where}`;
    }
    case 'scouted':
      return `"hottest" is the busiest node under ${formatName(warning.scout)}, and may be less busy${under}`;
    case 'other-targets': {
      const theirs = `"${shorten(warning.rivalLine, 80)}" under ${formatName(warning.rival)}`;
      return `Faults hit different nodes: "${shorten(warning.line, 80)}"${example}, but ${theirs}`;
    }
    case 'other-length': {
      const lengths = `${formatMs(warning.longestMs)} in place of ${formatMs(warning.ms)}${example}`;
      return `The table compares availability over the longest run of each seed: ${lengths}`;
    }
  }
}

export function describeCopiesTogether({
  level,
  partitions,
  most,
  isFatal,
}: {
  level: string;
  partitions: number;
  most: number;
  isFatal: boolean;
}): string {
  return (
    `In ${countWithNoun(partitions, 'partition')}, up to ${most} copies share a ${level}, although other ` +
    `${level}s have room${isFatal ? `. The loss of that ${level} would lose data` : ''}`
  );
}
