import { expect, it } from 'vitest';
import { z } from 'zod';
import { ANSWER_SCHEMAS, CALL_SCHEMAS, PROTOCOL_VERSION } from '../../custom/program/protocol.ts';

it('commits the JSON Schema of programs as it is generated (npm run generate -- reference)', async () => {
  const calls = Object.entries(CALL_SCHEMAS).map(([name, fields]) => {
    const head = z.object({ call: z.literal(name), ...(name in ANSWER_SCHEMAS && { id: z.int() }) });
    const whole = (each: z.ZodObject) => head.extend(each.shape).meta(each.meta() ?? {});
    return ('options' in fields ? z.union(fields.options.map(whole)) : whole(fields)).meta({ id: `${name}Call` });
  });
  const answers = Object.entries(ANSWER_SCHEMAS).map(([name, fields]) => fields.meta({ id: `${name}Answer` }));
  const line = z.union([...calls, ...answers]).meta({ title: `A line of evenkeel's protocol ${PROTOCOL_VERSION}` });
  const text = JSON.stringify(z.toJSONSchema(line, { io: 'input' }), (_key, value) =>
    Math.abs(value) === Number.MAX_SAFE_INTEGER ? undefined : value,
  );
  const byDefinition = text.replace(/"(\w+Call|\w+Answer|[A-Z]\w+)":\{/g, '\n$&');
  await expect(`${byDefinition}\n`).toMatchFileSnapshot('../../custom/program/protocol.schema.json');
});
