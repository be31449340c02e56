import { cpSync, existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { UserError } from '../../../base/errors.ts';
import { ScratchFolder } from '../../../base/files.ts';
import type { DiskHandler, DiskResult } from '../../../host.ts';
import type { MetadataSettings } from '../../../store/metadata/config.ts';
import { type ConfigCheck, GuardedMachine } from '../../../store/metadata/guarded-machine.ts';
import { MetadataMachine } from '../../../store/metadata/state/apply.ts';
import type { Command } from '../../../store/metadata/state/commands.ts';
import type { MetadataState } from '../../../store/metadata/state/state.ts';
import { RaftRecovery, type Recovered } from '../../../store/raft/raft-recovery.ts';
import { Survivor } from '../../../store/raft/survivor.ts';
import { LiveDisk } from '../../host/disk.ts';
import { syncPath } from '../../host/durable.ts';
import { Lifeline } from '../../host/lifeline.ts';

/** The folder of a stopped member of metadata, with a whole log in it. */
export interface MemberFolder {
  readonly folder: string;
  readonly log: Survivor<Command>;
  readonly state: MetadataState;
}

/**
 * Reads it as a start would.
 *
 * @returns why it is of no use, if so.
 * @throws UserError if the log was written with other settings.
 */
export async function readMember(
  name: string,
  folder: string,
  settings: MetadataSettings,
  checkConfig: ConfigCheck,
): Promise<MemberFolder | string> {
  if (!existsSync(join(folder, 'disk'))) return `no log in ${folder}`;
  const disk = new LiveDisk(join(folder, 'disk'), Infinity, new Lifeline());
  const found = await new Promise<Recovered | string>((resolve) =>
    new RaftRecovery({ disk, abort: resolve }, { onRecovered: resolve, onDamaged: resolve }).start(),
  );
  await disk.close();
  if (typeof found === 'string') return `damaged: ${found}`;
  const machine = new MetadataMachine(settings);
  const stop = (why: string) => {
    throw new UserError(`${folder}: ${why}`);
  };
  const log = found.bootstrap && new Survivor(found.bootstrap, found, new GuardedMachine(machine, stop, checkConfig));
  if (log === undefined || !machine.state.created) return `no log in ${folder}`;
  return log.node === name ? { folder, log, state: machine.state } : `${folder} holds the log of ${log.node}`;
}

/** Makes a durable copy beside the folder. @returns its path. */
export function keepCopy({ folder }: MemberFolder): string {
  const copy = `${folder}.before-recovery-${new Date().toISOString().replace(/[-:]/g, '')}`;
  // Half a copy must not be taken for a backup, so it gets its name last.
  const draft = new ScratchFolder('copy', dirname(folder));
  try {
    cpSync(`${folder}/`, draft.path, { recursive: true, dereference: true, force: false });
    for (const entry of [...readdirSync(draft.path, { recursive: true, encoding: 'utf8' }), '.'])
      syncPath(join(draft.path, entry));
    draft.keepAs(copy);
    syncPath(dirname(copy));
    return copy;
  } finally {
    draft.remove();
  }
}

/** Makes the member the only voter, and accepts the loss of whatever its log lacks. */
export async function makeSoleVoter({ folder, log, state }: MemberFolder): Promise<void> {
  const current = join(folder, 'disk');
  const next = new ScratchFolder('log', folder);
  const disk = new LiveDisk(next.path, Infinity, new Lifeline());
  const perform = async (operate: (handler: DiskHandler) => void) => {
    const result = await new Promise<DiskResult>((resolve) => operate({ onDisk: (_, each) => resolve(each) }));
    if (!result.ok) throw new Error(`${next.path}: ${result.error}`);
  };
  try {
    for (const [file, bytes] of log.filesAfter({ kind: 'loss.accept', atMs: state.timeMs, epoch: 'any' })) {
      await perform((handler) => disk.append(file, bytes, bytes.length, handler, 0));
      await perform((handler) => disk.sync(file, handler, 0));
    }
  } finally {
    await disk.close();
  }
  const old = new ScratchFolder('old-log', folder);
  old.takeIn(current);
  next.keepAs(current);
  syncPath(folder);
  old.remove();
}
