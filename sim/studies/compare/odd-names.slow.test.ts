import { describe, expect, it } from 'vitest';
import { joinNames, splitNames } from '../../base/names.ts';
import { overrides, parseOverride } from '../../experiment/scenario/file/override.ts';
import { parseSweep } from '../../experiment/scenario/file/set-path.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import { HOME } from '../../installation.ts';
import { setArguments } from '../changed-variant.ts';
import type { ComparisonOptions } from './options.ts';
import { planComparison } from './plan.ts';

const LOAD = { rate: 20, keys: { count: 10 }, sizes: '4KiB' };

describe.each(['rate=5', '3 copies, random', 'v1.5', 'a = 0.5, b: "it\'s"', 'etc..', 'v1,v1'])(
  'the name %s',
  (name) => {
    const named = overrides('--set', {
      variants: { v1: {}, [name]: { balancer: 'random' } },
      baseline: name,
      traffic: { loads: { v1: LOAD, [name]: LOAD } },
    });
    const plan = (set: readonly string[], options: Partial<ComparisonOptions> = {}) =>
      planComparison(HOME, 'sim/testdata/two-variants.ts', {
        cache: false,
        out: '',
        set: [...named, ...set.map(parseOverride)],
        ...options,
      });

    it('is found in --variants and --slo', async () => {
      const slo = [`getP99Ms=1.5s,${name}.getP99Ms<=2s`];
      const { variants, loaded } = await plan([], { variants: `${name}, v1`, slo });
      expect(variants).toEqual([name, 'v1']);
      expect(loaded.scenario.slo).toMatchObject({ getP99Ms: { max: 1_500 }, [`${name}.getP99Ms`]: { max: 2_000 } });
    });

    it('is found in the --set that a study prints, and nowhere else', async () => {
      const set = setArguments((await plan([])).loaded, name, { [`traffic.loads.${name}.rate`]: 30 });
      const { loaded } = await plan([...set, 'traffic.loads.v1.rate=5.5']);
      expect(resolveVariant(loaded, name).scenario.traffic).toMatchObject({
        loads: { v1: { rate: 5.5 }, [name]: { rate: 30 } },
      });
      expect(resolveVariant(loaded, 'v1').scenario.traffic).toMatchObject({ loads: { [name]: { rate: 20 } } });
    });

    it('is found in --sweep', async () => {
      const { variants } = await plan([], { variants: name, sweep: parseSweep(`traffic.loads.${name}.rate=10,30`) });
      expect(variants).toEqual([`${name} rate=10`, `${name} rate=30`]);
    });
  },
);

it.each([[['a', 'b']], [['a,b']], [['a', 'b', 'a,b']], [['b', ' a ']]])(
  'reads %j back from a printed list',
  (names) => {
    const known = ['a', 'b', 'a,b', ' a '];
    expect(splitNames(joinNames(names, known), known)).toEqual(names);
  },
);
