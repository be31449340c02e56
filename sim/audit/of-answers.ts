import { join } from 'node:path';
import type { Decision } from '../../reports/compare/answer.ts';
import { judge as judgeGate } from '../../reports/gate/judge/judge.ts';
import { measurementOf } from '../../reports/gate/measurement.ts';
import { codeOf } from '../algorithms/codes/code.ts';
import { withScratchFolder, writeAtomically } from '../base/files.ts';
import { seedsUpTo } from '../experiment/runner/batch-plan.ts';
import { loadScenario } from '../experiment/scenario/load.ts';
import type { RunRecord } from '../record/schema.ts';
import { planCapacity } from '../studies/capacity/plan.ts';
import { searchCapacity } from '../studies/capacity/search.ts';
import { assessDurability } from '../studies/durability/durability.ts';
import { questionOf } from '../studies/durability/question.ts';
import { runTrialsInProcess, statementForRecords } from './in-process.ts';
import { brokenLawsOfAdvice } from './laws-of-advice.ts';
import { diskTableCsv, drawRebalancer } from './properties/draw.ts';
import { checkSameFigures } from './properties/metamorphic.ts';
import { checkAtLeast, checkEqual, checkSame, type Property, type Subject } from './properties/property.ts';

/** With fewer seeds, a comparison seldom names a winner. */
const SEEDS = 8;
const RACKS = ['r1', 'r2', 'r3', 'r4'];
const EQUAL_DISKS = new Array<number>(8).fill(4);

/**
 * Properties that the answers of comparisons and studies must have. Each needs many runs, so only a few drawn scenarios
 * are checked against it.
 */
export const PROPERTIES_OF_ANSWERS: readonly Property[] = [
  {
    name: 'answers',
    share: 0.015,
    async judge(subject) {
      const rival = subject.random.pick([
        { rebalancer: 'none', balancer: 'primary-first' },
        { rebalancer: drawRebalancer(subject.random, subject.scenario.cluster.code) },
        { set: { 'cluster.data.disk.kind': 'ssd' } },
      ]);
      const variants = { drawn: {}, rival };
      const { records } = await runComparison(subject, { variants });
      const name = (variant: string) => (variant === 'drawn' ? 'z' : 'a');
      const renamed = records.map((each) => ({ ...each, variant: { ...each.variant, name: name(each.variant.name) } }));
      const first = statementForRecords(records, 'drawn').answer;
      const second = statementForRecords(renamed.toReversed(), 'z').answer;
      const head = measurementOf(records, ['availability', 'bytesMoved']);
      const band = { kind: 'band', worsePercent: 1, worseAbsolute: 0 } as const;
      const gated = judgeGate([{ baseline: head, head, policies: { availability: band, bytesMoved: band } }]);
      return [
        ...inconsistencies(first, records),
        checkSame(
          'under other names',
          [first.kind, first.best.map(name).sort()],
          [second.kind, second.best.toSorted()],
        ),
        ...gated.map(
          ({ figure, judgement }) => /regressed|improved/.test(judgement) && `equal ${figure} has ${judgement}`,
        ),
      ];
    },
  },
  {
    name: 'sweeps',
    share: 0.015,
    async judge(subject) {
      const path = 'cluster.settings.metadata.transfers.perNode';
      const value = 1;
      const { records, axis } = await runComparison(subject, { sweep: { [path]: [4, value] } });
      const point = records.find(
        ({ seed, variant }) => seed === subject.record.seed && variant.name.endsWith(`=${value}`),
      );
      const alone = await subject.followUp({ [path]: value });
      return [
        ...inconsistencies(statementForRecords(records, records[0]?.variant.name ?? '', axis).answer, records),
        ...(point === undefined ? ['the sweep lacks a value'] : checkSameFigures({ record: point }, alone)),
      ];
    },
  },
  {
    name: 'equal-racks-capacity',
    share: 0.005,
    judge({ input, random, record: { seed } }) {
      const seekMs = random.pick([60, 80]);
      const scenario = {
        ...input,
        duration: 16_000,
        warmup: 0,
        faults: [],
        fill: 'bulk',
        cluster: { import: 'disks.csv', data: { disk: { seek: seekMs } }, balancer: 'least-outstanding' },
        traffic: { rate: 50, keys: { count: 400, popularity: { kind: 'uniform' } }, mix: { get: 1 } },
      };
      return withFiles(
        { 'disks.csv': diskTableCsv(RACKS, EQUAL_DISKS), 'a.json': JSON.stringify(scenario) },
        async (root) => {
          const rateWithout = async (rack: string) => {
            const slo = [{ figure: 'getP99Ms', limit: 10 * seekMs }];
            const options = { set: [], cache: false as const, out: root, seeds: [seed], slo, lose: `rack:${rack}` };
            const plan = await planCapacity(root, './a.json', options);
            const { curves } = await searchCapacity(root, plan, runTrialsInProcess, options, () => {});
            return Math.max(0, ...curves.map(({ isMet, level }) => (isMet ? level : 0)));
          };
          const first = await rateWithout('r1');
          const other = await rateWithout(random.pick(['r2', 'r3', 'r4']));
          const ofDisks = (0.75 * EQUAL_DISKS.length * 1_000) / seekMs;
          // The tolerances are wide: each rack holds different keys, and a short run can exceed its disks' rate by
          // queueing.
          return [
            checkEqual('capacity without r1', first, other, 0.25 * other),
            checkEqual('capacity', other, ofDisks, 0.4 * ofDisks),
          ];
        },
      );
    },
  },
  {
    name: 'equal-racks-durability',
    share: 0.02,
    async judge({ random, record: { seed } }) {
      const code = [codeOf(1, random.pick([1, 2]))];
      const risksWith = (racks: readonly string[]) =>
        withFiles({ 'disks.csv': diskTableCsv(racks, EQUAL_DISKS) }, async (root) => {
          const options = { cluster: 'disks.csv', code, placements: 'weighted-rendezvous', repairTime: [4e6, 4e8] };
          const question = await questionOf(options, root);
          return (await assessDurability(question, { years: 20_000, seed }, root, async () => {})).result.durability;
        });
      const [first, slower] = await risksWith(RACKS);
      const [other] = await risksWith(random.sample([...RACKS, 'x', 'y'], 4));
      // Each risk is an estimate with a 95 % interval. Chance alone does not separate two intervals by a whole width.
      const width = first.high - (first.low ?? 0);
      return [
        checkEqual('risk under other names of racks', other.high, first.high, 2 * width),
        checkAtLeast('risk under a slower repair', slower?.high ?? 0, first.low ?? 0, width),
      ];
    },
  },
];

