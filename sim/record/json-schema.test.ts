import { expect, it } from 'vitest';
import { z } from 'zod';
import { recordSchema } from './schema.ts';

it('keeps record.schema.json up to date, for readers in other languages (npm run generate -- reference)', async () => {
  const schema = { title: 'evenkeel RunRecord', ...z.toJSONSchema(recordSchema) };
  await expect(`${JSON.stringify(schema, null, 2)}\n`).toMatchFileSnapshot('record.schema.json');
});
