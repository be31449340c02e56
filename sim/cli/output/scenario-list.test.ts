import { expect, it } from 'vitest';
import { findScenarioFile, scenarioNames } from '../../experiment/scenario/file/find.ts';
import { formatScenarioList } from './scenario-list.ts';

const root = process.cwd();
const about = 'Is this question long enough to wrap? '.repeat(4).trim();
const shipped = await Promise.all(
  (await scenarioNames(root)).map(async (name) => {
    return { name, path: await findScenarioFile(root, name), about, variants: ['one', 'other'] };
  }),
);

it('puts every shipped scenario under a question', () => {
  const lines = formatScenarioList(shipped).split('\n');
  expect(lines.filter((line) => /^\S.*[^?]$/.test(line))).toEqual([]);
  expect(lines.filter((line) => /^ {2}\S/.test(line))).toHaveLength(shipped.length);
});

it('begins with the user’s own, also under a shipped name, and fits 100 columns', () => {
  const own = ['demo', 'a-name-that-is-too-long-for-its-column'].map((name) => ({
    name,
    path: `/project/${name}.yaml`,
    about,
    variants: [],
  }));
  const text = formatScenarioList([...shipped, ...own]);
  expect(text).toMatch(/^Your scenarios\n {2}demo +Is this.*\n.*\n {2}a-name\S+\n +Is this/);
  expect(text.split('\n').filter(({ length }) => length > 100)).toEqual([]);
});
