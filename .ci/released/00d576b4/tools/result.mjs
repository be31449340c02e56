// Usage: result.mjs KIND PATH. Holds what a command gave to its keys, and to what is true under any model.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fail, keysOf, same } from '../../tools/keys.mjs';

const [kind, path] = process.argv.slice(2);
const read = (file = path) => JSON.parse(readFileSync(file, 'utf8'));
const records = (folder) => read(join(folder, 'comparison.json')).trials.map(({ file }) => read(join(folder, file)));

/** `wanted` has keys with their types, by path; `[]` stands for some element of a list. New keys may appear. */
function has(value, wanted) {
  const found = new Set(keysOf(value));
  const keys = Object.entries(wanted).flatMap(([path, list]) => list.split(', ').map((key) => `${path}.${key}`));
  const gone = keys.filter((key) => !found.has(key));
  if (gone.length > 0) throw new Error(`gone: ${gone.join(', ')}`);
}

const LINES = { '.lines[]': 'label string, text string' };
const counts = (roles, names) => roles.flatMap((role) => names.map((name) => `${role}${name}PerOp`));
const FIGURES = [
  ...['', 'users.'].flatMap((load) => [`${load}harmedRequests`, `${load}outageMs`]),
  ...counts(['client', 'gateway', 'metadata', 'data'], ['Messages', 'WireBytes']),
  ...counts(['metadata', 'data'], ['Syncs', 'ReadBytes', 'WrittenBytes']),
];

function remedy() {
  const { answer, comparison } = read();
  has(answer, {
    ...LINES,
    '.remedies[]': 'set[] string, options string, changes[] string, variant string, seeds[] number, isNarrow boolean',
    '.remedies[].figures[]': 'figure string, before number, after number',
    '.remedies[].price': 'cacheShare number, figures list',
    '.remedies[].price.machines': 'data number, gateway number, metadata number',
    '.remedies[].overload': 'factor number, before number, after number, isWorse boolean',
  });
  has(comparison, { '.remedies.tried[]': 'set[] string' });
  const labels = answer.lines.map(({ label }) => label);
  same('the lines result and remedy', labels.includes('result') && labels.includes('remedy'));
  return answer.remedies[0];
}

const kinds = {
  cured() {
    const { before, after } = remedy().figures.find(({ figure }) => figure === 'harmedRequests') ?? {};
    same('the objective is missed before the remedy, and met after it', before > 5 && after <= 5);
    has(records(read().folder)[0], { '.outage': 'fromMs number, toMs number' });
  },
  stored() {
    const { found, tried } = read('../as-stored.json').remedies;
    const facts = ({ set, seeds, figures }) => [set, seeds, figures.map(({ before, after }) => [before, after])];
    same('the stored remedy', facts(remedy()), facts(found[0]));
    same('the changes that were tried', read().comparison.remedies.tried.length, tried.length);
  },
  settings() {
    const of = Object.fromEntries(records(join(path, 'settings')).map((record) => [record.variant.name, record]));
    same('variants with a record', Object.keys(of).length, 7);
    same('short forms give the run of their long forms', of.short.fingerprint, of.long.fingerprint);
    const limit = (name) => of.short.scenario.slo.find(({ figure }) => figure === name);
    same('the sides of bare limits', [limit('availability').min, limit('outageMs').max], [0.01, 10_000]);
    has(of.short, {
      '.figures': FIGURES.map((name) => `${name}.value number`).join(', '),
      '.sent.groups[]': 'load string, op string, series.lost[] number, series.slow[] number, series.latencies[] list',
    });
    const { latencies } = of.short.sent.groups.find(({ load }) => load === 'late').series;
    const sentMs = latencies.flatMap((bins, bucket) => (bins.length > 0 ? bucket * of.short.buckets.widthMs : []));
    same('a load that begins late and ends early', sentMs[0] > 750 && sentMs.at(-1) < 2_250);
    for (const policy of ['most-room', 'two-choices', 'room-weighted', 'random'])
      same(`${policy} changes the run`, of[policy].fingerprint !== of.short.fingerprint);
    has(of.drained, {
      '.figures': 'timeToDrainMs.value number',
      '.moveTime': 'waiting list, copying[].by string, copying[].ms number, boundMs number',
    });
  },
  passed: () => same('verdict', read().verdict, 'passed'),
  regressed() {
    const row = read().figures.find(({ figure }) => figure === 'dataWireBytesPerOp');
    same('verdict, and the count', [read().verdict, row?.judgement], ['regressed', 'regressed']);
    has(read(), { '.grownWork[]': 'scenario string, variant string, figure string, base number, head number' });
  },
  outdated() {
    const isOutdated = read().environment.model !== read('../stored/baseline/work.json').environment.model;
    same('a new version of the model, since the stored counts did not judge', isOutdated);
  },
  ring() {
    has(read(), LINES);
    same('the datacenter, and its disks with the new one', [read().datacenter, read().disks.length], ['south', 3]);
  },
};
try {
  kinds[kind]();
} catch (error) {
  fail(error);
}
