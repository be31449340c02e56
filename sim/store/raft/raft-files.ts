import type { NodeId } from '../../host.ts';
import type { Entry, HardState, Snapshot, SnapshotPoint } from './core/entry.ts';
import { type FrameWriter, snapshotFrames, snapshotTexts } from './log-frame.ts';

/** The first record of every log file: the disk's member, and the group's initial members. */
export interface Bootstrap {
  readonly member: NodeId;
  readonly initialMembers: readonly NodeId[];
}

/**
 * The records in the frames of a member's log (`./log-frame.ts`), in write order. An entry replaces all from its index
 * on, unless the log already holds it. A state replaces term and vote, and never lowers the commit index. An entry's
 * index is its frame's revision; the text begins with a letter for the kind, and an entry's with its term.
 *
 * | text | record |
 * | --- | --- |
 * | `F{…}` | bootstrap and format, JSON |
 * | `S{…}` | term, vote and commit index, JSON |
 * | `E7` | the empty entry of term 7 |
 * | `C7 …` | a command, as it was proposed |
 * | `M7 {…}` | a change of membership, JSON |
 */
export type LogRecord =
  | { readonly kind: 'bootstrap'; readonly bootstrap: Bootstrap }
  | { readonly kind: 'state'; readonly state: HardState }
  | { readonly kind: 'entry'; readonly entry: Entry };

const format = 2;

/** On disk, the initial members have the key `founders`. */
export function writeBootstrap(frames: FrameWriter, { member, initialMembers }: Bootstrap): void {
  frames.add(0, `F${JSON.stringify({ format, member, founders: initialMembers })}`);
}

export function writeState(frames: FrameWriter, state: HardState): void {
  frames.add(0, `S${JSON.stringify(state)}`);
}

/** @returns the checksum of the entry's text, the same on all members. */
export function writeEntry(frames: FrameWriter, entry: Entry): number {
  return frames.add(entry.index, entryText(entry));
}

function entryText({ term, payload }: Entry): string {
  switch (payload.kind) {
    case 'empty':
      return `E${term}`;
    case 'command':
      return `C${term} ${payload.text}`;
    case 'membership':
      return `M${term} ${JSON.stringify(payload.change)}`;
  }
}

/** Undefined for an unknown kind or format. */
export function decodeRecord(index: number, text: string): LogRecord | undefined {
  const kind = text[0];
  const body = text.slice(1);
  if (kind === 'F') {
    const stored: { format: number; member: NodeId; founders: NodeId[] } = JSON.parse(body);
    const bootstrap = { member: stored.member, initialMembers: stored.founders };
    return stored.format === format ? { kind: 'bootstrap', bootstrap } : undefined;
  }
  if (kind === 'S') return { kind: 'state', state: JSON.parse(body) };
  const space = body.indexOf(' ');
  const term = Number(space < 0 ? body : body.slice(0, space));
  const rest = body.slice(space + 1);
  if (kind === 'E') return { kind: 'entry', entry: { index, term, payload: { kind: 'empty' } } };
  if (kind === 'C') return { kind: 'entry', entry: { index, term, payload: { kind: 'command', text: rest } } };
  if (kind === 'M')
    return { kind: 'entry', entry: { index, term, payload: { kind: 'membership', change: JSON.parse(rest) } } };
  return undefined;
}

export function encodeSnapshot({ index, term, voters, learners, records }: Snapshot): Uint8Array {
  const point: SnapshotPoint = { index, term, voters, learners };
  return snapshotFrames(index, [JSON.stringify(point), ...records]);
}

/** Undefined if the snapshot is incomplete. */
export function decodeSnapshot(bytes: Uint8Array, index: number): Snapshot | undefined {
  const [first, ...rest] = snapshotTexts(bytes, index) ?? [];
  if (first === undefined) return undefined;
  const point: SnapshotPoint = JSON.parse(first);
  return { ...point, records: rest };
}
