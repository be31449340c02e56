import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadScenario, resolveVariant } from '../experiment/scenario/load.ts';
import type { ScenarioInput } from '../experiment/schema/scenario-schema.ts';
import { runTrial } from '../experiment/trial.ts';
import { folderForFile } from './folders.ts';
import { ROOT, smallScenario, trialOf } from './trials.ts';

/** A folder for the programs and scenarios of one test file. */
export function programFolder() {
  const folder = folderForFile({ prefix: 'evenkeel programs $é-' });
  const write = (name: string, text: string, mode = 0o755) => {
    writeFileSync(join(folder, name), text, { mode });
    return join(folder, name);
  };
  const scenario = (changes: Partial<ScenarioInput>) => write('small.json', JSON.stringify(smallScenario(changes)));
  /** Seed 2 has a salted layout. */
  const records = async (changes: Partial<ScenarioInput>) => {
    const loaded = await loadScenario(ROOT, scenario(changes), []);
    const variants = Object.keys(loaded.scenario.variants).map((name) => resolveVariant(loaded, name));
    return Promise.all(variants.map((variant) => runTrial(trialOf(variant, 2))));
  };
  return { folder, write, scenario, records };
}

/** A node joins and another is drained, in fewer zones than there are replicas. */
export const CHANGES: Partial<ScenarioInput> = {
  duration: '4s',
  cluster: {
    zones: ['a', 'b'],
    data: { count: 6, standby: 1, overrides: { 'data-3': { weight: 2 } } },
    gateways: { count: 2 },
    partitions: 32,
    settings: { metadata: { settleMs: 300 } },
  },
  faults: [
    { kind: 'add-nodes', target: 'data-7', at: '0.5s' },
    { kind: 'drain', target: 'data-2', at: '2s' },
  ],
};

/** A balancer in Node that runs `onPick` before it picks the first. It notes its process in FILE.pids. */
export const balancerProgram = (onPick = '', description = '') => `#!${process.execPath}
const fs = require('node:fs');
const note = (pid) => fs.appendFileSync(__filename + '.pids', pid + '\\n');
const hang = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
let created;
note(process.pid);
require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { call, id, eligible, key } = JSON.parse(line);
  const answer = (fields) => console.log(JSON.stringify({ id, ...fields }));
  if (call === 'describe') answer({ protocol: 1, family: 'balancer', ${description} });
  if (call === 'create') created = line;
  if (call !== 'pick') return;
  ${onPick};
  answer({ backend: eligible[0].id });
});
`;

export function processesOf(file: string): string[] {
  return readFileSync(`${file}.pids`, 'utf8').trim().split('\n');
}

/** Zombies do not count: a container may have no process that reaps them. */
export function survivorsOf(file: string): string[] {
  return processesOf(file).filter((pid) => {
    try {
      if (process.platform === 'linux') return !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
      return process.kill(Number(pid), 0);
    } catch {
      return false;
    }
  });
}
