import { formatMs } from '../../../sim/base/units.ts';
import type { RecordFacts } from '../../../sim/notices/record.ts';
import { formatBytes, formatPercent, formatValue, shorten } from '../format.ts';
import type { Messages } from './messages.ts';
import { describeOmission } from './omissions.ts';
import { describeDomainShortage } from './scenario.ts';
import { describeCopiesTogether } from './validity-warning.ts';

const NOT_KEPT = { hotspots: 'hotspot episodes', spans: 'spans of reduced redundancy', epochs: 'epochs' };

export const RECORD_MESSAGES: Messages<RecordFacts> = {
  'foreign-records': ({ files: [first, ...others], command }) => [
    'No answer: the folder holds records of another run',
    `${first}${others.length > 0 ? ` and ${others.length} more do` : ' does'} not fit comparison.json; run it again: ${command}`,
  ],
  'foreign-replays': ({ variant, seed }) =>
    `The replays are left out: they belong to another run of variant ${variant}, seed ${seed}`,
  'closed-loop': () =>
    'Closed loop: users wait for each answer, and send fewer requests while the store is slow. ' +
    'Latencies leave out what others would have waited then (coordinated omission)',
  'not-played': describeOmission,
  'never-struck': ({ fault }) => `This fault was never injected: ${fault}`,
  'already-lost': () =>
    'A fault hits only nodes that are already lost, so fewer nodes are lost than the events suggest',
  'missed-writes-estimated': ({ logMs }) =>
    'A returning node can have more to copy than shown, and take longer: its missed writes are estimated ' +
    (logMs > 0 ? `from a log of ${formatMs(logMs)}, and it is away for longer` : 'from the averages of a profile'),
  'outages-sped-up': ({ timeScale, replacedMs, loggedRepairMs }) => {
    const both = (ms: number) => `${formatMs(ms)} (${formatMs(ms * timeScale)} of the log)`;
    const copied =
      loggedRepairMs === null
        ? 'repairs run at their real speed'
        : loggedRepairMs === 0
          ? 'nothing is copied'
          : `its data is copied in ${both(loggedRepairMs / timeScale)}, or as fast as disks can`;
    return [
      `One second stands for ${formatMs(1_000 * timeScale)} of the failure log: ` +
        `a machine that stays down is replaced after ${both(replacedMs)}, and ${copied}`,
      'Requests are not sped up: their latencies and availability are those around failures, not those of the whole log',
    ];
  },
  'choices-unmet': ({ blocks, unmet, short, trial }) => {
    const where = trial === undefined ? '' : ` (${trial.variant}, seed ${trial.seed})`;
    const found = `For ${formatPercent(unmet / blocks)} of the new blocks, no partition had the nodes that the policy chose${where}`;
    if (short === undefined) return found;
    const setting = short.got === 0 ? 'cluster.rebalancer and cluster.partitions' : 'cluster.partitions';
    const shares = `${formatPercent(short.got / blocks)} of the blocks in place of ${formatPercent(short.chosen / blocks)}`;
    return [found, `So ${short.node} got ${shares}; see ${setting}`];
  },
  unanswered: ({ requests, cause }) =>
    `${requests} requests were never answered and count as unknown, which lowers availability: ` +
    (cause === 'client-ended' ? "their client's process ended" : 'they were still open when the run was over'),
  'not-kept': ({ what, count }) => `The run had ${count} more ${NOT_KEPT[what]} than the record keeps`,
  'blocks-lost': ({ blocks, isRetracted, intactIn }) =>
    intactIn
      ? `Blocks reported as lost that are only unavailable, since replaced nodes still hold them: ${blocks}`
      : `Blocks reported as lost${isRetracted ? ' until a replaced node returned with them' : ''}: ${blocks}`,
  'blocks-corrupt': ({ blocks, foundBy }) => `Corrupt blocks found by ${foundBy}: ${blocks}`,
  'copies-together': describeCopiesTogether,
  'large-partition': ({ partition, shard, bytes, shareBytes, imbalance }) => [
    `${shard === null ? `Partition ${partition}` : `The shard ${shorten(shard)}`} alone forces a data imbalance of ` +
      `${formatValue(imbalance, 'ratio')}: a replica has ${formatBytes(bytes)}, ` +
      `and a disk’s share is ${formatBytes(shareBytes)}`,
    'No rebalancer evens that out; split it',
  ],
  'repair-prolonged': () =>
    'Rebuilt copies shared a host at first, so the time to repair lasts until they were moved apart',
  exposed: (exposure) => `As placed at the end, ${describeDomainShortage(exposure)}`,
};
