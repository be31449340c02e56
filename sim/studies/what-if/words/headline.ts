import {
  capitalised,
  countWithNoun,
  formatBytes,
  formatMs,
  formatNumber,
  formatPercent,
  formatShortList,
  formatValue,
  shorten,
  uncapitalised,
} from '../../../../reports/answer/format.ts';
import { firstFittingHeadline } from '../../../../reports/answer/headline.ts';
import { type Line, line } from '../../../../reports/answer/lines.ts';
import type { WhatIfQuestion } from '../question.ts';
import { type DiskFill, fullestFirst, hasFills, isOverLimit, type PlacementFailure, type WhatIf } from '../result.ts';
import { growthFindings } from './growth.ts';
import { describeListedState } from './listed-state.ts';
import {
  describeChanges,
  describeDuration,
  formatBytesToMove,
  formatEndFill,
  formatFill,
  formatFullest,
  formatPartitionCount,
  hasDoubtfulInput,
} from './phrases.ts';
import { describeUndecided } from './undecided.ts';

interface Answer {
  readonly headline: string;
  readonly lines: readonly Line[];
}

export function headlineAndReason(result: WhatIf, question: WhatIfQuestion): Answer {
  const { headline, lines } = leadingAnswer(result, question);
  const { undecided = [], datacenter } = result;
  const doubts = undecided.map((each) => line('doubt', describeUndecided(each, result).why));
  const others =
    result.copyElsewhere === 'whole' ? 'another one has a whole copy' : 'each other one keeps the copies that it has';
  const where = datacenter ? [line('where', `datacenter ${shorten(datacenter)} alone; ${others}`)] : [];
  return {
    headline,
    lines: [...lines, ...where, ...describeOverfull(result, question), ...describeListedState(result), ...doubts],
  };
}

/** Disks that are above the limit already, if the answer's own fills are all below it and so would hide them. */
function describeOverfull(result: WhatIf, question: WhatIfQuestion): readonly Line[] {
  const isOver = ({ percentBefore, limitPercent }: DiskFill) => percentBefore > limitPercent;
  const over = result.disks
    .filter((disk) => disk.isIn && isOver(disk))
    .sort((a, b) => b.percentBefore - a.percentBefore);
  const [fullest] = over;
  if (
    fullest === undefined ||
    !result.listing ||
    !hasFills(result) ||
    result.disks.some((disk) => disk.isIn && disk.percent > disk.limitPercent)
  )
    return [];
  const names = formatShortList(over.map(({ name }) => shorten(name)));
  const now = `${over.length > 1 ? 'are' : 'is'} above ${describeLimit(result, fullest, question)} now`;
  return [line('where', `${names} ${now}, at ${over.length > 1 ? 'up to ' : ''}${formatFill(fullest.percentBefore)}`)];
}

