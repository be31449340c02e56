import Table from 'cli-table3';

type Rows = readonly (readonly (string | number)[])[];

/** A table without colours, with a rule between its rows. */
export function ruledTable(head: readonly string[], rows: Rows, options: Table.TableConstructorOptions = {}): string {
  const table = new Table({
    head: [...head],
    wordWrap: true,
    ...options,
    style: { head: [], border: [], ...options.style },
  });
  table.push(...rows.map((row) => [...row]));
  return table.toString();
}

export function compactTable(head: readonly string[], rows: Rows): string {
  return ruledTable(head, rows, { style: { compact: true } });
}

/** Joins words into lines of at most `width` columns. Further lines begin with `indent`. */
export function wrapWords(words: readonly string[], width: number, indent = '', separator = ' '): string {
  const lines = words.slice(0, 1);
  for (const word of words.slice(1)) {
    const longer = `${lines.at(-1)}${separator}${word}`;
    if (longer.length <= width) lines[lines.length - 1] = longer;
    else lines.push(indent + word);
  }
  return lines.join('\n');
}
