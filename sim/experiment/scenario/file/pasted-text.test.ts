import { expect, it } from 'vitest';
import { ScenarioDocument } from './scenario-text.ts';

const read = (text: string) => new ScenarioDocument(text.replaceAll('_', '\u00a0'), 'a.yaml').raw;

it.each([
  ['duration: 2s\ncluster:\n\tzones: 3\n', '3:1: found a tab in the indentation'],
  ['```yaml\nduration: 2s\n```\n', '1:1: found a Markdown fence'],
  ['Save this:\n\n```\nduration: 2s\n```\n', '3:1: found a Markdown fence'],
  ['cluster:\n__zones: 3\n', '2:1: found a no-break space'],
  ['duration:_2s\ncluster: {}\n', '1:10: found a no-break space'],
  ['duration:_2s\n', '1:10: found a no-break space'],
  ['cluster: { zones:_3 }\n', '1:18: found a no-break space'],
  ['cluster: { zones: 3,_partitions: 8 }\n', '1:21: found a no-break space'],
])('names what is wrong with %j', (text, message) => {
  expect(() => read(text)).toThrow(`a.yaml:${message}`);
});

it('leaves them alone in values', () => {
  const text = 'question: Why:_5_ms?\nhypothesis: |\n  ```\n  \t_a\nvariants: { a_b: {} }\n';
  expect(read(text)).toMatchObject({ question: 'Why:\u00a05\u00a0ms?', hypothesis: '```\n\t\u00a0a\n' });
});

it('keeps the parser’s words for another error', () => {
  expect(() => read('{\n\t"a": "b"\n\t"c": 1\n}')).toThrow(/Missing ,/);
  expect(() => read('question: within 5_ms\ncluster: {\n')).toThrow(/^a.yaml:3:1: Flow map/);
});
