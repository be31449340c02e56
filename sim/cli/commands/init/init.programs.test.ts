import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { balancerConformance, placementConformance, rebalancerConformance } from '../../../conformance.ts';
import { families } from '../../../experiment/schema/scenario-schema.ts';
import { familyOf } from '../../../studies/duel/contestants.ts';
import { evenkeel } from '../../../testdata/command-line.ts';
import { CHANGES, programFolder } from '../../../testdata/programs.ts';
import { ROOT } from '../../../testdata/trials.ts';
import { algorithmFiles, EXAMPLE_PROGRAMS } from './init-algorithm.ts';

const { folder, write, scenario, records } = programFolder();
const SUITES = {
  balancer: (path: string) => balancerConformance(path),
  placement: (path: string) => placementConformance(path, { shareWithin: 0.25 }),
  rebalancer: (path: string) => rebalancerConformance(path),
};
const OPTIONS = { balancer: { byWeight: true }, placement: {}, rebalancer: { holdMs: 500 } };

describe.each(families)('the %s that init writes in Python and Go', (family) => {
  const programs = (['python', 'go'] as const).map((language) => {
    const { entry, files } = algorithmFiles(family, language);
    for (const [name, text] of Object.entries(files)) write(name, text);
    return join(folder, entry);
  });

  for (const path of programs) SUITES[family](path);

  it('has the fingerprint of its equivalent in TypeScript', async () => {
    const paths = [join(ROOT, `scenarios/examples/twins/${EXAMPLE_PROGRAMS[family]}.ts`), ...programs];
    const variants = paths.map((name, at) => [`version-${at}`, { [family]: { name, options: OPTIONS[family] } }]);
    const [shipped, equivalent, ...ours] = await records({
      ...CHANGES,
      variants: { shipped: {}, ...Object.fromEntries(variants) },
    });
    expect(equivalent?.fingerprint).not.toBe(shipped?.fingerprint);
    expect(equivalent?.checks.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
    expect(ours.map(({ fingerprint }) => fingerprint)).toEqual([equivalent?.fingerprint, equivalent?.fingerprint]);
  });

  it('shows the same moment as its equivalent under run --at', async () => {
    const momentOf = async (path: string) => {
      const file = scenario({ ...CHANGES, variants: { mine: { [family]: { name: path, options: OPTIONS[family] } } } });
      const { stdout } = await evenkeel(
        'run',
        file,
        '--seed',
        '2',
        '--at',
        '1.5s',
        '--json',
        '--out',
        join(folder, 'out'),
      );
      const { algorithm, ...call } = JSON.parse(stdout).moment[family];
      // The module says "at once" by -Infinity, the program by leaving the field out.
      return JSON.stringify(call, (_key, value) => value ?? undefined);
    };
    const equivalent = join(ROOT, 'scenarios/examples/twins', EXAMPLE_PROGRAMS[family]);
    expect(await momentOf(`${equivalent}.py`)).toBe(await momentOf(`${equivalent}.ts`));
  });

  it('tells a duel its family', async () => {
    expect(await familyOf(folder, ['ring', ...programs])).toBe(family);
  });
});
