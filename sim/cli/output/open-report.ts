import { Option } from 'commander';

export function openOption(): Option {
  return new Option('--open', 'show the report in the browser');
}

/** Opens a report in the user's browser. A missing browser only gives a warning, since the path was printed. */
export async function openReport(file: string): Promise<void> {
  const { default: open } = await import('open');
  const warn = () => process.stderr.write(`--open: no browser could be started; open ${file} yourself\n`);
  await open(file).then((opener) => opener.once('error', warn), warn);
}
