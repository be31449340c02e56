import { readFileSync } from 'node:fs';
import type { z } from 'zod';

/** Inputs and outputs that were recorded from real implementations. Each file names its provenance. */
export function vectors<Shape>(name: string, shape: z.ZodType<Shape>): Shape {
  return shape.parse(JSON.parse(readFileSync(new URL(`vectors/${name}`, import.meta.url), 'utf8')));
}
