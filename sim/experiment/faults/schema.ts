import { z } from 'zod';
import { accepted, positive, strict, text } from '../../input/fields.ts';
import { duration } from '../../input/units.ts';
import { FAILURE_LOG_PARSERS } from './formats.ts';

const formats = Object.keys(FAILURE_LOG_PARSERS);

/** An entry among a scenario's `faults` that stands for all outages of a recorded log. */
export const failureLogSchema = strict({
  kind: z.literal('failure-log'),
  file: text.describe('plain or gzip; relative to the scenario, or to where evenkeel is started'),
  format: z
    .enum(['csv', 'lanl', 'google-machine-events'], accepted(formats.join(', ')))
    .optional()
    .describe('`csv` (a table of your own), `lanl` or `google-machine-events`; recognised by default'),
  at: duration
    .optional()
    .describe('when the first failure strikes; 0 by default, or with `fit` a tenth into the time after the warm-up'),
  from: duration.default(0).describe('where to start, as logged time since the first failure'),
  until: duration.optional().describe('where to stop, as logged time since the first failure'),
  timeScale: z
    .union([positive, z.literal('fit')], accepted('a number above 0, or fit'))
    .default(1)
    .describe(
      'speed-up over the recorded time; `fit`: fast enough to play the whole log, but no speed-up in a long run',
    ),
  repairTime: duration
    .refine((value) => value > 0, 'accepted: more than 0')
    .optional()
    .describe(
      'time that your cluster takes to copy the data of a lost machine; repairs are then sped up with the log. ' +
        'Without this or `fit`, they run at their real speed',
    ),
  only: text.optional().describe('only nodes with this prefix: `20/` is system 20 of lanl'),
  nodes: z
    .union(
      [z.array(text).min(1), z.record(text, text)],
      accepted('a list of nodes, or an object from logged nodes to them'),
    )
    .optional()
    .describe(
      'targets for the logged machines: a list, assigned in order of first failure, or a map from logged name to ' +
        'target, which skips unmapped machines. By default the data nodes or hosts of the same name; if none ' +
        'match, all data nodes in turn',
    ),
  downFor: duration
    .optional()
    .describe('duration of failures without an end, on the clock of the log; permanent by default'),
});

export type FailureLogSpec = z.output<typeof failureLogSchema>;
