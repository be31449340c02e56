import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { COMMANDS } from '../command-list.ts';
import { optionsToArguments } from './words.ts';

it.each([
  [{ seeds: [7], cache: false, withFaults: false, rate: undefined }, ['--seeds=7,', '--no-cache']],
  [{ pgNum: ['a=8', 'b=16'], balance: true, out: '--json' }, ['--pg-num=a=8,b=16', '--balance', '--out=--json']],
  [{ set: { name: '7', seeds: 7 } }, ['--set=name="7"', '--set=seeds=7']],
  [{ slo: { a: '5ms', b: { min: 1, max: 2 } } }, ['--slo=a=5ms', '--slo=b>=1', '--slo=b<=2']],
  [{ variants: ['a', 'b'] }, ['--variants=a,,b']],
  [{ balancers: ['c3', { name: 'ewma' }] }, ['--balancers=["c3",{"name":"ewma"}]']],
])('writes %j as the command line does', (options, words) => {
  expect(optionsToArguments(options)).toEqual(words);
});

const TYPES = readFileSync(new URL('options.ts', import.meta.url), 'utf8');
/** Options of the terminal, second spellings, and what only a program has. */
const UNMATCHED = ['json', 'open', 'quiet', 'verbose', 'shard', 'ifBaselines', 'replicas', 'variant', 'signal'];

function fieldsOf(type: string): string[] {
  const [, bases, body = ''] = new RegExp(`interface ${type} (?:extends (.*) )?{([^]*?)\n}`).exec(TYPES) ?? [];
  return [...(bases?.split(', ').flatMap(fieldsOf) ?? []), ...(body.match(/(?<=^ {2}readonly )\w+/gm) ?? [])];
}

it.each([
  ['what-if', 'WhatIfOptions'],
  ['durability', 'DurabilityOptions'],
  ['capacity', 'CapacityOptions'],
  ['duel', 'DuelOptions'],
  ['traits', 'TraitsOptions'],
  ['gate', 'GateOptions'],
])('has a field for each option of %s in %s, and no other', async (name, type) => {
  const flags = (await COMMANDS[name]?.load())?.options.map((option) => option.attributeName());
  const matched = (names: readonly string[] = []) => new Set(names.filter((each) => !UNMATCHED.includes(each)));
  expect(matched(fieldsOf(type))).toEqual(matched(flags));
});
