import { expect, it } from 'vitest';
import { disturbances, judgeCalibration, watchMachine } from './machine-use.ts';

it('divides the time of the cores among the store, other programs and steal time', () => {
  let counters = { atMs: 500, allCores: 2, idleMs: 70, processorMs: 30, stolenMs: 9 };
  const end = watchMachine(() => counters);
  counters = { atMs: 1_500, allCores: 2, idleMs: 1_070, processorMs: 155, stolenMs: 384 };
  const batches = [
    { atMs: 400, processorMs: 99 },
    { atMs: 900, processorMs: 375 },
  ];
  expect(end(batches)).toMatchObject({ own: 0.5, stolen: 0.375, others: 0.125 });
});

it.each([
  [{ own: 1, others: 0.1 }, []],
  [{ own: 1, others: 0.5 }, ['other programs used 0.50 of 2 cores']],
  [{ own: 1, others: 0, stolen: 0.08 }, []],
  [{ own: 0.5, others: 0, stolen: 0.08 }, ['the host of this virtual machine held back 0.08 of 2 cores']],
  [{ own: 1.9, others: 0 }, ['the store saturated this machine, with 1.90 of 2 cores']],
])('a machine that is used as %j is disturbed by %j', (use, reasons) => {
  expect(disturbances([{ cores: 2, stolen: 0, ...use }])).toEqual(reasons);
});

it.each([
  [{ own: 1.9, stolen: 0.18 }, { disturbed: [] }],
  [
    { own: 1.7, stolen: 0.3 },
    { stolenCores: 0.3, disturbed: [] },
  ],
  [{ own: 1.5, others: 0.5 }, { disturbed: ['other programs used up to 0.50 of 2 cores'] }],
])('a calibration whose full load was %j is judged as %j', (use, expected) => {
  const idle = { cores: 2, own: 0.7, others: 0, stolen: 0 };
  expect(judgeCalibration([idle], [{ ...idle, ...use }])).toEqual(expected);
});

it('a calibration is disturbed if its light load saturates the machine', () => {
  const { disturbed } = judgeCalibration([{ cores: 2, own: 1.9, others: 0, stolen: 0 }], []);
  expect(disturbed).toEqual(['the store saturated this machine, with 1.90 of 2 cores']);
});

it('a calibration keeps the steal time of its worst run', () => {
  const uses = [0.2, 0.4, 0.3].map((stolen) => ({ cores: 2, own: 1, others: 0, stolen }));
  expect(judgeCalibration(uses, []).stolenCores).toBe(0.4);
});
