import { isObject } from '../../../input/fields.ts';
import { DEFAULT_DURATION_MS, DEFAULT_QUESTION, DEFAULT_VARIANTS } from '../../schema/scenario-schema.ts';

/**
 * Fills in the fields that a short scenario leaves out. This runs first, so that options and studies can refer to them.
 */
export function withTopLevelDefaults(raw: unknown, file: string): unknown {
  if (!isObject(raw)) return raw;
  const stem = /([^/\\]*?)(\.\w+)?(\.gz)?$/.exec(file)?.[1] ?? '';
  const name = stem
    .toLowerCase()
    .match(/[a-z0-9]+/g)
    ?.join('-');
  return { name, question: DEFAULT_QUESTION, duration: DEFAULT_DURATION_MS, variants: DEFAULT_VARIANTS, ...raw };
}
