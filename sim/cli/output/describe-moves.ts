import { styleText } from 'node:util';
import { formatValue, labelInSentence, shorten } from '../../../reports/answer/format.ts';
import { wrapText } from '../../../reports/export/terminal.ts';
import type { EarlyMoves } from '../../experiment/runner/early-moves.ts';
import { definitionOf } from '../../record/schema.ts';

type Figures = NonNullable<EarlyMoves['figures']>;

const TOTALS = ['bytesMoved', 'timeToBalanceMs', 'timeToFullRedundancyMs'];
const MAX_NAME_LENGTH = 32;

/** Describes the moves of one seed's running trials: a heading, and a paragraph for each variant. */
export function describeEarlyMoves(trials: readonly EarlyMoves[], width: number): string[] {
  if (trials[0] === undefined) return [];
  const mayBeSlowed = trials.some(({ isThrottled, figures }) => !isThrottled && figures?.['bytesMoved']?.value);
  const condition = mayBeSlowed ? '; the store may still throttle the moves' : '';
  const heading = `Provisional: seed ${trials[0].seed}${condition}`;
  const paragraphs = trials.map(({ variant, isThrottled, figures }) => {
    const clauses = [
      isThrottled ? 'the store throttles the moves' : [],
      figures ? describeFigures(figures) : [],
    ].flat();
    const name = styleText('bold', shorten(variant, MAX_NAME_LENGTH));
    // The name hangs out to the left of the other lines.
    return wrapText(`${name}: ${clauses.join('\n')}`, width, '    ').slice(2);
  });
  return [wrapText(styleText('yellow', heading), width), ...paragraphs].flatMap((text) => text.split('\n'));
}

function describeFigures(figures: Figures): string[] {
  // Figures of half the job would make it look quick, and the disks empty.
  if (TOTALS.some((name) => figures[name]?.atLeast)) return ['the moves stop short, or do not finish'];
  const totals = figures['bytesMoved']?.value
    ? TOTALS.flatMap((name) => describeTotal(name, figures))
    : ['no data moves'];
  return [totals.join(', '), ...describeFullestDisk(figures)];
}

function describeTotal(name: string, figures: Figures): string[] {
  const { label = name, unit = 'count' } = definitionOf(name);
  const value = figures[name]?.value;
  return value ? [`${labelInSentence(label)} ${formatValue(value, unit)}`] : [];
}

function describeFullestDisk({ fullestDisk, peakDiskFill }: Figures): string[] {
  if (fullestDisk?.value == null) return [];
  const end = formatValue(fullestDisk.value, 'fraction');
  const peak = formatValue(peakDiskFill?.value ?? fullestDisk.value, 'fraction');
  return [`fullest disk ${end} at the end${peak === end ? '' : `, ${peak} at its peak`}`];
}
