import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { checkTrial } from '../experiment/trial.ts';
import { RandomChoices } from '../simulator/kernel/random-choices.ts';
import { drawSettings, SETTINGS_GROUPS } from './draw-settings.ts';
import { FAULT_SOURCES } from './fault-sources.ts';
import { FOCI, isFocus } from './focus.ts';
import { drawTrial, resolveTrial } from './fuzz-trial.ts';
import { REDUCERS } from './reductions.ts';
import { scenarioText } from './scenario-file.ts';
import { withinTolerance } from './tolerance.ts';

const SEEDS = Array.from({ length: 300 }, (_, i) => i + 1);
const trials = SEEDS.map((seed) => drawTrial(seed));

describe('drawn trials', () => {
  it('are scenarios that can be run, with settings that their components take', async () => {
    for (const trial of trials.slice(0, 10)) await checkTrial(process.cwd(), resolveTrial(trial));
    for (const group of SETTINGS_GROUPS) {
      const drawn = drawSettings(new RandomChoices(1, 'settings'), new Set([group]));
      expect(drawn, group).not.toEqual(drawSettings(new RandomChoices(1, 'settings'), new Set()));
    }
  });

  it('are the same for the same seed', () => {
    for (const trial of trials.slice(0, 20)) expect(drawTrial(trial.seed)).toEqual(trial);
  });

  it('write ranges and upload in parts', () => {
    for (const op of ['putRange', 'putMultipart'])
      expect(trials.filter(({ input }) => JSON.stringify(input).includes(op)).length).toBeGreaterThan(20);
  });

  it('stay within what the store promises to survive, unless only safety is judged', () => {
    const judged = trials.filter(({ mode }) => mode === 'all');
    expect(judged.length).toBeGreaterThan(200);
    expect(judged.length).toBeLessThan(280);
    for (const { seed, input } of judged) expect(withinTolerance(input), `seed ${seed}`).toBe(true);
  });

  it('end every fault that a quorum could not survive', () => {
    const lasting = new Set(['crash', 'drain', 'leave', 'add-nodes', 'set-weight', 'set-replication', 'transfer-leader']);
    for (const rot of ['bit-rot', 'bad-sectors', 'misdirected-write', 'roll-back-disk', 'read-errors'])
      lasting.add(rot);
    for (const { mode, input, seed } of trials) {
      if (mode !== 'all') continue;
      for (const { kind, duration } of input.faults ?? []) {
        if (duration === undefined) expect(lasting, `seed ${seed}: ${kind}`).toContain(kind);
      }
    }
  });

  it('change the number of copies in some trials: up, down, and more than once', () => {
    const steps = trials.map(({ input }) => {
      const orders = (input.faults ?? []).filter(({ kind }) => kind === 'set-replication');
      const counts = [input.cluster.replication, ...orders.map(({ copies }) => copies)].map(Number);
      return counts.slice(1).map((count, at) => (count > (counts[at] ?? 0) ? 'up' : 'down'));
    });
    for (const wanted of ['', 'up', 'down', 'up,down', 'down,up'])
      expect(steps.filter((each) => each.join() === wanted).length, wanted).toBeGreaterThan(2);
  });

  it('let single disks fail for good', () => {
    const faults = SEEDS.slice(0, 40).flatMap((seed) => drawTrial(seed, 'long-read-errors').input.faults ?? []);
    const dead = faults.filter(({ kind, duration }) => kind === 'read-errors' && duration === undefined);
    expect(dead.length).toBeGreaterThan(0);
    for (const fault of dead) expect(fault).toMatchObject({ rate: 1, target: expect.stringMatching(/^data-/) });
  });

  it('of every focus are valid too, with their faults in order of time', () => {
    for (const focus of Object.keys(FOCI).filter(isFocus)) {
      const drawn = SEEDS.slice(0, 15).map((seed) => drawTrial(seed, focus));
      for (const { mode, input, seed } of drawn) {
        const times = (input.faults ?? []).map(({ at }) => Number(at));
        expect(times, `${focus} ${seed}`).toEqual(times.toSorted((a, b) => a - b));
        // A story that puts its disks back goes beyond the tolerance on purpose.
        if (mode === 'all' && !input.checks?.noLoss) expect(withinTolerance(input), `${focus} ${seed}`).toBe(true);
      }
    }
  });

  it('turn every kind of fault off in some trials and up in others', () => {
    for (const { kind } of FAULT_SOURCES) {
      const counts = trials.map(({ input }) => (input.faults ?? []).filter((fault) => fault.kind === kind).length);
      expect(counts.filter((count) => count > 0).length, kind).toBeGreaterThan(5);
      expect(counts.filter((count) => count === 0).length, kind).toBeGreaterThan(100);
    }
  });
});

describe('steps of shrinking', () => {
  it('lead to valid and different scenarios', () => {
    for (const trial of trials.slice(0, 25)) {
      for (const { name, steps } of REDUCERS) {
        let seen = 0;
        for (const { value: candidate } of steps(trial)) {
          seen += 1;
          if (seen > 8) break;
          expect(candidate.input, `seed ${trial.seed}: ${name}`).not.toEqual(trial.input);
          if (trial.mode === 'all') expect(withinTolerance(candidate.input)).toBe(true);
        }
      }
    }
  });
});

describe('the scenario file of a trial', () => {
  it('holds the trial itself', () => {
    for (const trial of trials.slice(0, 20)) {
      const text = scenarioText(trial, ['why', 'how']);
      expect(text).toMatch(/^# why\n# how\n/);
      expect(parse(text)).toEqual(JSON.parse(JSON.stringify(trial.input)));
    }
  });
});
