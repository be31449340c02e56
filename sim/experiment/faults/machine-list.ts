import { InputError } from '../../input/input-error.ts';

const MAX_MACHINES = 10_000;
/** Separates machine names, except within brackets, where a comma belongs to a range or a remark. */
const SEPARATOR = /(?:[,;&+|\n]|\s(?:and|\/)\s)(?![^[(]*[\])])/;
const RANGES = /^(.*?)\[(\d+(?:-\d+)?(?:,\s*\d+(?:-\d+)?)*)\](.*)$/;

/**
 * Splits a cell into machine names: `a, b`, `store1 store2`, or `store[01-03,07]` as Slurm writes them.
 *
 * @param cells - All cells of the column. A word that fills a cell on its own is known to be a name.
 * @throws InputError
 */
export function parseMachineNames(cell: string, cells: ReadonlySet<string>): string[] {
  const names = cell.split(SEPARATOR).flatMap((part) => {
    const words = part.match(/\S+/g) ?? [];
    // A name may contain spaces, as in `rack1 node3` or `osd 5`, so words are split only if they follow one pattern.
    const areAlike = new Set(words.map((word) => word.replace(/\d+/g, '0').replace(/^[^.]+(?=\.\D)/, ''))).size === 1;
    return areAlike || words.every((word) => cells.has(word)) ? words : part.trim();
  });
  // A bare number takes the first name's prefix: `osd.1,2` means osd.1 and osd.2.
  const stem = /^(.*\D)\d+$/.exec(names[0] ?? '')?.[1] ?? '';
  return [...new Set(names.flatMap((name) => expandRanges(/^\d+$/.test(name) ? stem + name : name)))];
}

function expandRanges(name: string): string[] {
  const [, before, ranges, after = ''] = RANGES.exec(name) ?? [];
  if (ranges === undefined) return [name];
  const endings = expandRanges(after);
  return ranges.split(',').flatMap((range) => {
    const [first = '', last = first] = range.trim().split('-');
    const length = Number(last) - Number(first) + 1;
    if (length < 1 || length * endings.length > MAX_MACHINES)
      throw new InputError(`node: found '${name}'; accepted: a rising range of at most ${MAX_MACHINES} machines`);
    const numbers = Array.from({ length }, (_, i) => String(Number(first) + i).padStart(first.length, '0'));
    return numbers.flatMap((number) => endings.map((ending) => before + number + ending));
  });
}
