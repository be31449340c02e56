import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fewestOpen } from '../../../../scenarios/examples/my-balancer.ts';
import { placements } from '../../placements/registry.ts';
import { rebalancers } from '../../rebalancers/registry.ts';
import { balancerConformance } from '../balancer.conformance.ts';
import { balancers } from '../registry.ts';

const page = readFileSync(new URL('../../../docs/guides/own-algorithm.md', import.meta.url), 'utf8');

it('the page on algorithms shows the example that is tested here', () => {
  const example = readFileSync(new URL('../../../../scenarios/examples/my-balancer.ts', import.meta.url), 'utf8');
  expect(page).toContain(`\`\`\`ts\n${example}\`\`\``);
});

it('the page on algorithms has advice for each one', () => {
  const tables = page.slice(page.indexOf('## Which one for what'), page.indexOf('## What an algorithm may know'));
  const names = [balancers, placements, rebalancers].flatMap((family) => [...family.keys()]);
  expect(names.filter((name) => !tables.includes(`\`${name}\``))).toEqual([]);
});

balancerConformance(fewestOpen);
