import { InvalidArgumentError, Option } from 'commander';
import type { ComparisonShard } from '../record/shard.ts';
import { rejectArgument } from './options.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** The option `--shard`, which runs only part of the trials: `2/4`, or the part that the scheduler gave this job. */
export function shardOption(): Option {
  return new Option(
    '--shard <k/n>',
    'run only the k-th of n parts; "auto/4" takes k from Kubernetes, Slurm or GitLab, "auto" also n',
  ).argParser((text) => parseShard(text, process.env));
}

export function parseShard(text: string, environment: Environment): ComparisonShard {
  const [, part, parts] = /^(\d+|auto)(?:\/(\d+))?$/.exec(text) ?? [];
  const shard = part === 'auto' ? shardFromScheduler(environment) : { number: Number(part), of: Number.NaN };
  const { number } = shard;
  const of = parts === undefined ? shard.of : Number(parts);
  if (part === 'auto') checkSlurmArray(of, environment);
  if (Number.isInteger(number) && Number.isSafeInteger(of) && number >= 1 && number <= of) return { number, of };
  if (part !== 'auto') rejectArgument(text, '1/4 to 4/4 for four parts, or auto/4');
  throw new InvalidArgumentError(
    `found part ${number} of ${Number.isNaN(of) ? 'an unknown number' : of} in the environment; accepted: auto/N, where N is the number of jobs`,
  );
}

/**
 * Refuses a partial Slurm array. A task's shard is its position in the array, which changes if only some tasks are
 * resubmitted.
 */
function checkSlurmArray(parts: number, environment: Environment): void {
  const [id = 0, count] = ['ID', 'COUNT'].map((name) => Number(environment[`SLURM_ARRAY_TASK_${name}`] || Number.NaN));
  if (!count || (count === parts && (count > 1 || id <= 1))) return;
  const of = count === parts ? 'N' : parts;
  const own = id === 0 ? `--shard 1/${of}` : `--shard ${id}/${of} (${id + 1}/${of} if the first array began at 0)`;
  throw new InvalidArgumentError(
    `found task ${id} in a Slurm array of ${count}; accepted: an array of all ${of} parts, or for this task ${own}`,
  );
}

function shardFromScheduler(environment: Environment): ComparisonShard {
  const value = (name: string, otherwise = Number.NaN) => Number(environment[name] || otherwise);
  const found = [
    // Kubernetes counts from 0, and does not say how many jobs there are.
    { number: value('JOB_COMPLETION_INDEX') + 1, of: Number.NaN },
    {
      number: (value('SLURM_ARRAY_TASK_ID') - value('SLURM_ARRAY_TASK_MIN', 1)) / value('SLURM_ARRAY_TASK_STEP', 1) + 1,
      of: value('SLURM_ARRAY_TASK_COUNT'),
    },
    { number: value('CI_NODE_INDEX'), of: value('CI_NODE_TOTAL') },
  ].find(({ number }) => !Number.isNaN(number));
  if (found !== undefined) return found;
  throw new InvalidArgumentError(
    'found no job number in the environment; accepted: JOB_COMPLETION_INDEX, SLURM_ARRAY_TASK_ID or CI_NODE_INDEX, or a part such as 1/4',
  );
}
