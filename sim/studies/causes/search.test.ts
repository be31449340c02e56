import { expect, it } from 'vitest';
import type { SuspectedCause } from './round.ts';
import { attributeHarm } from './search.ts';

/** Searches a script whose harm is a function of the entries that are played; undefined makes a replay fail. */
async function search(
  script: readonly (string | SuspectedCause)[],
  harmOf: (has: (path: string) => number) => number | undefined,
  allowed = 0,
) {
  const suspects = script.map((entry) => (typeof entry === 'string' ? { path: entry, needs: [] } : entry));
  const replays = new Set<string>();
  const real = { value: null, harmed: harmOf(() => 1) ?? 0, allowed };
  const { verdict, effects } = await attributeHarm(suspects, real, async (omitted) => {
    replays.add(omitted.join());
    const harmed = harmOf((path) => Number(!omitted.includes(path)));
    return harmed === undefined ? { failure: 'it threw' } : { value: null, harmed, allowed };
  });
  const withRole = (wanted: string) => effects.flatMap(({ role, entries }) => (role === wanted ? entries : []));
  return { verdict, effects, causes: withRole('cause'), harmless: withRole('harmless'), replays: replays.size };
}

it('names the entries without which the harm falls by a quarter, the largest first', async () => {
  const found = await search(['a', 'b', 'c', 'd'], (has) => 250 * has('a') + 510 * has('b') + 240 * has('c'));
  expect(found).toMatchObject({ verdict: 'caused', causes: ['b', 'a'], harmless: ['d'], replays: 6 });
});

it('says that two act only together if each removes nearly all', async () => {
  const found = await search(['a', 'b', 'c'], (has) => 10 + 990 * has('a') * has('c'));
  expect(found).toMatchObject({ verdict: 'together', causes: ['a', 'c'], harmless: ['b'] });
});

it('blames the load if the harm stays without all entries', async () => {
  const found = await search(['a', 'b'], (has) => 900 + 50 * has('a'));
  expect(found).toMatchObject({ verdict: 'load', causes: [], replays: 3 });
});

it('plays each entry alone if either of two suffices', async () => {
  const found = await search(['a', 'b', 'c'], (has) => 500 * Math.max(has('a'), has('b')));
  expect(found).toMatchObject({ verdict: 'each-alone', causes: ['a', 'b'], harmless: ['c'] });
});

it('names no cause, and clears no entry, if each has a small share', async () => {
  const script = [...'abcdefgh'];
  const found = await search(script, (has) => script.reduce((sum, path) => sum + 100 * has(path), 0));
  expect(found).toMatchObject({ verdict: 'spread', causes: [], harmless: [] });
});

it('does not take one request less of three for a cause', async () => {
  const found = await search(['crash', 'noise'], (has) => has('crash') * (2 + has('noise')));
  expect(found.causes).toEqual(['crash']);
});

it('neither blames nor clears an entry if the harm falls by much, but within chance', async () => {
  const found = await search(['a', 'b'], (has) => 4 + 6 * has('a'));
  expect(found).toMatchObject({ verdict: 'too-few', causes: [], harmless: ['b'] });
  expect(found.effects[0]?.role).toBe('unproven');
});

it('finds a cause in a group whose replay fails for another entry', async () => {
  const found = await search([...'abcdefghijkl'], (has) => (has('a') ? 400 * has('c') : undefined));
  expect(found).toMatchObject({ verdict: 'caused', causes: ['c'] });
});

it('finds a cause among many entries by halving groups', async () => {
  const script = Array.from({ length: 64 }, (_, i) => `e${i}`);
  const found = await search(script, (has) => 400 * has('e37'));
  expect(found).toMatchObject({ verdict: 'caused', causes: ['e37'], replays: 12 });
  expect(found.harmless).toHaveLength(63);
});

it('omits a dependent with the entry that it needs, and credits each with its own harm', async () => {
  const script = ['add', { path: 'drain', needs: ['add'] }];
  const played = (guilty: string) =>
    search(script, (has) => (has('drain') > has('add') ? undefined : 300 * has(guilty)));
  expect((await played('add')).effects[0]).toMatchObject({ role: 'cause', entries: ['add'], dependents: ['drain'] });
  expect(await played('drain')).toMatchObject({ causes: ['drain'], harmless: ['add'] });
});

it('concludes nothing from a replay that fails', async () => {
  const found = await search(['a', 'b'], (has) => (has('a') ? 300 : undefined));
  expect(found).toMatchObject({ verdict: 'unproven', causes: [], harmless: ['b'] });
  expect(found.effects[0]).toMatchObject({ role: 'unproven', failure: 'it threw' });
});

it('finds two entries that hide each other behind a smaller cause', async () => {
  const found = await search([...'abcd'], (has) => 300 * has('a') + 800 * Math.max(has('b'), has('c')));
  expect(found).toMatchObject({ causes: ['b', 'c', 'a'], harmless: ['d'] });
  expect(found.effects[0]).toMatchObject({ isAlone: true, with: { harmed: 800 }, without: { harmed: 0 } });
});

it('finds an outage within a longer one, and another within that', async () => {
  const found = await search([...'abcd'], (has) => Math.max(1_000 * has('a'), 600 * has('b'), 280 * has('c')));
  expect(found).toMatchObject({ causes: ['a', 'b', 'c'], harmless: ['d'] });
  expect(found.effects[2]).toMatchObject({ alsoMuted: ['a', 'b'], with: { harmed: 280 } });
});

it('does not clear entries that hide each other’s small share', async () => {
  const found = await search([...'abcd'], (has) => 800 * has('a') + 200 * Math.max(has('b'), has('c')));
  expect(found).toMatchObject({ causes: ['a'], harmless: ['d'] });
});

it.each([100, 50])('counts only the slow requests beyond those that a median allows: %i more', async (more) => {
  const found = await search(['delay', 'noise'], (has) => 860 + more * has('delay') + 8 * has('noise'), 900);
  expect(found).toMatchObject({ verdict: 'caused', causes: ['delay'] });
});

it.each([40, 400])('stops at its budget among %i entries, and names groups', async (length) => {
  const script = Array.from({ length }, (_, i) => `e${i}`);
  const found = await search(script, (has) => 500 * Math.max(...script.map(has)));
  expect(found.replays).toBeLessThanOrEqual(28);
  expect(found.causes).toEqual(script);
  expect(found.effects.length).toBeLessThan(length);
});
