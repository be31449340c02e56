import { isDefinition } from '../../../algorithms/algorithm.ts';
import { controlCharacterIn, describeControlCharacter } from '../../../base/control-characters.ts';
import type { FieldIssue } from '../../../base/errors.ts';
import { show } from '../../../input/fields.ts';
import { isNested } from './limits.ts';

/**
 * Paths whose texts are no names, and may have tabs and line breaks: prose, the format of a log, and the options of
 * custom code. They may follow the path of a variant's `set` or of a sweep.
 */
const PROSE =
  /(?:^|\.set\.|^sweep\.)(?:question|hypothesis|incident)(?:\.|$)|\.(?:format|cause)(?:\.\d+)?$|\.options\./;

/**
 * Finds the first key or text with a control character, which would reach the terminal and every report. The issue
 * does not quote a text, since a cluster file holds secrets.
 */
export function controlCharacterIssue(value: unknown, path = ''): FieldIssue | undefined {
  if (typeof value === 'string') {
    const isProse = controlCharacterIn(value, 'name') !== undefined && PROSE.test(path);
    const control = controlCharacterIn(value, isProse ? 'prose' : 'name');
    const accepted = `${isProse ? 'a text' : 'one line'} without control characters`;
    return control === undefined ? undefined : { path, found: describeControlCharacter(control), accepted };
  }
  if (!isNested(value) || isDefinition(value)) return undefined;
  for (const [key, inner] of Object.entries(value)) {
    const control = controlCharacterIn(key, 'name');
    if (control !== undefined) {
      const found = `${describeControlCharacter(control)} in ${show(key)}`;
      return { path, key, found, accepted: 'a name without control characters' };
    }
    const issue = controlCharacterIssue(inner, path === '' ? key : `${path}.${key}`);
    if (issue !== undefined) return issue;
  }
  return undefined;
}
