import { XMLBuilder } from 'fast-xml-parser';

export interface TestProblem {
  readonly message: string;
  readonly type: string;
}

export interface TestCase {
  readonly className: string;
  readonly name: string;
  readonly failure?: TestProblem | undefined;
  readonly error?: TestProblem | undefined;
  /** Why the test case was skipped. */
  readonly skipped?: string | false;
  readonly output?: string;
}

export interface TestSuite {
  readonly name: string;
  readonly cases: readonly TestCase[];
}

const builder = new XMLBuilder({
  ignoreAttributes: false,
  attributeNamePrefix: '$',
  format: true,
  suppressEmptyNode: true,
  suppressBooleanAttributes: false,
});

/** The characters that XML 1.0 forbids, even as character references. */
const FORBIDDEN = /[^\t\n\r\u0020-\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu;

/** Reporters parse the time of each suite and case. Judging takes none that could be measured. */
const TIME = 0;

export function junitDocument(name: string, suites: readonly TestSuite[]): string {
  const all = suites.flatMap(({ cases }) => cases);
  const testsuite = suites.map((suite) => ({ ...suiteTotals(suite), testcase: suite.cases.map(caseElement) }));
  const testsuites = { ...suiteTotals({ name, cases: all }), testsuite };
  return builder.build({ '?xml': { $version: '1.0', $encoding: 'UTF-8' }, testsuites }).replace(FORBIDDEN, '');
}

function suiteTotals({ name, cases }: TestSuite) {
  const count = (field: keyof TestCase) => cases.filter((each) => each[field]).length;
  return {
    $name: name,
    $tests: cases.length,
    $failures: count('failure'),
    $errors: count('error'),
    $skipped: count('skipped'),
    $time: TIME,
  };
}

function caseElement({ className, name, failure, error, skipped, output }: TestCase) {
  return {
    $classname: className,
    $name: name,
    $time: TIME,
    failure: failure && problemElement(failure),
    error: error && problemElement(error),
    skipped: skipped ? reasonElement(skipped) : undefined,
    'system-out': output,
  };
}

function problemElement({ message, type }: TestProblem) {
  return { ...reasonElement(message), $type: type };
}

/** GitLab shows the element's text, other tools its message, so both hold the reason. */
function reasonElement(reason: string) {
  return { $message: reason, '#text': reason };
}
