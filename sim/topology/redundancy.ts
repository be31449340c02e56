import { sum } from 'simple-statistics';
import { naming, noticeIf } from '../input/notices.ts';
import type { Notice, Severity } from '../notices/notice.ts';
import type { Device, ListedPool, Listing } from './device.ts';

/** Pools with another code that together hold less than this share, such as indexes, hardly change what moves. */
const MIN_SIGNIFICANT_SHARE = 0.05;

/**
 * Chooses the redundancy for a run, which has only one pool: the code that holds the most data on these disks. Notices
 * name the pools with other codes.
 */
export function chooseRedundancy(devices: readonly Device[], pools: readonly ListedPool[]): Partial<Listing> {
  const here = pools.filter(({ share, disks }) => share > 0 && devices.some(({ name }) => disks.has(name)));
  const shareOf = (some: readonly ListedPool[]) => sum(some.map(({ share }) => share));
  const largestFirst = here.toSorted((a, b) => b.share - a.share);
  const [[main] = []] = [...Map.groupBy(largestFirst, ({ code }) => code).values()].sort(
    (a, b) => shareOf(b) - shareOf(a),
  );
  if (main === undefined) return {};
  const [k = 1, m] = main.code.split('+').map(Number);
  // The default write quorum is left unset, so that it adapts when a variant changes the code.
  const isUsual = m === undefined ? main.minSize === 2 : main.minSize <= k + 1;
  const writeQuorum = isUsual ? undefined : main.minSize;
  const others = largestFirst.filter(({ code }) => code !== main.code);
  const holdMuch = shareOf(others) >= MIN_SIGNIFICANT_SHARE * shareOf(here);
  const telling = others.filter(({ code }) => holdMuch || toleratedFailures(code) < toleratedFailures(main.code));
  const recoded = (some: readonly ListedPool[], severity: Severity) => {
    const parts = some.map(({ name, code, share }) => ({ name, code, share: holdMuch ? share / shareOf(here) : null }));
    return noticeIf(some.length > 0, 'pools-recoded', { code: main.code, pools: parts }, severity);
  };
  const slight = others.filter((pool) => !telling.includes(pool));
  return {
    settings: { replication: k + (m ?? 0), code: m === undefined ? undefined : main.code, writeQuorum },
    codeNotices: [...recoded(telling, 'decisive'), ...recoded(slight, 'detail')],
    notices: spreadNotices(devices, largestFirst),
  };
}

export function codeName(code: string): string {
  return code.includes('+') ? `code ${code}` : `${code} ${code === '1' ? 'copy' : 'copies'}`;
}

function toleratedFailures(code: string): number {
  return Number(code.split('+')[1] ?? Number(code) - 1);
}

/**
 * Warns about pools whose CRUSH rule spreads shards less widely than evenkeel, which uses every level of the topology.
 */
function spreadNotices(devices: readonly Device[], pools: readonly ListedPool[]): Notice[] {
  const below = { zone: ['rack', 'chassis', 'host', 'osd'], rack: ['host', 'osd'], host: ['osd'] };
  const top = (['zone', 'rack', 'host'] as const).find((level) => new Set(devices.map((each) => each[level])).size > 1);
  if (top === undefined) return [];
  return naming(
    'pools-spread-less',
    pools.flatMap(({ name, spreadsOver }) => (spreadsOver.every((type) => below[top].includes(type)) ? name : [])),
    { level: top },
  );
}
