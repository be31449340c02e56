import type { DurabilityFacts } from '../../../sim/notices/cluster.ts';
import { countWithNoun, formatChance, formatNumber, formatPercent, formatShortList, shorten } from '../format.ts';
import type { Messages } from './messages.ts';

export const DURABILITY_MESSAGES: Messages<DurabilityFacts> = {
  'pools-left-out': ({ names }) =>
    'These pools are left out, ' +
    `since they lie on other disks or have more than 4 spare shards: ${formatShortList(names)}`,
  'causes-guessed': ({ causes }) =>
    'Some outages shorter than a day count as destroying data only because their cause names a disk: ' +
    `${formatShortList(
      causes.map(({ cause, count }) => `“${shorten(cause, 40)}” (${formatNumber(count)})`),
      5,
    )}. ` +
    'If the data survived, use --destroys no-end,24h',
  'machines-guessed': ({ machines }) =>
    `This assumes that you have only the ${countWithNoun(machines, 'machine')} named in the log. If others never ` +
    'failed, the failure rate is overstated: set --machines',
  'failures-cluster': ({ seen, expected, high }) =>
    `The log has ${countWithNoun(seen, 'pair')} of failures within one repair time, and the model expects ` +
    `${formatNumber(expected)}. So plan with the upper end, ${formatChance(high, 'up')}`,
  'log-too-short': ({ lost, afr, atLogRate }) => {
    const assumed = afr === null ? 'takes the default' : `assumes that ${formatPercent(afr, 3)} of disks fail a year`;
    const sentence = `Your log has ${formatNumber(lost, 2)} ${lost === 1 ? 'loss' : 'losses'} of a disk or host, too few for a rate, so this ${assumed}`;
    if (atLogRate === null) return sentence;
    const { probability, high } = atLogRate;
    const chance = probability === null ? `at most ${formatChance(high, 'up')}` : formatChance(probability);
    return `${sentence}. At the log’s own rate the chance is ${chance}`;
  },
  'rate-from-log': ({ lost, outages, low, high }) =>
    low === null
      ? 'No outage in the log counts as destroying data (--destroys), so this is an upper bound'
      : `This holds if ${formatNumber(lost, 2)} of the log’s ${countWithNoun(outages, 'outage')} destroyed data ` +
        `(--destroys). With that sample, the risk may be ${formatChance(low, 'down')} to ${formatChance(high, 'up')}`,
  'rates-assumed': ({ afr }) =>
    `This assumes published rates, by which ${formatPercent(afr, 3)} of disks fail a year. Trust the ratios more ` +
    'than the figure, or give your own with --failures, --afr and --outages',
  'repair-misfit': ({ disk }) =>
    `The repair of ${disk} would overfill a disk (what-if --lose ${disk}), so it may take far longer`,
  'repair-untimed': ({ disk }) =>
    `\`what-if --lose ${disk}\` finds no complete repair, so the repair time is a guess; set --repair-time`,
  'other-classes-outages': ({ names }) => `Outages in other device classes are left out: ${formatShortList(names)}`,
  'design-refused': ({ reason }) => `Left out: ${reason}`,
};
