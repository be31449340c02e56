import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fewestOpen } from '../../../../scenarios/examples/my-balancer.ts';
import { placements } from '../../placements/registry.ts';
import { rebalancers } from '../../rebalancers/registry.ts';
import { balancerConformance } from '../balancer.conformance.ts';
import { balancers } from '../registry.ts';

const readPage = (path: string) => readFileSync(new URL(`../../../docs/${path}`, import.meta.url), 'utf8');

it('the guide shows the example that is tested here', () => {
  const example = readFileSync(new URL('../../../../scenarios/examples/my-balancer.ts', import.meta.url), 'utf8');
  expect(readPage('guides/own-algorithm.md')).toContain(`\`\`\`ts\n${example}\`\`\``);
});

it('the reference has advice for each algorithm', () => {
  const page = readPage('reference/algorithms.md');
  const tables = page.slice(page.indexOf('## Balancers'), page.indexOf('## What an algorithm may know'));
  const names = [balancers, placements, rebalancers].flatMap((family) => [...family.keys()]);
  expect(names.filter((name) => !tables.includes(`\`${name}\``))).toEqual([]);
});

balancerConformance(fewestOpen);
