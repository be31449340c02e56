import type { Lifted, Safeguard, StoreFacts, Under } from '../../../sim/notices/store.ts';
import {
  countWithNoun,
  formatBytes,
  formatList,
  formatMs,
  formatName,
  formatNumber,
  formatPercent,
  formatShortList,
  formatValue,
  shorten,
} from '../format.ts';
import { GATEWAY } from '../setting-paths.ts';
import type { Messages } from './messages.ts';

const AVOIDED = {
  suspect: {
    did: (nodes: string) => `metadata marked ${nodes} as suspect`,
    setting: 'healthChecks=false shows the run without this safeguard',
  },
  gray: {
    did: (nodes: string) => `metadata marked ${nodes} as gray`,
    setting: 'healthChecks=false shows the run without this safeguard',
  },
  'passive-health': {
    did: (nodes: string) => `gateways left out ${nodes} after failed attempts`,
    setting: 'passiveHealth.failTimeoutMs says for how long',
  },
  ejected: { did: (nodes: string) => `gateways ejected ${nodes}`, setting: 'outlierEjection governs that' },
  'circuit-open': {
    did: (nodes: string) => `gateways opened the circuit of ${nodes}`,
    setting: 'circuitBreaker governs that',
  },
};

const SAFEGUARDS: Readonly<Record<Safeguard, { name: string; setting: string }>> = {
  'gateway-budget': { name: 'the retry budget of gateways', setting: `${GATEWAY}.retryBudget` },
  'client-budget': { name: 'the retry budget of clients', setting: 'cluster.settings.client.retryBudget' },
  'all-out': { name: 'passive health', setting: `${GATEWAY}.passiveHealth.maxFails` },
};

export const STORE_MESSAGES: Messages<StoreFacts> = {
  'balancers-of-writes': ({ hasReads }) =>
    'Balancers pick only for reads: a write goes to all replicas of its partition. ' +
    (hasReads
      ? 'So they change the figures of puts only through the load of reads'
      : 'This traffic has no gets, so all balancers run alike') +
    '; for requests that any node may take, use gets, with as many replicas as nodes',
  'reads-avoided': ({ reason, nodes, moreNodes, span, ...under }) => {
    const { did, setting } = AVOIDED[reason];
    const them = nodes.length + moreNodes === 1 ? 'it' : 'them';
    const until = span?.toMs == null ? ' on' : ` to ${formatMs(span.toMs)}`;
    const when = span === null ? '' : ` from ${formatMs(span.fromMs)}${until}`;
    return [
      withVariantsAndSeed(under, `${did(formatNodeNames(nodes, moreNodes))}, and reads avoided ${them}${when}`),
      `${GATEWAY}.${setting}`,
    ];
  },
  'replicas-kept-apart': ({ level, domain, weightShare, replicaShare, ...under }) => [
    withVariantsAndSeed(
      { ...under, seed: null },
      `the store keeps replicas apart, which overrides the weights: ${level} ${shorten(domain)} has ` +
        `${formatPercent(weightShare)} of the weight and gets ${formatPercent(replicaShare)} of the data`,
    ),
    level === 'host'
      ? 'To let weight decide, use more hosts, or hosts of more equal size'
      : `To let weight decide, give all nodes the same ${level} ` +
        `(cluster.${level === 'zone' ? 'zones' : 'racksPerZone'})`,
  ],
  'copies-changed': (facts) => {
    const [first = '', ...others] = describeChangedCopies(facts);
    return [withVariantsAndSeed({ variants: facts.variants, seed: null }, first), ...others];
  },
  'bytes-between-zones': ({ requests, moves }) =>
    [
      ...(requests.length > 0 ? [`a month of such requests sends ${describeVolumes(requests)}`] : []),
      ...(moves.length > 0 ? [`the moves send ${describeVolumes(moves)}`] : []),
    ].join('; '),
  'all-left-out': ({ fromMs, ...proof }) =>
    withProof(`passive health left out every replica, first at ${formatMs(fromMs)}`, proof),
  'errors-ignored': ({ errors, nodes, moreNodes, ...under }) => [
    withVariantsAndSeed(
      under,
      `\`passiveHealth\` ignored ${countWithNoun(errors, 'error answer')} of ${formatNodeNames(nodes, moreNodes)}`,
    ),
    `To count them, set ${GATEWAY}.passiveHealth.countErrors=true; ` +
      `${GATEWAY}.passiveHealth.whenAllOut=fail adds nginx's 502 while all are down`,
  ],
  'tried-anyway': ({ reads, ...under }) => [
    withVariantsAndSeed(
      under,
      `${countWithNoun(reads, 'read')} went to a replica that \`passiveHealth\` had left out, since no other remained`,
    ),
    `nginx answers 502 instead; for that, set ${GATEWAY}.passiveHealth.whenAllOut=fail`,
  ],
  'retries-denied': ({ role, retries, ...proof }) =>
    withProof(`the retry budget of ${role}s denied ${formatNumber(retries, 12)} retries`, proof),
};

