import { describe, expect, it } from 'vitest';
import { notice, textNotices } from '../../sim/notices/notice.ts';
import { comparisonSchema, type RunRecord } from '../../sim/record/schema.ts';
import { toStoredWarnings, warningsToPrintBeforeRun } from '../answer/warnings.ts';
import { comparisonJunit } from '../export/junit.ts';
import { comparisonMarkdown } from '../export/markdown.ts';
import { sentenceHtml } from '../page/first-screen/lines.ts';
import { comparing, type Values } from '../testdata/comparing.ts';
import { syntheticComparison } from '../testdata/synthetic.ts';
import { answerComparison } from './answer.ts';

const around = (ms: number) => [1, 1.02, 0.97, 1.03, 0.98].map((factor, i) => ms * factor + (i - 2) / 10);
const always = (value: number) => [value, value, value, value, value];
const clear = comparing({ getP99Ms: { random: around(800), least: around(20) } });
const slo = [{ figure: 'getP99Ms', max: 100 }];

type Input = typeof clear;

function answerTo(input: Input) {
  const answer = answerComparison(input);
  expect(answer.headline.length).toBeLessThanOrEqual(100);
  expect(answer.sentence.startsWith(answer.headline)).toBe(true);
  return answer;
}

/** The comparison with the runs of these variants changed. */
function changing(input: Input, variants: readonly string[], change: (record: RunRecord) => Partial<RunRecord>): Input {
  const changed = (record: RunRecord) =>
    variants.includes(record.variant.name) ? { ...record, ...change(record) } : record;
  return { ...input, records: input.records.map(changed) };
}

const noticeIn = (input: Input, kind: string) => answerTo(input).notices.find((each) => each.kind === kind);

describe('an alarm', () => {
  it('heads every view', () => {
    const answer = answerTo(syntheticComparison({ seeds: 2, dataNodes: 3, buckets: 4, broken: true }));
    expect(answer.alarm).toMatchObject({ kind: 'violated' });
    for (const view of [comparisonJunit([answer]), comparisonMarkdown(answer, '')])
      expect(view).toContain(answer.headline);
  });

  it('is a failed assumption, which is then no note too', () => {
    const stuck = changing(clear, ['least'], () => ({ workLeft: { kind: 'stuck', why: 'no room' } }));
    expect(answerTo(stuck)).toMatchObject({ alarm: { kind: 'assumption' }, notes: [] });
    expect(noticeIn(stuck, 'proviso')).toMatchObject({ severity: 'decisive' });
  });

  it('is no violated check for a refused drain, unless another fault touched nothing', () => {
    const idle = { kind: 'crash', line: 'crash', targets: ['data-3'], startMs: 1, endMs: null, effects: 0 };
    const drain = { ...idle, kind: 'drain', refused: 'too few' };
    const answerWith = (...faults: RunRecord['faults']) =>
      answerTo(
        changing(clear, ['least'], () => ({
          faults,
          workLeft: { kind: 'stuck', cause: 'refused', why: 'too few' },
          checks: [
            { id: 'faults-fired', kind: 'correctness', verdict: 'violated', statement: '', detail: '', evaluated: 1 },
          ],
        })),
      );
    expect(answerWith(drain)).toMatchObject({ alarm: { kind: 'assumption' }, failures: [], decision: { best: [] } });
    expect(answerWith(drain, idle).alarm).toEqual({ kind: 'violated', checks: ['faults-fired'] });
    expect(answerWith(idle).headline).not.toContain('store');
  });
});

describe('the headline', () => {
  const long = 'l'.repeat(300);

  it.each<Values>([
    { random: around(800), [long]: around(20) },
    { [long]: [800], [`${long}b`]: [20] },
    { [long]: [101, 1500], [`${long}b`]: [8, 6], [`${long}c`]: [8, 7] },
    { [long]: [500, 600], [`${long}b`]: [700, 300] },
    { [long]: [5, 6, 7] },
  ])('is short however long the names, with or without an objective: %#', (getP99Ms) => {
    for (const scenario of [{}, { slo }])
      expect(answerTo(comparing({ getP99Ms }, scenario)).headline).not.toMatch(/\bbut\b/);
  });

  it('says what was seen of the objectives, and leaves the doubt to its line', () => {
    expect(answerTo(comparing({ getP99Ms: { a: [400, 101, 102], b: [20, 99, 30] } }, { slo }))).toMatchObject({
      headline: 'Only b meets your objective',
      decision: { kind: 'undecided', best: [] },
      lines: [{ label: 'result' }, { label: 'doubt', text: '3 seeds cannot rule out chance: --seeds 10' }],
      notes: [],
    });
  });

  it('leaves a price to its line', () => {
    const priced = (retrying: readonly number[], today = always(1)) =>
      answerTo(
        comparing(
          {
            availability: { today, [long]: always(1) },
            bytesMoved: { today: around(900), [long]: around(100) },
            getP99Ms: { today: around(100), [long]: retrying },
          },
          { answeredBy: ['bytesMoved', 'getP99Ms'] },
        ),
      );
    expect(priced(around(143)).lines.at(-1)).toMatchObject({
      label: 'price',
      text: expect.stringMatching(/^get p99 is 143 ms .* against 100 ms with "today"$/),
    });
    expect(priced(around(105)).decision.caveats).toEqual([]);
    const failing = priced(around(143), [0.969, 0.971, 0.97, 0.972, 0.968]);
    expect(failing.lines.at(-1)?.text).toMatch(/with "today", not counting the requests that fail there$/);
  });
});

