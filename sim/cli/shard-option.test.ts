import { expect, it } from 'vitest';
import { parseShard } from './shard-option.ts';

const slurm = (id: number, min: number, step: number) => ({
  SLURM_ARRAY_TASK_ID: `${id}`,
  SLURM_ARRAY_TASK_MIN: `${min}`,
  SLURM_ARRAY_TASK_STEP: `${step}`,
  SLURM_ARRAY_TASK_COUNT: '4',
});

it.each([
  ['2/4', { JOB_COMPLETION_INDEX: '0' }, 2],
  ['auto/4', { JOB_COMPLETION_INDEX: '0' }, 1],
  ['auto', slurm(0, 0, 1), 1],
  ['auto', slurm(4, 1, 1), 4],
  ['auto', slurm(14, 10, 2), 3],
  ['auto', { CI_NODE_INDEX: '3', CI_NODE_TOTAL: '4' }, 3],
])('reads %s in %j as part %i of 4', (text, environment, number) => {
  expect(parseShard(text, environment)).toEqual({ number, of: 4 });
});

it.each([
  ['2', {}, 'accepted: 1/4 to 4/4'],
  ['auto/4', { JOB_COMPLETION_INDEX: '' }, 'found no job number'],
  ['auto', { JOB_COMPLETION_INDEX: '1' }, 'part 2 of an unknown number'],
  ['auto/4', { JOB_COMPLETION_INDEX: '4' }, 'part 5 of 4'],
  ['auto/16', { ...slurm(7, 7, 1), SLURM_ARRAY_TASK_COUNT: '1' }, '--shard 7/16'],
  ['auto/16', slurm(7, 5, 1), '--shard 7/16'],
  ['auto', { ...slurm(7, 7, 1), SLURM_ARRAY_TASK_COUNT: '1' }, '--shard 7/N'],
])('refuses %s in %j', (text, environment, message) => {
  expect(() => parseShard(text, environment)).toThrow(message);
});
