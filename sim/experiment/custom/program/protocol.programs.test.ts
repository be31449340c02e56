import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { programFolder } from '../../../testdata/programs.ts';
import { ROOT } from '../../../testdata/trials.ts';

/** Programs in Python that use the optional parts of protocol 1, which the examples of `init` leave out. */

const { folder, records } = programFolder();
cpSync(join(ROOT, 'sim/testdata/protocol-1'), folder, { recursive: true });

it('plays a join with three programs, and calls each of their methods', async () => {
  const [record] = await records({
    duration: '6s',
    cluster: {
      zones: ['a'],
      data: { count: 4, standby: 1 },
      partitions: 8,
      settings: { metadata: { settleMs: 1_000 } },
    },
    faults: [{ kind: 'add-nodes', target: 'data-5', at: '1s' }],
    variants: {
      python: {
        balancer: { name: './balancer.py', options: { pauseMs: 500 } },
        placement: './placement.py',
        rebalancer: './rebalancer.py',
      },
    },
  });
  expect(record?.figures['bytesMoved']?.value).toBeGreaterThan(0);
  const lines = readFileSync(join(folder, 'calls.jsonl'), 'utf8').trim().split('\n');
  const methodsOf = (family: string) => new Set(lines.flatMap((line) => Object.keys(JSON.parse(line)[family] ?? {})));
  const always = ['describe', 'create'];
  expect(methodsOf('balancer')).toEqual(new Set([...always, 'update', 'pick', 'onDone', 'onFeedback', 'refresh']));
  expect(methodsOf('placement')).toEqual(new Set([...always, 'replicas', 'table']));
  expect(methodsOf('rebalancer')).toEqual(new Set([...always, 'plan', 'serve', 'whyNone']));
});

it('names an open pick of the same backend in each onDone', async () => {
  // Answers overtake each other behind a slow disk. The program exits if a `pickId` is wrong.
  const [record] = await records({
    faults: [{ kind: 'slow-disk', target: 'data-1', at: '0s', factor: 5 }],
    variants: { python: { balancer: './picks.py' } },
  });
  expect(record?.figures['availability']?.value).toBe(1);
});