it('gives no column to a figure in which the variants tie, unless an objective is missed', () => {
  const figures = {
    getP99Ms: { a: around(800), b: around(20) },
    putP99Ms: { a: around(50), b: [52, 48, 53, 47, 51] },
  };
  const alike = (slo: RunRecord['scenario']['slo']) =>
    answerTo(comparing(figures, { answeredBy: ['getP99Ms', 'putP99Ms'], slo })).figures.alike.map(
      ({ figure }) => figure,
    );
  expect([alike([]), alike([{ figure: 'putP99Ms', max: 10 }])]).toEqual([['putP99Ms'], []]);
});

describe('the notes', () => {
  /** Only stored comparisons hold this notice. */
  const ONE_SEED = { kind: 'one-seed', severity: 'decisive', facts: {} } as const;

  it('put what a reader assumed first, and leave the headline alone', () => {
    const found = [ONE_SEED, ...textNotices(['sizes are guessed'], 'decisive')];
    const warnings = toStoredWarnings(found.map((each) => ({ path: 'traffic', notice: each })));
    const { alarm, notes } = answerTo({ ...clear, comparison: { ...clear.comparison, warnings } });
    expect([alarm, ...notes.map(({ kind }) => kind)]).toEqual([null, 'text', 'one-seed']);
  });

  it.each([
    [10, true],
    [6, false],
  ])('say that no request queues only after a tie: a median of %d ms against 10 ms', (median, isTold) => {
    const { comparison, records } = comparing({
      getP99Ms: { far: [20, 30], near: [30, 20] },
      getP50Ms: { far: [10, 10], near: [median, median] },
    });
    const idle = notice('idle', 'decisive', { busyShare: 0.01, rate: 900, nodes: null });
    const warnings = toStoredWarnings([{ path: 'traffic', notice: idle }]);
    expect(warningsToPrintBeforeRun(warnings)).toEqual([]);
    expect(noticeIn({ records, comparison: { ...comparison, warnings } }, 'idle') !== undefined).toBe(isTold);
  });

  it.each([
    [{}, false],
    [{ answeredBy: ['peakToMean'] }, true],
  ])('give the imbalance of chance only if the request imbalance is asked about: %j', (scenario, isTold) => {
    const level = { random: around(1.8), least: around(1.8) };
    const getP99Ms = { random: around(800), least: around(20) };
    const input = comparing({ getP99Ms, peakToMean: level, randomPeakToMean: level }, scenario);
    expect(noticeIn(input, 'chance-is-high') !== undefined).toBe(isTold);
  });

  it('do not repeat the doubt about one seed', () => {
    const { comparison, records } = comparing({ getP99Ms: { random: [800], least: [20] } });
    const warnings = toStoredWarnings([{ path: 'seeds', notice: ONE_SEED }]);
    const { why, notes, notices } = answerTo({ records, comparison: { ...comparison, warnings } });
    expect(why).toContainEqual(expect.stringContaining('--seeds'));
    expect([notes, notices[0]?.kind]).toEqual([[], 'one-seed']);
  });

  it('show the stored message of a warning of an unknown kind, as text and after the known kinds', () => {
    const unknown = { kind: 'no-blocks', severity: 'decisive', facts: {} };
    const warnings = comparisonSchema.shape.warnings.parse([
      { path: 'traffic', message: 'no request reads <b>a block</b>', notice: unknown },
      { path: 'traffic', message: 'outdated words', notice: notice('closed-loop', 'decisive', {}) },
    ]);
    const { notes } = answerTo({ ...clear, comparison: { ...clear.comparison, warnings } });
    expect(notes).toMatchObject([
      { text: expect.stringMatching(/^Closed loop/) },
      { ...unknown, text: 'No request reads <b>a block</b>' },
    ]);
    expect(notes.map(({ text }) => sentenceHtml(text).text).join()).toContain('&lt;b&gt;a block&lt;/b&gt;');
  });

  it('show the texts of an older comparison and its records', () => {
    const comparison = { ...clear.comparison, warnings: [{ path: 'seeds', message: 'too few' }] };
    const records = clear.records.map((record) => ({ ...record, notes: ['Closed loop'] }));
    expect(answerTo({ comparison, records }).notices.map(({ text }) => text)).toEqual([
      'seeds: too few',
      'Closed loop',
    ]);
  });

  it.each([
    ['least', 1, 'decisive'],
    ['slow-1', 1, 'decisive'],
    ['least', 9, 'decisive'],
    ['slow-1', 9, 'detail'],
  ])('take a policy that was off in %s, among %i more losers, as %s', (name, losers, severity) => {
    const slow = Array.from({ length: losers }, (_, i) => [`slow-${i + 1}`, around(900)]);
    const input = comparing({ getP99Ms: { random: around(800), least: around(20), ...Object.fromEntries(slow) } });
    const switchedOff = [{ policy: 'zone-aware', why: 'one zone', nodes: [] }];
    expect(
      noticeIn(
        changing(input, [name], () => ({ switchedOff })),
        'switched-off',
      ),
    ).toMatchObject({ severity });
  });

  const open = comparing({ getP99Ms: { random: [5, 6, 7], least: [6, 5, 10] } });

  it.each([
    ['helps all, beside a clear winner', clear, ['random', 'least'], 'detail'],
    ['helps the loser', clear, ['random'], 'detail'],
    ['helps only the winner', clear, ['least'], 'decisive'],
    ['may hide a difference', open, ['random', 'least'], 'decisive'],
  ])('tell of the pictured seed, for a safeguard that %s', (_, input, variants, severity) => {
    const count = 1e9;
    const gray = {
      kind: 'gray',
      count,
      firstMs: 0,
      lastMs: 1,
      nodeCount: 1,
      nodes: [{ id: 'data-1', count }],
    } as const;
    const guarded = changing(input, variants, () => ({ interventions: [{ ...gray, nodes: [...gray.nodes] }] }));
    expect(noticeIn(guarded, 'reads-avoided')).toMatchObject({ severity, facts: { seed: answerTo(guarded).seed } });
  });

  const decided = (atMs: number, subject: string, chose: string) => ({
    atMs,
    by: 'rebalance',
    subject,
    chose,
    why: '',
    rejected: [],
  });

  it.each([
    ['cluster.rebalancer', { kind: 'rebalancer', chose: 'pause' }],
    ['cluster.settings.metadata.transfers.perNode', { kind: 'no-transfers' }],
    ['cluster.data.cacheBytes', { kind: 'no-effect', settings: ['cluster.data.cacheBytes'] }],
  ])('say why a variant that sets %s ran as the baseline', (path, reason) => {
    const input = comparing({ getP99Ms: { today: around(800), twin: around(800), least: around(20) } });
    const twins = changing(input, ['today', 'twin'], ({ seed, variant, ledger }) => ({
      fingerprint: String(seed),
      variant: { ...variant, settings: variant.name === 'twin' ? { [path]: '1' } : {} },
      ledger: { ...ledger, entries: [] },
      decisions: { entries: [decided(1, 'plan', 'pause'), decided(2, 'balance', 'move nothing')], omitted: 0 },
    }));
    expect(noticeIn(twins, 'identical')).toMatchObject({ severity: 'decisive', facts: { reasons: [reason] } });
  });

  it.each([
    ['threshold', 'none'],
    ['none', 'threshold'],
  ])('explain a tie of %s and %s by the rebalancer that could have moved data', (first, second) => {
    const input = comparing({ getP99Ms: { [first]: around(800), [second]: around(800) } });
    const twins = changing(input, [first, second], ({ seed, variant, ledger }) => ({
      fingerprint: String(seed),
      variant: { ...variant, settings: { 'cluster.rebalancer': variant.name } },
      ledger: { ...ledger, entries: [] },
      decisions: { entries: [decided(2, 'balance', 'move nothing')], omitted: 0 },
    }));
    const cause = answerComparison(twins).lines.find(({ label }) => label === 'cause');
    expect(cause?.text).toMatch(/^no rebalancer made a move: with threshold, /);
  });

  it.each([
    [2_000, 'stopped-short'],
    [500, 'ends-before-moves'],
  ])('say of a rebalancer that rests at %i ms, with a join at 1 s: %s', (atMs, kind) => {
    const resting = changing(comparing({ bytesMoved: { a: [0] } }), ['a'], ({ ledger, durability }) => ({
      faults: [{ kind: 'add-nodes', line: '', targets: [], startMs: 1_000, endMs: null, effects: 1 }],
      figures: { bytesMoved: { label: 'Data moved', unit: 'bytes', better: 'lower', value: 0, atLeast: true } },
      workLeft: { kind: 'due', why: '' },
      ledger: { ...ledger, entries: [], movedBytes: {}, leastBytes: 100 },
      durability: { ...durability, spans: [] },
      decisions: { entries: [decided(atMs, 'balance', 'move nothing')], omitted: 0 },
    }));
    expect(answerTo(resting).notes.map((note) => note.kind)).toEqual([kind]);
  });
});

it('ends with the setup, unless a record is too old to have one', () => {
  const setup = { dataNodes: 8, requestsPerS: 30, users: 0, disks: [], defaults: { zones: 3 } };
  const lastLine = (...variants: string[]) =>
    answerTo(changing(clear, variants, ({ scenario }) => ({ scenario: { ...scenario, setup } }))).lines.at(-1);
  expect(lastLine('random', 'least')).toMatchObject({
    label: 'setup',
    text: '8 data nodes, 30 requests/s; by default 3 zones',
  });
  expect(lastLine('random')?.label).not.toBe('setup');
  expect(lastLine()?.label).not.toBe('setup');
});
