import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { comparisonSchema, recordSchema } from '../../sim/record/schema.ts';
import { comparisonMarkdown, markdownList } from '../export/markdown.ts';
import { answerComparison, describeSignificantWins } from './answer.ts';

/**
 * Each file is `{ comparison, records }` as JSON under Brotli, and `comparison.command` played it. The series that only
 * charts draw are emptied. Records open in every later release, so the files need no renewal.
 */
const QUESTIONS = ['demo', 'backends', 'hot-spot', 'warm-caches', 'own-balancer', 'outages', 'rack-loss', 'throttle'];
const storedSchema = z.object({ comparison: comparisonSchema, records: z.array(recordSchema) });

function formatAnswer(question: string): string {
  const packed = readFileSync(new URL(`testdata/${question}.json.br`, import.meta.url));
  const answer = answerComparison(storedSchema.parse(JSON.parse(brotliDecompressSync(packed).toString())));
  const { decision, scorecard, more, details } = answer;
  const folded = [...more, ...describeSignificantWins(decision, scorecard), ...details.map(({ text }) => text)];
  return `${comparisonMarkdown(answer, 'report.html')}\nOn the page:\n\n${markdownList(folded)}\n`;
}

it('answers the manual’s questions as in the golden file (npm run generate -- answers)', () =>
  expect(QUESTIONS.map(formatAnswer).join('\n')).toMatchFileSnapshot('testdata/answers.md'));