/** The worst finding leads: lost data, then inactive PGs, then data that does not fit. */
function leadingAnswer(result: WhatIf, question: WhatIfQuestion): Answer {
  const { health, fits, growth, lostShare, datacenter, undecided: [open] = [] } = result;
  const changes = describeChanges(question);
  const after = (...phrasings: string[]) => {
    const premise = changes === '' ? [] : [`after ${changes}, `, 'after this change, '];
    const all = phrasings.flatMap((text) => [...premise, ''].map((start) => capitalised(start + text)));
    return firstFittingHeadline(...all);
  };
  const movement = [
    line('moves', describeMovement(result)),
    line('harm', result.bytesToMove > 0 ? describeLatency(result) : ''),
  ];
  const fit =
    fits === false && result.disks.some(({ isIn }) => isIn)
      ? `the data does not fit${open ? '' : ' either'}: ${explainWhyNoFit(result, question)}`
      : describeFullestDisk(result, question);
  const state = result.placement === 'ceph' ? 'be inactive' : 'take no writes';
  const isAboutFit = open !== undefined && !['loss', 'writes', 'weights'].includes(open.about);
  if (open && !(isAboutFit && health.lost + health.inactive > 0)) {
    const claim = `The listing cannot tell ${describeUndecided(open, result).question}`;
    const isStopped = open.about === 'loss' && health.inactive > 0;
    const harm = isStopped ? `about ${formatPartitionCount(health.inactive, result)} would ${state}` : '';
    const lines = open.about === 'weights' ? [] : [line('result', fit), line('harm', harm), ...movement];
    return { headline: changes === '' ? claim : firstFittingHeadline(`${claim} after ${changes}`, claim), lines };
  }
  if (health.lost > 0) {
    const where = datacenter ? ` in ${shorten(datacenter, 24)}` : '';
    const lost = `${lostShare ? `${formatPercent(lostShare)} of the data` : 'data'} is lost${where}`;
    const headline = after(`${lost}: too few shards are left of ${formatPartitionCount(health.lost, result)}`, lost);
    const stopped =
      health.inactive > 0 ? `another ${formatPartitionCount(health.inactive, result)} would ${state}` : '';
    return { headline, lines: [line('harm', stopped), line('result', fits ? 'the rest fits' : fit), ...movement] };
  }
  if (health.inactive > 0 && result.copyElsewhere === 'whole' && !result.disks.some(({ isIn }) => isIn))
    return { headline: after('no data is lost'), lines: [line('harm', 'this datacenter serves no requests')] };
  if (health.inactive > 0) {
    const headline = after(`${formatPartitionCount(health.inactive, result)} would ${state}, with too few shards`);
    return { headline, lines: [line('result', fit), ...movement] };
  }
  if (result.refusal && result.listing?.rule === 'token-ring' && question.drain) {
    const claim = `${result.listing.system} refuses ${changes}`;
    return {
      headline: firstFittingHeadline(
        `${claim}: ${describeRefusal(result.refusal, result)}`,
        claim,
        `${result.listing.system} refuses this drain`,
      ),
      lines: [line('remedy', 'add a node first, or lower the replication factor')],
    };
  }
  if (fits === false) {
    const isSure = !result.isEstimate || result.placement === 'rule' || result.bytesMissing > 0 || health.unplaced > 0;
    const verdict = `the data ${isSure ? 'does' : 'may'} not fit`;
    const headline = after(`${verdict}: ${explainWhyNoFit(result, question)}`, verdict);
    return {
      headline,
      lines: [line('remedy', describeRemedy(result, question)), ...describeUsable(result), ...movement],
    };
  }
  const blocked = result.notices.find((each) => each.kind === 'blocked')?.facts.count;
  if (blocked) {
    const headline = after(
      `the data would fit, but ${formatPartitionCount(blocked, result)} may stay in backfill_toofull`,
    );
    return { headline, lines: [line('result', fit), ...movement] };
  }
  if (growth) {
    const { headline, lines } = growthFindings(result, growth, question);
    return { headline, lines: [...lines, line('harm', describeLatency(result))] };
  }
  return {
    headline: successHeadline(result, changes),
    lines: [
      line('result', fit),
      ...describeUsable(result),
      ...describeBalancer(result, question),
      line('harm', describeLatency(result)),
    ],
  };
}

function successHeadline(result: WhatIf, changes: string): string {
  const { shardsToMove, fits, plan, fullest, underWay } = result;
  if (changes === '' && shardsToMove === 0)
    return result.listedState ? 'No data has to move' : 'No backfill is under way';
  // A headline that is too long gives up the rates before it gives up the name of the change.
  const moves = [true, false].map((hasRates) =>
    shardsToMove === 0 ? 'moves nothing' : `moves ${formatBytesToMove(result)}${describeDuration(result, hasRates)}`,
  );
  if (plan?.upmapEntries && changes === 'balancing' && fullest.percent < plan.without.fullestPercent) {
    const fills = `from ${plan.without.fullestPercent.toFixed(1)} to ${formatFill(fullest.percent)}`;
    const gain = `The plan takes the fullest disk ${fills}`;
    return firstFittingHeadline(...moves.map((each) => `${gain}, and ${each}`), gain);
  }
  const isMoving = underWay?.shardsToMove && shardsToMove > 0;
  const subjects =
    changes === ''
      ? [result.listedState ? 'What is under way' : 'The backfill under way']
      : [changes, 'this change'].map((each) => capitalised(isMoving ? `${each}, with the backfill under way,` : each));
  const verdict =
    fits && shardsToMove > 0 ? `${hasDoubtfulInput(result) || result.isEstimate ? 'seems to fit' : 'fits'}: it ` : '';
  return firstFittingHeadline(
    ...[...subjects, 'All together'].flatMap((subject) => moves.map((each) => `${subject} ${verdict}${each}`)),
  );
}

