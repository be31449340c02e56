import { XMLParser } from 'fast-xml-parser';
import { expect, it } from 'vitest';
import { junitDocument } from './junit-xml.ts';

it('keeps a user’s text as text, and drops what XML cannot hold', () => {
  const text = '"a" <b> & ]]> 😀';
  const cases = [{ className: 'true', name: text, failure: { message: `${text}\u0000\u001b`, type: 'objective' } }];
  const xml = junitDocument('all', [{ name: 'suite', cases }]);
  const parser = new XMLParser({ ignoreAttributes: false, attributeNamePrefix: '' });
  expect(parser.parse(xml, true).testsuites).toMatchObject({
    failures: '1',
    testsuite: { testcase: { classname: 'true', name: text, failure: { message: text, '#text': text } } },
  });
});
