import { z } from 'zod';
import { accepted, positive, strict, text } from '../../input/fields.ts';
import { duration } from '../../input/units.ts';
import { FAILURE_LOG_PARSERS } from './formats.ts';

const formats = Object.keys(FAILURE_LOG_PARSERS);

/** An entry among a scenario's `faults` that stands for all outages of a recorded log. */
export const failureLogSchema = strict({
  kind: z.literal('failure-log'),
  file: text.describe(
    'the path of the log (plain or gzip), relative to the scenario or to the folder in which you start evenkeel',
  ),
  format: z
    .enum(['csv', 'lanl', 'google-machine-events'], accepted(formats.join(', ')))
    .optional()
    .describe('`csv` (a table of your own), `lanl` or `google-machine-events`; recognised by default'),
  at: duration
    .optional()
    .describe(
      'when the first failure strikes. The default is 0, or with `fit` the moment when a tenth of the time ' +
        'after the warm-up has passed',
    ),
  from: duration.default(0).describe('where to start, as logged time since the first failure'),
  until: duration.optional().describe('where to stop, as logged time since the first failure'),
  timeScale: z
    .union([positive, z.literal('fit')], accepted('a number above 0, or fit'))
    .default(1)
    .describe(
      'how many times faster than recorded the log is replayed. `fit` chooses a speed at which the whole log ' +
        'fits into the run, but does not speed up a long run',
    ),
  repairTime: duration
    .refine((value) => value > 0, 'accepted: more than 0')
    .optional()
    .describe(
      'time that your cluster takes to copy the data of a lost machine. Repairs are sped up as much as the log. ' +
        'The default is 6 hours with `fit` or a `timeScale` above 1',
    ),
  only: text
    .optional()
    .describe(
      'replays only the machines whose logged name has this prefix. For example, `20/` selects cluster 20 of ' +
        'the `lanl` log',
    ),
  nodes: z
    .union(
      [z.array(text).min(1), z.record(text, text)],
      accepted('a list of nodes, or an object from logged nodes to them'),
    )
    .optional()
    .describe(
      'the targets that fail in place of the logged machines. A list is assigned to the machines in the ' +
        'order of their first failure. A map from logged name to target skips the machines that it does not ' +
        'name. By default, each machine is the data node or host of the same name. If no name matches, each ' +
        'data node stands for one machine. If there are more machines than targets, an even sample is played',
    ),
  downFor: duration
    .optional()
    .describe(
      'how long a failure lasts if the log gives no end, in logged time. By default such a failure is permanent',
    ),
});

export type FailureLogSpec = z.output<typeof failureLogSchema>;
