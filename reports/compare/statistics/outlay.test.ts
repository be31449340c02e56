import { expect, it } from 'vitest';
import { comparingLong, type Outlays, withOutlays } from '../../testdata/comparing-long.ts';
import { buildScorecard } from './scorecard.ts';

type Faults = Readonly<Record<string, readonly (readonly [what: string, ...targets: string[]])[]>>;

/** The variants that lose on hardware, if all meet the objective and `big` has more nodes. */
function outdone(outlays: Outlays, faults: Faults = {}, areOwn = true) {
  const measured = comparingLong('data', 'join', { getP99Ms: { lean: [44, 45], big: [20, 21] } });
  const { comparison, records } = withOutlays(measured, { big: { dataNodes: 15 }, ...outlays }, [
    { figure: 'getP99Ms', max: 250 },
  ]);
  const struck = records.map(({ variant, longRun, ...record }) => {
    const own = faults[variant.name] ?? [];
    const events = own.map(([what, ...targets]) => ({
      atMs: 1_000,
      what: `${what} on ${targets}`,
      fault: { kind: what.replace(/ .*/, ''), targets },
    }));
    return {
      ...record,
      variant: { ...variant, settings: { ...variant.settings, ...(areOwn && { faults: String(own) }) } },
      longRun: longRun && { ...longRun, events },
    };
  });
  return buildScorecard(comparison, struck).outdone.map(({ variant }) => variant);
}

it('hardware decides nothing between variants that store more or less for a byte', () => {
  expect([outdone({}), outdone({ lean: { copies: 5 } })]).toEqual([['big'], []]);
});

it.each<[string, Faults, string[]]>([
  ['joins alone', { big: [['add-nodes', 'data-7']] }, ['big']],
  ['the kind of fault', { lean: [['wipe-disk', 'data-3']], big: [['drain', 'data-3']] }, []],
  ['the strength of a fault', { lean: [['slow-disk × 2', 'data-3']], big: [['slow-disk × 10', 'data-3']] }, []],
  ['the node that a fault hits', { lean: [['crash', 'data-3']], big: [['crash', 'data-4']] }, ['big']],
  ['the size of a fault', { lean: [['crash', 'data-3']], big: [['crash', 'data-3', 'data-4']] }, []],
  [
    'joins, whose nodes a fault hits too',
    {
      lean: [['crash', 'data-1']],
      big: [
        ['add-nodes', 'data-7'],
        ['crash', 'data-1', 'data-7'],
      ],
    },
    ['big'],
  ],
])('if the variants differ in %s', (_, faults, losers) => {
  expect(outdone({}, faults)).toEqual(losers);
});

it('a shared fault that hits more nodes of a larger cluster is the same job', () => {
  expect(outdone({}, { lean: [['crash', 'data-1']], big: [['crash', 'data-1', 'data-4']] }, false)).toEqual(['big']);
});
