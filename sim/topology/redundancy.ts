import { sum } from 'simple-statistics';
import { groupBy } from '../collections.ts';
import { percent } from '../units.ts';
import type { Device, ListedPool, Listing } from './device.ts';
import { naming } from './notes.ts';

/** Pools of another code that hold less, such as indexes, hardly change what moves. */
const MIN_TELLING_SHARE = 0.05;

/** A run has one pool. It takes the code under which these disks hold most, and names what that leaves out. */
export function redundancyOn(devices: readonly Device[], pools: readonly ListedPool[]): Partial<Listing> {
  const here = pools.filter(({ share, disks }) => share > 0 && devices.some(({ name }) => disks.has(name)));
  const shareOf = (some: readonly ListedPool[]) => sum(some.map(({ share }) => share));
  const largestFirst = here.toSorted((a, b) => b.share - a.share);
  const [[main] = []] = [...groupBy(largestFirst, ({ code }) => code).values()].sort((a, b) => shareOf(b) - shareOf(a));
  if (main === undefined) return {};
  const [k = 1, m] = main.code.split('+').map(Number);
  // The usual quorum stays unwritten, so that it follows the code of a variant.
  const isUsual = m === undefined ? main.minSize === 2 : main.minSize <= k + 1;
  const writeQuorum = isUsual ? undefined : main.minSize;
  const others = largestFirst.filter(({ code }) => code !== main.code);
  const holdMuch = shareOf(others) >= MIN_TELLING_SHARE * shareOf(here);
  const telling = others.filter(({ code }) => holdMuch || survives(code) < survives(main.code));
  const part = (share: number) => (holdMuch ? `, ${percent(share / shareOf(here), { decimals: 0 })} of it` : '');
  const note = (some: readonly ListedPool[]) =>
    naming(
      `all data counts as ${codeName(main.code)}, also these pools`,
      some.map(({ name, code, share }) => `${name} (${codeName(code)}${part(share)})`),
    );
  return {
    settings: { replication: k + (m ?? 0), code: m === undefined ? undefined : main.code, writeQuorum },
    warnings: note(others.filter((pool) => !telling.includes(pool))),
    codeCautions: note(telling),
    cautions: spreadCautions(devices, largestFirst),
  };
}

export function codeName(code: string): string {
  return code.includes('+') ? `code ${code}` : `${code} ${code === '1' ? 'copy' : 'copies'}`;
}

function survives(code: string): number {
  return Number(code.split('+')[1] ?? Number(code) - 1);
}

/** evenkeel keeps shards apart at every level that the cluster has. A rule may not. */
function spreadCautions(devices: readonly Device[], pools: readonly ListedPool[]): string[] {
  const below = { zone: ['rack', 'chassis', 'host', 'osd'], rack: ['host', 'osd'], host: ['osd'] };
  const top = (['zone', 'rack', 'host'] as const).find((level) => new Set(devices.map((each) => each[level])).size > 1);
  if (top === undefined) return [];
  return naming(
    `a run keeps shards in different ${top}s, which the rules of these pools do not`,
    pools.flatMap(({ name, spreadsOver }) => (spreadsOver.every((type) => below[top].includes(type)) ? name : [])),
  );
}
