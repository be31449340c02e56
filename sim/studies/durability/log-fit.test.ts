import { sumSimple } from 'simple-statistics';
import { describe, expect, it } from 'vitest';
import type { LoggedFailure } from '../../experiment/faults/failure.ts';
import { FAILURE_LOG_PARSERS } from '../../experiment/faults/formats.ts';
import { uniformHardware } from './designs.ts';
import { FailureSource } from './failure-source.ts';
import { countClosePairs, fitLog, logHazards, upperBoundFit } from './log-fit.ts';
import { DAY_MS, YEAR_MS } from './model.ts';

function outage(node: string, day: number, days: number | null = null, cause = ''): LoggedFailure {
  return { node, startMs: day * DAY_MS, endMs: days === null ? null : (day + days) * DAY_MS, cause };
}

describe('the fit of a log', () => {
  const year = { machines: 50, period: YEAR_MS };
  const allLost = { ...year, share: 1 };

  it('needs a share if no outage has an end, unless the causes or the user’s rules decide', () => {
    const log = [outage('a', 0), outage('b', 9, null, 'disk replaced')];
    expect(() => fitLog(log, year)).toThrow('--share: missing');
    expect(() => fitLog(log, { ...year, destroys: ['24h'] })).toThrow('--share: missing');
    expect(fitLog(log, allLost).destructive).toEqual(log);
    expect(fitLog(log, { ...year, destroys: ['no-end'] }).destructive).toEqual(log);
    expect(fitLog(log.slice(1), year).destructive).toEqual(log.slice(1));
  });

  it('takes outages for destructive by end, duration and cause, and each only once', () => {
    const log = [
      outage('gone', 0),
      outage('gone', 0),
      outage('long', 1, 3),
      outage('long', 2, 1),
      outage('swap', 5, 0.1, '2 Drives'),
      outage('panic', 6, 0.1, 'driver'),
      outage('boot', 7, 0.9),
    ];
    expect(fitLog(log, year).destructive.map(({ node }) => node)).toEqual(['gone', 'long', 'swap']);
    expect(fitLog(log, { ...year, destroys: ['all'] }).perMachineYear).toBeCloseTo(0.1, 9);
  });

  it('does not count a full disk as destroyed, unless a rule says so', () => {
    const causes = ['Disk full', 'full disk', 'out of disk space', 'full disk failure'];
    const log = causes.map((cause, day) => outage(`m${day}`, day, 0.01, cause));
    expect(fitLog(log, year).destructive).toEqual(log.slice(3));
    expect(fitLog(log, { ...year, destroys: ['disk full'] }).destructive).toEqual(log.slice(0, 1));
  });

  it('takes an open outage for as long as the log saw it last', () => {
    const log = [outage('old', 0), outage('recent', 28), outage('boot', 30, 0.1)];
    expect(fitLog(log, { destroys: ['7d'] }).destructive.map(({ node }) => node)).toEqual(['old']);
  });

  it('counts every removal in a Google log without returns, and takes few of them for final', () => {
    const lines = [5, 6, 5, 5].map((machine, day) => `${day * DAY_MS * 1_000},${machine},1,p,1,1`);
    const fit = fitLog(FAILURE_LOG_PARSERS['google-machine-events'](lines.join('\n')), year);
    expect(fit).toMatchObject({ outages: 4, isShareAssumed: true });
    expect(fit.perMachineYear).toBeCloseTo((4 / 50) * 0.01083, 6);
  });

  it('lets each outage of a burst destroy data by its own chance', () => {
    const fit = fitLog([outage('a', 0), outage('b', 0), outage('c', 0)], { machines: 3, period: YEAR_MS, share: 0.1 });
    const sources = logHazards(fit, 'host', 3).map(
      (hazard) => new FailureSource(hazard, uniformHardware(3, 1, 1).nodes),
    );
    const rates = [[0], [0, 1], [0, 1, 2]].map((nodes) => sumSimple(sources.map((source) => source.rateOf(nodes))));
    expect(rates).toEqual([0.1, 0.01, 0.001].map((rate) => expect.closeTo(rate, 9)));
  });

  it.each([10, 50, 200])('keeps the rate of a machine in a cluster of %i, bursts included', (count) => {
    const fit = fitLog(
      [outage('a', 0), outage('b', 9), outage('c', 9.001), outage('d', 9.002), outage('e', 9.1)],
      allLost,
    );
    expect(fit).toMatchObject({ singles: 2, bursts: [{ size: 3, count: 1 }] });
    const { nodes } = uniformHardware(count, 3, 1);
    expect(
      sumSimple(logHazards(fit, 'host', count).map((hazard) => new FailureSource(hazard, nodes).rateOf([0]))),
    ).toBeCloseTo(0.1, 9);
  });

  it.each([
    [10, 4.795, 18.39],
    [200, 173.24, 229.72],
  ])('bounds a rate by the Poisson interval of its count, %i', (length, low, high) => {
    const fit = fitLog(
      Array.from({ length }, (_, i) => outage(`m${i % 50}`, i)),
      allLost,
    );
    expect(logHazards(fit, 'host', 50, 'low')[0]?.severities[0]?.perYear).toBeCloseTo(low / 50, 3);
    expect(logHazards(fit, 'host', 50, 'high')[0]?.severities[0]?.perYear).toBeCloseTo(high / 50, 3);
  });

  it.each([
    [0.05, true],
    [30, false],
  ])('tells whether failures %f days apart cluster more than the model', (days, isTooMany) => {
    const fit = fitLog(
      Array.from({ length: 10 }, (_, i) => outage(`m${i}`, i * days)),
      allLost,
    );
    expect(countClosePairs(fit, DAY_MS / 4).isTooMany).toBe(isTooMany);
    expect(upperBoundFit(fit, DAY_MS / 4).bursts).toEqual(isTooMany ? [{ size: 5, count: 2 }] : []);
  });
});
