import { formatList, formatPercent } from '../../../../reports/answer/format.ts';
import type { Undecided, UnseenCopies, WhatIf } from '../result.ts';
import { formatFill } from './phrases.ts';

const UNSEEN: Readonly<Record<UnseenCopies, string>> = {
  missing: 'the listing does not show which data lacks copies already, so its last ones may be on a lost disk',
  rebuilt: 'data is lost unless all out or purged disks have been rebuilt (ceph status then shows no degraded PGs)',
  third: 'the figures assume three copies, and with two, data is lost (state your pools’ redundancy with --code)',
  elsewhere: 'no other datacenter is shown to own a whole copy on nodes that are up (nodetool status KEYSPACE)',
};

/** Describes what a listing cannot decide: the question that stays open, and why. */
export function describeUndecided(
  undecided: Undecided,
  { listing, refusal, fullest }: WhatIf,
): { question: string; why: string } {
  switch (undecided.about) {
    case 'loss':
    case 'writes': {
      const harm = undecided.about === 'loss' ? 'data is lost' : 'writes stop';
      if ('level' in undecided)
        return {
          question: `whether ${harm}`,
          why:
            `the figures assume that the CRUSH rule keeps ${undecided.level}s apart; with Ceph’s default, which ` +
            `keeps only hosts apart, ${harm} (see ceph osd crush rule dump, or pass a folder of Ceph’s dumps)`,
        };
      const layouts = `${formatShare(undecided.chance)} of the layouts that match it`;
      return {
        question: `whether ${harm}`,
        why: undecided.unseen
          ? UNSEEN[undecided.unseen]
          : `the listing does not show which disks share data, and ${harm} in ${layouts}`,
      };
    }
    case 'tokens':
      return {
        question: 'whether the data fits',
        why:
          'the listing lacks the tokens that decide who takes the data; ' +
          `it fits in ${formatShare(undecided.chance)} of the rings tried`,
      };
    case 'tiers': {
      const cases = undecided.tiers.map(({ name, fits }) => `${fits ? 'fit' : 'do not fit'} if all are ${name}`);
      return {
        question: 'whether the data fits',
        why: `the listing does not show the tier of the leaving shards: they ${formatList(cases)} (--class)`,
      };
    }
    case 'counters':
      return {
        question: 'whether the data fits',
        why:
          'the report does not show how much data its under-replicated blocks lack; the figures take the most, ' +
          `and with the least the fullest disk ends at ${formatFill(undecided.leastPercent)} ` +
          '(hdfs fsck / counts the missing replicas)',
      };
    case 'backfill':
      return {
        question: 'whether the data fits',
        why:
          'some disks are still filling, which the figures leave out; ' +
          `evenly spread, the fullest disk ends at ${formatFill(undecided.leastPercent)} ` +
          '(ask again when ceph status shows no backfill, or pass a folder of Ceph’s dumps)',
      };
    case 'recovery':
      return {
        question: 'whether the data fits',
        why:
          'it fits if all out or purged disks have been rebuilt, and may not if that has just begun' +
          (undecided.mostPercent === null ? '' : `: a disk then ends at up to ${formatFill(undecided.mostPercent)}`) +
          ' (they are rebuilt if ceph status shows no degraded PGs)',
      };
    case 'sizes':
      return {
        question: 'whether the data fits',
        why:
          `with the digits that were cut off, the fullest disk may end at ${formatFill(undecided.otherPercent)} ` +
          '(_cat/allocation?v&bytes=b is exact)',
      };
    case 'rule':
      return {
        question: 'whether the data fits',
        why:
          `the figures put more shards of a PG into one ${undecided.level}; if the CRUSH rule keeps ` +
          `${undecided.level}s apart, they find no place until you add one (ceph osd crush rule dump)`,
      };
    case 'scatter':
      return {
        question: 'whether the data fits',
        why:
          `if all pools are alike, the fullest disk typically ends at ${fullest.percent.toFixed(0)} %; but the tree ` +
          'shows neither their codes and failure domains, nor where CRUSH sends each shard ' +
          '(a folder of Ceph’s dumps does)',
      };
    case 'code': {
      const { code, fits, otherPercent } = undecided;
      const assumed = `the figures assume three copies${refusal ? ', for which too few hosts remain' : ''}`;
      const verdict = fits === null ? 'may or may not fit' : fits ? 'fits' : 'does not fit';
      return {
        question: 'whether the data fits',
        why:
          `${assumed}; with ${code.includes('+') ? 'an erasure code' : `${code} copies`}, the data ${verdict}, ` +
          `at about ${otherPercent.toFixed(0)} % (state your pools’ redundancy with --code)`,
      };
    }
    case 'weights':
      return {
        question: 'what moves',
        why: `${listing?.system} has no weights to change; ask by --drain, --add or --balance`,
      };
  }
}

function formatShare(share: number): string {
  return share < 0.01 ? 'very few' : formatPercent(share);
}
