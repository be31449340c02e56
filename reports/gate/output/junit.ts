import { junitDocument, type TestCase } from '../../export/junit-xml.ts';
import type { GateReport, JudgedFigure, JudgedTrait } from '../result.ts';
import { describeFigure, describeTask, describeViolation } from '../words.ts';
import { describeTrait } from './trait-words.ts';

/**
 * The result as JUnit XML, with a suite for each scenario and a test case for each figure. A regression is a failure,
 * a figure that cannot be judged is an error, and one that is new, unclear or of an older model is skipped.
 */
export function junitXml({ figures, violated, wallClock, traits = [] }: GateReport): string {
  const scenarios = new Set([...violated, ...figures].map((row) => row.scenario));
  const suites = [...scenarios].map((name) => ({
    name,
    cases: [
      ...violated.filter((row) => row.scenario === name).map(violationCase),
      ...figures.filter((row) => row.scenario === name).map(figureCase),
    ],
  }));
  if (wallClock.length > 0) suites.push({ name: 'wall clock', cases: wallClock.map(taskCase) });
  if (traits.length > 0) suites.push({ name: 'traits', cases: traits.map(traitCase) });
  return junitDocument('evenkeel gate', suites);
}

function violationCase(violation: GateReport['violated'][number]): TestCase {
  const { scenario, variant, id, seed, kind } = violation;
  const failure = { message: describeViolation(violation), type: kind };
  return { className: `${scenario}.${variant}`, name: `${id}, seed ${seed}`, failure };
}

function figureCase(row: JudgedFigure): TestCase {
  const problem = { message: describeFigure(row), type: row.judgement };
  return {
    className: `${row.scenario}.${row.variant || 'all'}`,
    name: row.label || row.figure || 'comparison',
    failure: row.judgement === 'regressed' ? problem : undefined,
    error: row.judgement === 'cannot-judge' ? problem : undefined,
    skipped: row.isNew
      ? 'not compared: new since that revision'
      : ['not-comparable', 'unclear'].includes(row.judgement) && `not judged: ${problem.message}`,
    ...(row.judgement === 'accepted' && { output: `accepted: ${problem.message}` }),
  };
}

function taskCase(row: GateReport['wallClock'][number]): TestCase {
  const failure = row.judgement === 'regressed' ? { message: describeTask(row), type: row.judgement } : undefined;
  return { className: 'wall clock', name: row.task, failure, skipped: row.judgement === 'inconclusive' };
}

function traitCase(row: JudgedTrait): TestCase {
  const failure = row.judgement === 'regressed' ? { message: describeTrait(row), type: row.judgement } : undefined;
  return { className: `${row.scenario}.${row.variant}.${row.family}`, name: row.trait, failure };
}
