import { z } from 'zod';
import { percent } from '../../base/units.ts';
import type { Message, RandomStream } from '../../host.ts';
import type { RequestRejector } from '../node.ts';
import { defineFault } from './fault.ts';
import { applyOverlays } from './shared/apply-overlays.ts';

/**
 * A node that refuses requests at once while its heartbeats look well. It seems idle, so balancers that choose the
 * least loaded node send it even more: a sinkhole ("Site Reliability Engineering", 2016, ch. 20).
 */
export const fastErrors = defineFault({
  kind: 'fast-errors',
  summary:
    'makes the targets refuse a share of the requests at once, before any work. The targets still send ' +
    'their own messages, such as heartbeats',
  counts: 'requests refused',
  target: 'nodes',
  duration: 'optional',
  params: {
    rate: z.number().gt(0).max(1).default(1).describe('share of the requests, 0 to 1'),
    requests: z.string().default('').describe('only kinds with this prefix, such as `block.read`; all by default'),
    afterMs: z.number().positive().optional().describe('how long a refusal takes; no time by default'),
  },
  describe: ({ target, params: { rate, afterMs } }) =>
    `${target} refuses ${percent(rate)} of requests ${afterMs === undefined ? 'at once' : `after ${afterMs} ms`}`,
  start: ({ world, targets, params, random }) =>
    applyOverlays(
      targets,
      ({ firewalls }) => firewalls,
      (node) =>
        new Refusals(params.rate, params.requests, random, params.afterMs, (request) =>
          world.reportRefusal(node, request),
        ),
    ),
});

class Refusals implements RequestRejector {
  touched = 0;
  readonly afterMs: number | undefined;
  readonly #rate: number;
  readonly #prefix: string;
  readonly #random: RandomStream;
  readonly #report: (request: Message) => void;

  constructor(
    rate: number,
    prefix: string,
    random: RandomStream,
    afterMs: number | undefined,
    report: (request: Message) => void,
  ) {
    this.#report = report;
    this.afterMs = afterMs;
    this.#rate = rate;
    this.#prefix = prefix;
    this.#random = random;
  }

  get refusesAll(): boolean {
    return this.#rate === 1 && this.#prefix === '';
  }

  refuses(request: Message): boolean {
    if (!request.kind.startsWith(this.#prefix) || this.#random.next() >= this.#rate) return false;
    this.touched++;
    this.#report(request);
    return true;
  }
}