function describeMovement(result: WhatIf): string {
  const { bytesToMove, fits, unfinished, placement } = result;
  if (bytesToMove === 0) return '';
  if (result.refusal?.tooFew === 'hosts' && placement !== 'evenkeel')
    return `the other hosts even out ${formatBytesToMove(result)}; the rest waits`;
  const premise =
    placement === 'evenkeel'
      ? 'on evenkeel’s own placement, '
      : fits !== false || (result.refusal && result.disksOverLimit === 0)
        ? ''
        : 'with enough room, ';
  const left = unfinished ? `, and ${formatBytes(unfinished.leftBytes)} are left` : '';
  return `${premise}${formatBytesToMove(result)} move${describeDuration(result)}${left}`;
}

function describeUsable({ usableBytesBefore, usableBytes }: WhatIf): readonly Line[] {
  if (usableBytesBefore === undefined || usableBytes === undefined) return [];
  const [before, after] = [usableBytesBefore, usableBytes].map((bytes) => formatBytes(bytes));
  const change = before === after ? 'stays at' : `goes from ${before} to`;
  return [line('result', `the usable capacity ${change} ${after}, all copies counted`)];
}

function describeBalancer({ listing, bytesToMove }: WhatIf, { add, balance }: WhatIfQuestion): readonly Line[] {
  if (listing?.rule !== 'random-blocks' || !add || balance || bytesToMove > 0) return [];
  return [line('remedy', 'run hdfs balancer to fill the new nodes; --balance shows what that moves')];
}

function describeLatency({ latency }: WhatIf): string {
  if (latency === undefined) return '';
  const { before, during, requestsPerS } = latency;
  const where = `in evenkeel’s store at ${formatNumber(requestsPerS)} requests/s`;
  if (before.getP99Ms === null || during.getP99Ms === null)
    return `while data moves, there are too few gets for a p99 ${where}: set --rate`;
  const failed = (during.availability ?? 1) < 1 ? `, and ${formatValue(during.availability, 'fraction')} succeed` : '';
  const change = `from ${formatMs(before.getP99Ms)} to ${formatMs(during.getP99Ms)}`;
  return `while data moves, get p99 goes ${change}${failed}, ${where}`;
}

function describeFullestDisk(result: WhatIf, question: WhatIfQuestion): string {
  const { placement, plan, isEstimate, undecided = [] } = result;
  const [disk] = fullestFirst(result.disks);
  if (disk === undefined) return '';
  const name = isEstimate ? '' : `, ${shorten(disk.name)},`;
  const subject = `${placement === 'evenkeel' ? 'on evenkeel’s own placement, the' : 'the'} fullest disk${name}`;
  const fill = formatFullest(result);
  const bytes = formatBytes((disk.capacityBytes * disk.percent) / 100);
  if (!hasFills(result)) return `${subject} ends with ${isEstimate ? 'about ' : ''}${bytes}`;
  const limit = describeLimit(result, disk, question);
  const [tier] = undecided.flatMap((each) => (each.about === 'tiers' ? each.tiers : []));
  if (tier) return `if all leaving shards are ${tier.name}, ${subject} ends at ${fill}`;
  if (result.fits === null) return `${subject} ends at ${fill}, against ${limit}`;
  if (disk.isBystander)
    return `every shard finds a place; ${subject} ends at ${fill} and takes no more, being above ${limit}`;
  const { balance, maxBytes } = question;
  const isShort = typeof balance === 'number' && (plan?.reachedPercent ?? disk.percent) > 100 * balance;
  if (!isShort) return `${subject} ends at ${fill}, below ${limit}`;
  const within = maxBytes === undefined ? '' : ` within ${formatBytes(maxBytes)}`;
  const goal = `the goal of ${formatNumber(100 * balance, 4)} %`;
  return `${subject} ends at ${fill}: no move was found${within} that gets nearer to ${goal}`;
}

