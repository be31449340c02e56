import { existsSync } from 'node:fs';
import type { Server } from 'node:net';
import { resolve } from 'node:path';
import { messageOf, UserError } from '../../../base/errors.ts';
import type { AdminState } from '../../../store/messages/admin.ts';
import {
  type ClusterConfig,
  componentFor,
  describeFixed,
  fixedDifferences,
  withFirstCopies,
  withRole,
} from '../config.ts';
import { checkOwner, lockFolder, readOwner } from '../folders.ts';
import { AS_FOR_SERVE, readContact, type ServeOptions } from '../machine.ts';
import { MetadataLink } from '../metadata-link.ts';
import { queryCluster } from '../monitoring/query-cluster.ts';
import { keepCopy, type MemberFolder, makeSoleVoter, readMember } from './member-folder.ts';

export interface RecoverOptions extends ServeOptions {
  /** Without it nothing is changed. */
  readonly acceptLoss?: boolean;
}

export type Recovery =
  | { readonly kind: 'needless'; readonly because: 'serves' | 'can-start' }
  | { readonly kind: 'older-metadata'; readonly objects: number; readonly nodesAhead: readonly string[] }
  | {
      readonly kind: 'survivor';
      readonly member: string;
      readonly objects: number;
      readonly term: number;
      readonly revision: number;
      /** Why each of the other members is not used. */
      readonly others: ReadonlyMap<string, string>;
      /** Made before anything was changed. */
      readonly copies: readonly string[];
    };

type Contact = Awaited<ReturnType<typeof readContact>>;

/** Finds the way on for metadata that is older than the data, or has lost its majority. @throws UserError */
export async function recover(options: RecoverOptions): Promise<Recovery> {
  const contact = await readContact(options);
  const { state, config, processes } = await queryCluster(contact.config, contact.secret);
  if (state !== undefined) {
    const { objects, nodesAhead = [] } = state;
    if (nodesAhead.length === 0) return { kind: 'needless', because: 'serves' };
    if (options.acceptLoss) await acceptLoss(state, config, contact.secret);
    return { kind: 'older-metadata', objects, nodesAhead };
  }
  const running = withRole(config, 'metadata').filter(({ name }) => processes.get(name)?.kind !== 'silent');
  if (running.length > 0) {
    const names = running.map(({ name }) => name).join(', ');
    const isRejected = running.every(({ name }) => processes.get(name)?.kind === 'rejected');
    throw new UserError(
      isRejected
        ? `the connection is refused by ${names}: ${AS_FOR_SERVE}`
        : `metadata has no leader, but still runs on ${names}: stop serve on every machine first`,
    );
  }
  const locks: Server[] = [];
  try {
    return await fromSurvivor(contact, options.acceptLoss === true, locks);
  } catch (error) {
    throw error instanceof UserError ? error : new UserError(`the recovery failed: ${messageOf(error)}`);
  } finally {
    for (const lock of locks) lock.close();
  }
}

async function acceptLoss({ map }: AdminState, config: ClusterConfig, secret: string | undefined): Promise<void> {
  const link = new MetadataLink('recover', withRole(config, 'metadata'), secret);
  const reply = await link.ask({ kind: 'admin.accept-loss', epoch: map.epoch });
  await link.close();
  if (reply?.kind !== 'admin.done') throw new UserError('metadata did not confirm it: run this command again');
}

async function fromSurvivor({ config, data, file }: Contact, isAccepted: boolean, locks: Server[]): Promise<Recovery> {
  const members = withRole(config, 'metadata');
  if (members.length === 1)
    throw new UserError('the only member of metadata does not run: start serve, on a backup if its folder is lost');
  const whole: MemberFolder[] = [];
  const others = new Map<string, string>();
  for (const node of members) {
    const folder = resolve(data, node.folder);
    if (existsSync(folder)) locks.push(await lockFolder(folder, 'node'));
    checkOwner(folder, node.name, config);
    const first = withFirstCopies(config, readOwner(folder)?.config);
    const { config: settings } = await componentFor('metadata', node, first, file);
    const checkConfig = (text: string) => fixedDifferences(JSON.parse(text), first).map(describeFixed)[0];
    const found = await readMember(node.name, folder, settings, checkConfig);
    if (typeof found === 'string') others.set(node.name, found);
    else whole.push(found);
  }
  const [newest, ...rest] = whole.sort((a, b) => a.log.compare(b.log));
  if (newest === undefined) {
    const advice = 'no member of metadata has a whole log here: give --data, use another machine, or restore a backup';
    throw new UserError([advice, ...Array.from(others, ([name, why]) => `${name}: ${why}`)].join('\n'));
  }
  const { log, state } = newest;
  const logs = whole.map((each) => each.log);
  if (logs.some((each) => each.canLead(logs))) return { kind: 'needless', because: 'can-start' };
  for (const other of rest) others.set(other.log.node, 'its log is no newer');
  const copies = isAccepted ? whole.map(keepCopy) : [];
  if (isAccepted) await makeSoleVoter(newest);
  const { node: member, lastTerm: term, lastIndex: revision } = log;
  return { kind: 'survivor', member, objects: state.objects.size, term, revision, others, copies };
}
