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

/** The kinds of work that are counted for each role. Clients and gateways do no disk work. */
const ROLES = [
  { role: 'client', title: 'Client', kinds: NETWORK },
  { role: 'gateway', title: 'Gateway', kinds: NETWORK },
  { role: 'metadata', title: 'Metadata', kinds: WORK_KINDS },
  { role: 'data', title: 'Data node', kinds: WORK_KINDS },
] as const;

/** A node's network and disk counters since its first start. */
export type NodeIoCounters = Readonly<Record<(typeof WORK_KINDS)[number]['counter'] | 'bodyBytesBetweenZones', number>>;

/** The per-operation work figures: one for each role and each kind of network or disk work that it does. */
export const IO_PER_OP_FIGURES = ROLES.flatMap(({ role, title, kinds }) =>
  kinds.map(({ counter, suffix, noun, unit }) => ({
    name: `${role}${suffix}`,
    role,
    counter,
    title: `${title} ${noun}`,
    about: { label: `${title} ${noun} per operation`, unit, better: 'lower' as const },
  })),
);

/** The label, unit and direction of each work figure. Runs on real processes and older records lack these figures. */
const WORK_FIGURES: Readonly<Record<string, Omit<Figure, 'value'>>> = Object.fromEntries(
  IO_PER_OP_FIGURES.map(({ name, about }) => [name, about]),
);

/** Whether a figure is a built-in work counter. Older records lack `isCustom`, so the label must match too. */
export function isIoPerOpFigure(name: string, figure: Pick<Figure, 'label' | 'isCustom'> | undefined): boolean {
  return figure !== undefined && !figure.isCustom && WORK_FIGURES[name]?.label === figure.label;
}

/** Returns the value of a work counter in a record; null if the record has none of this name. */
export function readIoPerOpValue({ figures }: { readonly figures: Readonly<Record<string, Figure>> }, name: string) {
  return isIoPerOpFigure(name, figures[name]) ? (figures[name]?.value ?? null) : null;
}