function runComparison({ input, random, record }: Subject, change: object) {
  const answeredBy = [random.pick(['bytesMoved', 'timeToBalanceMs', 'peakToMean'])];
  return withFiles({ 'a.json': JSON.stringify({ ...input, answeredBy, ...change }) }, async (root) => {
    const loaded = await loadScenario(root, './a.json', []);
    const seeds = seedsUpTo(SEEDS).map((seed) => record.seed + seed - 1);
    const records = await runTrialsInProcess({
      root,
      reference: '',
      loaded,
      variants: Object.keys(loaded.scenario.variants),
      seeds,
    });
    return { records, axis: loaded.sweep?.axis };
  });
}

function inconsistencies(answer: Decision & { sentence: string }, records: readonly RunRecord[]) {
  const { kind, best, sentence } = answer;
  const isOpen = ({ figures, scenario }: RunRecord) => scenario.answeredBy?.some((name) => figures[name]?.atLeast);
  const recommends = best.length > 0;
  return [
    (kind === 'winner') !== recommends && `the kind is ${kind}, and the best are [${best}]`,
    recommends &&
      (/^No (clear|variant|value)/.test(sentence) || !best.every((name) => sentence.includes(name))) &&
      `"${sentence}" does not name ${best}`,
    !recommends && sentence.startsWith('Use ') && `"${sentence}" has no best`,
    records.some((each) => best.includes(each.variant.name) && isOpen(each)) && `${best} wins without finishing`,
    ...brokenLawsOfAdvice(answer, records),
  ];
}

async function withFiles<T>(files: Readonly<Record<string, string>>, use: (root: string) => Promise<T>): Promise<T> {
  return withScratchFolder('audit', async (root) => {
    for (const [name, text] of Object.entries(files)) await writeAtomically(join(root, name), text, { sync: false });
    return use(root);
  });
}
