import { expect, it } from 'vitest';
import { withoutOptions } from './without-options.ts';

it.each([
  ['add --remedies to search for a change that meets your objective', ''],
  ['to decide, set an objective such as --slo getP99Ms=5, or write answeredBy', ''],
  ['p99 differs, but decides only if you write answeredBy: [getP99Ms]', ''],
  ['3 seeds cannot rule out chance: --seeds 5', '3 seeds cannot rule out chance'],
  ['it is not judged: the listing is replaced; use --set a=b', 'it is not judged: the listing is replaced'],
  ['Not your times. For those, give the same files to `compare outages`', 'Not your times'],
  ['One key is hot. If not, write `popularity: { kind: uniform }` under `keys`', 'One key is hot'],
  ['a crash stops the process (mode: machine stops its host); 3 zones', 'a crash stops the process; 3 zones'],
  ['3 errors were ignored. To count them, set cluster.a=true; cluster.b=fail adds a 502', '3 errors were ignored'],
  ['puts overwrite 9 keys (set traffic.keys.count; insert adds data)', 'puts overwrite 9 keys'],
])('leaves the option out of "%s"', (text, kept) => {
  expect(withoutOptions(text, [])).toBe(kept);
});

it.each([
  'repair after 60 s (cluster.replaceAfterMs); cluster.stored is none',
  '`passiveHealth` ignored 3 errors of a--b. Try a longer duration',
  'p99 is 5 ms with --fast',
  'p99 is 5 ms; cluster.code=4 is slower',
])('keeps findings, and the user’s names: "%s"', (text) => {
  expect(withoutOptions(text, ['--fast', 'cluster.code=4'])).toBe(text);
});
