import { expect, it } from 'vitest';
import { shortTypes } from './short-types.ts';

it('names a schema that stands twice, at whatever depth, and no other', () => {
  const spelled = `declare const all: z.ZodObject<{
    disk: z.ZodObject<{
        size: z.ZodNumber;
    }>;
    node: z.ZodObject<{
        disk: z.ZodObject<{
            size: z.ZodNumber;
        }>;
    }>;
}>;
`;
  expect(shortTypes(spelled).replaceAll('\n', ' ')).toBe(
    'declare const all: z.ZodObject<{ disk: Schema1; node: z.ZodObject<{ disk: Schema1; }>; }>; ' +
      'type Schema1 = z.ZodObject<{ size: z.ZodNumber; }>; ',
  );
});
