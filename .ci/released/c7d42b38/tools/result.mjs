// Usage: result.mjs KIND PATH. Holds what a command gave to its keys, and to what is true under any model.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fail, hasAll, same } from '../../tools/keys.mjs';

const [kind, path] = process.argv.slice(2);
const read = (file = path) => JSON.parse(readFileSync(file, 'utf8'));
const records = (folder) => read(join(folder, 'comparison.json')).trials.map(({ file }) => read(join(folder, file)));
const regressed = () => (read().traits ?? []).filter(({ judgement }) => judgement === 'regressed');

/** The first cause, which has to be the delay of `harmed.yaml`. */
function delay() {
  hasAll('causes', read());
  const cause = read().answer.causes.find(({ figure }) => figure === 'getP99Ms') ?? {};
  const { baseline } = read().comparison;
  same('the cause and its trial', [cause.entry, cause.variant, cause.seed], ['faults[1]', baseline, 1]);
  same('faster without the cause', cause.without < cause.with);
  return cause;
}

const kinds = {
  causes() {
    delay();
    const { answer, comparison, folder } = read();
    same('missed, and met', [answer.split?.missed, answer.split?.met], comparison.variants.map((name) => [name]));
    const [record] = records(folder);
    hasAll('record', record);
    same('the zone of the standby node', record.nodes.find(({ id }) => id === 'data-5').zone, 'c');
  },
  stored() {
    const [effect] = read('../as-stored.json').causes.findings[0].effects;
    same('the stored figures', [delay().with, delay().without], [effect.with.value, effect.without.value]);
  },
  long() {
    same('causes without replays', read().answer.causes, null);
    const [[stored], [merged]] = ['../stored/long-shard/long', read().folder].map(records);
    for (const [key, value] of Object.entries(stored.longRun.endState))
      same(`endState.${key}`, merged.longRun.endState?.[key], value);
  },
  settings() {
    const [percent, fraction] = records(join(path, 'settings'));
    same('a percentage gives the figures of its fraction', percent.figures, fraction.figures);
    const [pages, films] = ['pages', 'films'].map((load) => percent.figures[`${load}.cacheHitRatio`]?.value);
    same('only objects below the limit are hits', [pages > 0, films], [true, 0]);
  },

  passed: () => same('verdict, and worse traits', [read().verdict, regressed().length], ['passed', 0]),
  regressed() {
    same('verdict', read().verdict, 'regressed');
    hasAll('gate', { traits: regressed() });
  },
  outdated() {
    const versions = ({ environment, traits }) => `${environment?.model} ${traits?.version}`;
    const isOutdated = versions(read()) !== versions(read('../stored/baseline/small.json'));
    same('a new version of the model or the traits, since the stored traits did not judge', isOutdated);
  },

  garage() {
    hasAll('garage', read());
    same('placement, and less room', [read().placement, read().usableBytes < read().usableBytesBefore], ['rule', true]);
  },
  reading() {
    hasAll('reading', read());
    same('zones', read().reading.disks.map(({ zone }) => zone).sort(), ['left', 'left', 'right', 'right']);
  },
  log: () => same('gets, puts and keys', [read().mix.get, read().mix.put, read().keys], [5, 1, 3]),
};
try {
  kinds[kind]();
} catch (error) {
  fail(error);
}
