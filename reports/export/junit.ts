import junit, { type Builder, type TestCase, type TestSuite } from 'junit-report-builder';
import { answerOf, describeInterruption } from '../compare/answer.ts';
import { describeUnmet } from '../compare/expectations.ts';
import { formatSeeds, formatValue } from '../compare/format.ts';
import { describeUndecided } from '../compare/race.ts';
import type { Scorecard } from '../compare/scorecard.ts';
import { formatMiss } from '../compare/verdict.ts';

/** Comparisons as JUnit XML: a suite for each scenario, and a case for each check and objective of each variant. */
export function comparisonJunit(cards: readonly Scorecard[]): string {
  const report = junitReport('evenkeel compare');
  for (const card of cards) {
    const suite = report.testSuite().name(card.scenario);
    const caseOf = (variant: string, name: string) => testCase(suite, `${card.scenario}.${variant}`, name);
    testCase(suite, card.scenario, 'answer').standardOutput(
      [answerOf(card).sentence, ...describeUndecided(card)].join('\n'),
    );
    for (const sentence of describeInterruption(card))
      testCase(suite, card.scenario, 'runs').error(sentence, 'interrupted', sentence);
    for (const { variant, failure } of card.broken) caseOf(variant, 'runs').error(failure, 'failed', failure);
    for (const unmet of card.expectations.unmet)
      fail(caseOf(unmet.variant, 'expectation'), describeUnmet(unmet), 'expectation');
    for (const { variant, id, kind, held, violatedSeeds, expectedSeeds, detail, witness } of card.checks) {
      const test = caseOf(variant, id);
      if (violatedSeeds.length > 0) fail(test, `violated on ${formatSeeds(violatedSeeds)}: ${detail} ${witness}`, kind);
      else if (held + expectedSeeds.length === 0) test.skipped();
    }
    for (const slo of card.slos) {
      const { variant, label, unit, min, max, failedSeeds, metSeeds } = slo;
      const limit = (words: string, value: number | null) =>
        value === null ? '' : ` ${words} ${formatValue(value, unit)}`;
      const test = caseOf(variant, `${label}${limit('at least', min)}${limit('at most', max)}`);
      if (failedSeeds.length > 0)
        fail(test, `missed on ${formatSeeds(failedSeeds)}: at worst ${formatMiss(slo)}`, 'objective');
      else if (metSeeds === 0) test.skipped();
    }
  }
  return report.build();
}

export function junitReport(name: string): Builder {
  // The package's types promise a module with a default export; what is there is the builder itself.
  return (junit as unknown as Builder).newBuilder().name(name);
}

/** GitLab wants a time of each case; judging a figure takes none. */
export function testCase(suite: TestSuite, className: string, name: string): TestCase {
  return suite.testCase().className(className).name(name).time(0);
}

/** GitLab shows the element's text, other tools its message, so both hold the reason. */
export function fail(test: TestCase, reason: string, type: string): void {
  test.failure(reason, type).stacktrace(reason);
}