function describeLimit(
  { listing }: WhatIf,
  { limitPercent }: Pick<DiskFill, 'limitPercent'>,
  { limit }: WhatIfQuestion,
) {
  const name = limit === undefined ? (listing?.limitName ?? 'Ceph’s limit') : 'your limit';
  return `${name} of ${formatNumber(limitPercent)} %`;
}

function explainWhyNoFit(result: WhatIf, question: WhatIfQuestion): string {
  const { disks, health, unfinished, refusal, isEstimate, bytesMissing } = result;
  if (refusal) return describeRefusal(refusal, result);
  if (isEstimate && !result.fullestRange && bytesMissing > 0) return `room for ${formatBytes(bytesMissing)} is missing`;
  const over = fullestFirst(disks).find(isOverLimit);
  if (unfinished) return `it stops with ${formatBytes(unfinished.leftBytes)} left`;
  if (health.unplaced > 0 || over === undefined)
    return `no disk is found for a shard of ${formatPartitionCount(health.unplaced, result)}`;
  const limit = result.listing ? `${formatNumber(over.limitPercent)} %` : describeLimit(result, over, question);
  const fill = result.fullestRange ? formatFullest(result) : formatEndFill(over.percent, result);
  return `${isEstimate ? 'a disk' : over.name} reaches ${fill}, above ${limit}`;
}

function describeRefusal(refusal: PlacementFailure, { placement }: WhatIf): string {
  if (refusal.tooFew === 'nodes-in-zones') return `too few nodes remain to spread copies over ${refusal.zones} zones`;
  const { tooFew, found, needed } = refusal;
  if (tooFew === 'zones') return `the zone redundancy is ${needed}, with ${countWithNoun(found, 'zone')} left`;
  if (tooFew === 'hosts')
    return `each ${placement === 'evenkeel' ? 'partition' : 'PG'} needs ${needed} hosts, with ${found} left`;
  return `${needed} copies need as many disks, with ${found} left`;
}

function describeRemedy(result: WhatIf, question: WhatIfQuestion): string {
  const { disksOverLimit, bytesOverLimit, bytesMissing, health, unfinished, balanceFits, listing } = result;
  if (result.refusal?.tooFew === 'zones')
    return `${listing?.system} refuses such a layout: add a node in another zone, or lower the zone redundancy`;
  if (result.refusal?.tooFew === 'hosts')
    return result.placement === 'evenkeel'
      ? 'add a host: until then, the repair must wait or put two shards of a partition on one host'
      : 'add a host: with a CRUSH rule that keeps hosts apart, the PGs wait until then';
  if (result.isEstimate && !result.fullestRange && bytesMissing > 0)
    return `add disks: with the shards kept in different failure domains, the data passes ${listing?.limitName}`;
  if (unfinished) return uncapitalised(unfinished.why);
  if (health.unplaced > 0) return 'too few failure domains with room are left for all shards: add a host';
  const passing = `${countWithNoun(disksOverLimit, 'disk')} ${disksOverLimit === 1 ? 'passes' : 'pass'}`;
  const premise = result.isEstimate ? 'by this estimate, ' : '';
  const excess = `${premise}${passing} ${listing?.limitName ?? 'the limit'} by ${formatBytes(bytesOverLimit)}`;
  if (bytesMissing > 0)
    return `add disks: even if perfectly balanced, room for ${formatBytes(bytesMissing)} is missing`;
  if (balanceFits) return 'other disks have room: --balance writes a plan that makes it fit';
  if (balanceFits === false || question.balance) return `${excess}, and no plan was found that makes it fit`;
  if (listing?.rule === 'random-blocks') return `${excess}, while others have room: run hdfs balancer (--balance)`;
  if (listing?.rule === 'token-ring') return `${excess}, since the next tokens take all: try --add`;
  return `${excess}, while others have room: try --balance`;
}
