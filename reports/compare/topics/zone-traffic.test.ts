import { expect, it } from 'vitest';
import { changing, comparing, type Input } from '../../testdata/comparing.ts';
import { longRecord } from '../../testdata/long-record.ts';
import { answerComparison } from '../answer.ts';

const each = (near: number, far: number) => ({ far: Array(5).fill(far), near: Array(5).fill(near) });

function inZones(perOp: number, moved: number): Input {
  return comparing({
    getP99Ms: each(10, 10),
    goodputPerS: each(100, 100),
    availability: each(1, 1),
    bytesBetweenZonesPerOp: each(perOp, 1e6),
    bytesMovedBetweenZones: each(moved, 4e9),
  });
}

const notesOf = (input: Input) => answerComparison(input).notices.filter(({ kind }) => kind === 'bytes-between-zones');

it.each([
  ['requests', inZones(2e5, 4e9), 'A month of such requests sends 51.8 TB between zones with near and 259 TB with far'],
  ['moves', inZones(1e6, 1e9), 'The moves send 1 GB between zones with near and 4 GB with far'],
])('prefers the variant whose %s send less between zones, and gives the volumes', (_, input, text) => {
  expect(answerComparison(input).decision.best).toEqual(['near']);
  expect(notesOf(input).map((note) => note.text)).toEqual([text]);
});

it('takes a long run’s month from the rate that clients send, and not from its worst window', async () => {
  const { longRun } = await longRecord('heal-a-terabyte.yaml', 'near', 1);
  const load = longRun.load && { ...longRun.load, requestsPerS: [100, 300] };
  const input = changing(inZones(2e5, 4e9), () => ({ longRun: { ...longRun, load } }));
  expect(notesOf(input)[0]?.text).toMatch(/^A month of such requests sends 104 TB/);
});

it('says nothing of a small gap', () => {
  const input = inZones(0.9e6, 3.9e9);
  expect([answerComparison(input).decision.best, notesOf(input)]).toEqual([[], []]);
});

it('counts no cost between zones that are only a default', () => {
  const setup = { dataNodes: 3, requestsPerS: 100, users: 0, disks: [], defaults: { zones: 3 } };
  const input = changing(inZones(2e5, 1e9), ({ scenario }) => ({ scenario: { ...scenario, setup } }));
  expect(answerComparison(input).decision.best).toEqual([]);
});
