import type { RunEvent } from './events.ts';

/**
 * Parses the reader's filter for the event list. It accepts `node:data-7` (or `node:7`), `kind:move`, and any other
 * word or "quoted words" that the event's text must contain.
 */
export function parseEventFilter(words: string): (event: RunEvent) => boolean {
  const tests = (words.match(/"[^"]*"|\S+/g) ?? []).map((word) => {
    const [, field, value = ''] = /^(node|kind):(.*)$/i.exec(word) ?? [];
    const wanted = (field === undefined ? word.replaceAll('"', '') : value).toLowerCase();
    return ({ kind, nodes, text }: RunEvent): boolean => {
      if (field === undefined) return text.toLowerCase().includes(wanted);
      if (field.toLowerCase() === 'kind') return kind.startsWith(wanted);
      return nodes.some((node) => node.toLowerCase() === wanted || node.toLowerCase().endsWith(`-${wanted}`));
    };
  });
  return (event) => tests.every((test) => test(event));
}
