import { expect, it } from 'vitest';
import { answerOfStudy } from '../../../reports/answer/study.ts';
import { durabilityStudy } from './answer.ts';
import { assessDurability, type DesignRisk } from './durability.ts';
import { questionOf } from './question.ts';

const root = process.cwd();
const question = await questionOf({ nodes: 12, failures: 'scenarios/examples/outages.csv' }, root);
const { result } = await assessDurability(
  { ...question, alternatives: [] },
  { years: 200, seed: 1 },
  root,
  async () => {},
);
const [base] = result.durability;

function answerWith(change: Partial<DesignRisk>, ...others: readonly DesignRisk[]) {
  return answerOfStudy(
    durabilityStudy({ ...result, atLogRate: null, durability: [{ ...base, ...change }, ...others] }, undefined, '', ''),
  );
}

it.each<[Partial<DesignRisk>, RegExp]>([
  [{ probability: 3.03e-5 }, /is about 1 in 33\s000$/],
  [{ probability: 2.4e-7 }, /is about 1 in 4.2 million$/],
  [{ probability: 2e-19 }, /is about 1 in 5.0e18$/],
  [{ probability: 0.314 }, /is about 31 %$/],
  [{ probability: 1, low: 0.9982 }, /is above 99.8 %$/],
  [{ probability: null, low: null, high: 7.6e-6 }, /is at most 1 in 130\s000$/],
])('has the chance in its headline: %j', (change, wanted) => {
  expect(answerWith(change).headline).toMatch(wanted);
});

it('names the safest design with its price, and keeps the premises among the notes', () => {
  const four = { ...base, code: '4', replicas: 4, storageOverhead: 4, ratioToBase: 1 / 130 };
  const { why, notes } = answerWith({}, { ...four, code: '2', replicas: 2, ratioToBase: 80 }, four);
  expect(why.slice(1, 3)).toEqual([
    'with 4 replicas the risk is 130 times smaller',
    'storage grows from 3 to 4 times the data',
  ]);
  expect(notes.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['machines-guessed', 'log-too-short']));
});

it.each([
  [1e-3, 1e-3, /is between 1 in 100\s000 and 1 in 1\s000$/],
  [1e-7, 1e-7, /is between 1 in 10 million and 1 in 100\s000$/],
  [9e-5, 9e-5, /is about 1 in 100\s000$/],
  [null, 1e-3, /is about 1 in 100\s000$/],
  [null, 1e-7, /is between 1 in 10 million and 1 in 100\s000$/],
])('heads the log’s risk of %s, at most %s, beside one of 1 in 100 000: %s', (probability, high, wanted) => {
  const atLogRate = { probability, low: probability, high };
  const { headline, lines, notes } = answerOfStudy(
    durabilityStudy({ ...result, atLogRate, durability: [{ ...base, probability: 1e-5 }] }, undefined, '', ''),
  );
  expect(headline).toMatch(wanted);
  expect([...lines, ...notes].filter(({ text }) => text.includes('own rate'))).toHaveLength(1);
});