export function nameSafeguards(kinds: readonly Safeguard[]): string {
  return formatList(kinds.map((kind) => SAFEGUARDS[kind].name));
}

function withProof(action: string, { lifted, lost, lostWithout, ...under }: Lifted): [string, string] {
  const others = lifted.length > 1 ? ` and ${nameSafeguards(lifted.slice(1))}` : '';
  const change = `from ${formatNumber(lost, 12)} to ${formatNumber(lostWithout, 12)}`;
  const proof = `without it${others}, failed requests fall ${change}`;
  const settings = formatList(lifted.map((kind) => SAFEGUARDS[kind].setting));
  return [withVariantsAndSeed(under, `${action}; ${proof}`), `${settings} ${others ? 'govern' : 'governs'} that`];
}

function formatNodeNames(nodes: readonly string[], more: number): string {
  return formatList([...nodes.map((name) => shorten(name, 24)), ...(more > 0 ? [`${more} more`] : [])]);
}

export function withVariantsAndSeed({ variants, seed }: Under, finding: string): string {
  const names = formatShortList(
    variants.map((name) => formatName(name)),
    4,
  );
  const sentence = variants.length > 0 ? `Under ${names}, ${finding}` : finding;
  return seed === null ? sentence : `${sentence} (seed ${seed})`;
}

function describeVolumes(volumes: StoreFacts['bytes-between-zones']['moves']): string {
  return formatList(
    volumes.map(({ variant, bytes, atLeast }, i) => {
      return `${formatValue(bytes, 'bytes', atLeast)}${i === 0 ? ' between zones' : ''} with ${formatName(variant)}`;
    }),
  );
}

function describeChangedCopies(facts: StoreFacts['copies-changed']): string[] {
  const { first, ordered, fewest, mean, writeQuorum, storedBytes } = facts;
  if (fewest !== ordered || mean !== ordered)
    return [`the run ends with ${formatNumber(mean)} copies on average, and not the ${ordered} that were ordered`];
  const space =
    storedBytes === null
      ? `${formatNumber(ordered / first)} times the space`
      : `${formatBytes((storedBytes * ordered) / first)} in place of ${formatBytes(storedBytes)}`;
  const survived = ordered === 1 ? 'no lost disk' : countWithNoun(ordered - 1, 'lost disk');
  const outcome =
    ordered === first
      ? `the run ends with a write quorum of ${writeQuorum}`
      : `the data ends with ${ordered === 1 ? '1 copy' : `${ordered} copies`} in place of ${first}, takes ${space}, ` +
        `and survives ${survived}`;
  if (writeQuorum < ordered) return [outcome];
  const risk = 'One crash now stops writes to that node’s partitions';
  return [outcome, ordered === 1 ? `${risk}, and reads too` : `${risk}, unless set-replication lowers \`writeQuorum\``];
}
