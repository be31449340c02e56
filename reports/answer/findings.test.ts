import { stripVTControlCharacters } from 'node:util';
import { expect, it } from 'vitest';
import { labelledLine } from '../export/terminal.ts';
import { answerLinesHtml } from '../page/first-screen/lines.ts';
import { chooseLines, defineFindings, findingAsSentence } from './findings.ts';
import { line, markCommand, markVariant, markVariantList, plainLines } from './lines.ts';

const finding = defineFindings({
  crash: { label: 'cause', format: (node: string) => [`the crash of ${node}`, 'seed 3', false] },
  loss: { label: 'alarm', format: (key: string) => `${key} is lost` },
  lead: { label: 'result', format: (variant: string) => `${markVariant(variant)} leads` },
});

it('gives every alarm a line, and counts the further findings of any other label', () => {
  const findings = [finding('crash', 'a'), finding('loss', 'x'), finding('crash', 'b'), finding('loss', 'y')];
  expect(plainLines([...chooseLines(findings).values()])).toEqual([
    { label: 'alarm', text: 'x is lost' },
    { label: 'alarm', text: 'y is lost' },
    { label: 'cause', text: 'the crash of a (seed 3; 1 more cause)' },
  ]);
});

it('keeps the case of a name, and quotes one that reads as a word', () => {
  expect([finding('lead', 'random'), finding('lead', 'none'), finding('crash', 'a')].map(findingAsSentence)).toEqual([
    'random leads',
    '"none" leads',
    'The crash of a (seed 3)',
  ]);
});

it('counts the names for which there is no room', () => {
  expect(line('result', markVariantList(['round-robin', 'peak-ewma', 'ring-hash'], 'or', 33)).text).toBe(
    'round-robin, peak-ewma or 1 more',
  );
});

it('wraps a line under its text, but not a command', () => {
  const command = `--set a=${'1'.repeat(90)} --set b=2`;
  expect(stripVTControlCharacters(labelledLine(line('remedy', `try: ${markCommand(command)}`)))).toBe(
    `  remedy  try:\n          ${command}`,
  );
});

it('shows a variant as code on a page, and its name as text', () => {
  expect(answerLinesHtml([line('result', `${markVariant('<b>')} leads`)])?.text).toContain(
    '<dd><code>&lt;b&gt;</code> leads</dd>',
  );
});
