import { definitionOf, type FigureDefinition, type FigureSubject } from './figures.ts';

/** Users do not declare what their figures are about, so a name is the only hint. The first match counts. */
const HINTS: readonly (readonly [RegExp, Partial<FigureDefinition>])[] = [
  [/p99(?!\d)/i, { subject: 'latency', quantile: 0.99 }],
  [/P\d+Ms$/, { subject: 'latency' }],
  [/fail|error|unknown|availab/i, { subject: 'losses' }],
  [/PeakToMean$/, { subject: 'load', isPeak: true }],
  [/peak|imbalance|hotspot/i, { subject: 'load' }],
  [/move|churn/i, { subject: 'moves' }],
  [/redundan|under|repair/i, { subject: 'redundancy' }],
  [/goodput|throughput/i, { subject: 'goodput' }],
];

/** The definition of a built-in figure, or what a custom figure's name suggests. No cause may rest on it. */
export function likelyDefinition(figure: string): Partial<FigureDefinition> {
  const builtIn = definitionOf(figure);
  return builtIn.subject ? builtIn : (HINTS.find(([pattern]) => pattern.test(figure))?.[1] ?? {});
}

export function likelySubject(figure: string): FigureSubject {
  return likelyDefinition(figure).subject ?? 'other';
}
