import { definitionOf, type FigureDefinition, type FigureSubject } from './figures.ts';

/** Patterns that guess a custom figure's subject from its name, since users declare none. The first match counts. */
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

/**
 * Returns a built-in figure's definition, or a guess from a custom figure's name. Never infer a cause from the guess.
 */
export function likelyDefinition(figure: string): Partial<FigureDefinition> {
  const builtIn = definitionOf(figure);
  return builtIn.subject ? builtIn : (HINTS.find(([pattern]) => pattern.test(figure))?.[1] ?? {});
}

export function likelySubject(figure: string): FigureSubject {
  return likelyDefinition(figure).subject ?? 'other';
}
