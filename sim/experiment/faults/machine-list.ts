import { InputError } from '../../input/input-error.ts';

const MAX_MACHINES = 10_000;
/** Not within brackets, where a comma belongs to a range or a remark. */
const SEPARATOR = /(?:[,;&+|\n]|\s(?:and|\/)\s)(?![^[(]*[\])])/;
const RANGES = /^(.*?)\[(\d+(?:-\d+)?(?:,\s*\d+(?:-\d+)?)*)\](.*)$/;

/**
 * The machines in one cell: `a, b`, `store1 store2`, or `store[01-03,07]` as Slurm writes them.
 *
 * @param cells - All cells of the column. Words that stand alone in one are names.
 * @throws InputError
 */
export function machinesIn(cell: string, cells: ReadonlySet<string>): string[] {
  const names = cell.split(SEPARATOR).flatMap((part) => {
    const words = part.match(/\S+/g) ?? [];
    // A name may hold blanks, as `rack1 node3` and `osd 5` do.
    const areAlike = new Set(words.map((word) => word.replace(/\d+/g, '0').replace(/^[^.]+(?=\.\D)/, ''))).size === 1;
    return areAlike || words.every((word) => cells.has(word)) ? words : part.trim();
  });
  // `osd.1,2` names two.
  const stem = /^(.*\D)\d+$/.exec(names[0] ?? '')?.[1] ?? '';
  return [...new Set(names.flatMap((name) => expanded(/^\d+$/.test(name) ? stem + name : name)))];
}

function expanded(name: string): string[] {
  const [, before, ranges, after = ''] = RANGES.exec(name) ?? [];
  if (ranges === undefined) return [name];
  const endings = expanded(after);
  return ranges.split(',').flatMap((range) => {
    const [first = '', last = first] = range.trim().split('-');
    const length = Number(last) - Number(first) + 1;
    if (length < 1 || length * endings.length > MAX_MACHINES)
      throw new InputError(`node: found '${name}'; accepted: a rising range of at most ${MAX_MACHINES} machines`);
    const numbers = Array.from({ length }, (_, i) => String(Number(first) + i).padStart(first.length, '0'));
    return numbers.flatMap((number) => endings.map((ending) => before + number + ending));
  });
}
