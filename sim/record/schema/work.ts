import type { Figure } from './verdicts.ts';

const NETWORK = [
  { counter: 'messages', suffix: 'MessagesPerOp', noun: 'messages', unit: 'ratio' },
  { counter: 'wireBytes', suffix: 'WireBytesPerOp', noun: 'bytes sent', unit: 'bytes' },
] as const;

const DISK = [
  { counter: 'syncs', suffix: 'SyncsPerOp', noun: 'syncs', unit: 'ratio' },
  { counter: 'readBytes', suffix: 'ReadBytesPerOp', noun: 'bytes read', unit: 'bytes' },
  { counter: 'writtenBytes', suffix: 'WrittenBytesPerOp', noun: 'bytes written', unit: 'bytes' },
] as const;

const WORK_KINDS = [...NETWORK, ...DISK];

/** Clients and gateways keep nothing on a disk. */
const ROLES = [
  { role: 'client', title: 'Client', kinds: NETWORK },
  { role: 'gateway', title: 'Gateway', kinds: NETWORK },
  { role: 'metadata', title: 'Metadata', kinds: WORK_KINDS },
  { role: 'data', title: 'Data node', kinds: WORK_KINDS },
] as const;

/** What a node has sent, and asked of its disk, since its first start. */
export type WorkCounters = Readonly<Record<(typeof WORK_KINDS)[number]['counter'], number>>;

/** Each kind of work that each role does. */
export const WORK_COUNTS = ROLES.flatMap(({ role, title, kinds }) =>
  kinds.map(({ counter, suffix, noun, unit }) => ({
    name: `${role}${suffix}`,
    role,
    counter,
    title: `${title} ${noun}`,
    about: { label: `${title} ${noun} per operation`, unit, better: 'lower' as const },
  })),
);

/** The counts as figures. Runs on real processes and older records lack them. */
const WORK_FIGURES: Readonly<Record<string, Omit<Figure, 'value'>>> = Object.fromEntries(
  WORK_COUNTS.map(({ name, about }) => [name, about]),
);

/** Whether a figure is a count of work. The label tells it from a custom figure of that name, in older records too. */
export function isWorkCount(name: string, figure: Pick<Figure, 'label' | 'isCustom'> | undefined): boolean {
  return figure !== undefined && !figure.isCustom && WORK_FIGURES[name]?.label === figure.label;
}

/** A record's count of work; null if it has none of this name. */
export function workCountIn({ figures }: { readonly figures: Readonly<Record<string, Figure>> }, name: string) {
  return isWorkCount(name, figures[name]) ? (figures[name]?.value ?? null) : null;
}
