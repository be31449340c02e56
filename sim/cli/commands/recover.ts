import { Command } from 'commander';
import { countWithNoun } from '../../../reports/answer/format.ts';
import { type RecoverOptions, type Recovery, recover } from '../../live/serve/recovery/recover.ts';

const NOT_ACCEPTED = 1;

const NEEDLESS = {
  serves: 'Nothing to recover: metadata has a leader, and no data node has reported a newer state.',
  'can-start': 'Nothing was changed: enough metadata folders are whole. Start serve; if it halts, run this beside it.',
};

const CONSEQUENCES = [
  '  Objects that were written later are gone, and their blocks will be deleted.',
  '  Objects that were replaced or deleted later return, unreadable if their blocks are gone already.',
  '  Later changes of the cluster file are undone.',
];

/** `evenkeel recover [file]`: lets a served cluster resume after a loss of metadata. */
export function recoverCommand(): Command {
  return new Command('recover')
    .description('recover a cluster from older metadata, or from its last metadata folder; says what may be lost')
    .argument('[file]', 'the cluster file of serve; without one, the default cluster')
    .option('--accept-loss', 'perform the recovery; without this, nothing is changed')
    .option('--data <dir>', "folder of the nodes' data, as for serve")
    .option('--listen <address>', 'the address of nodes that name none, as for serve; loopback by default')
    .action(async (file: string | undefined, options: RecoverOptions) => {
      const recovery = await recover({ ...options, file });
      process.stdout.write(`${describeRecovery(recovery, options.acceptLoss === true).join('\n')}\n`);
      if (recovery.kind !== 'needless' && !options.acceptLoss) process.exitCode = NOT_ACCEPTED;
    });
}

function describeRecovery(recovery: Recovery, isAccepted: boolean): readonly string[] {
  if (recovery.kind === 'needless') return [NEEDLESS[recovery.because]];
  const keys = `${countWithNoun(recovery.objects, 'key')}, those of buckets and uploads included`;
  const toAccept = 'Nothing was changed. To go on, run this command again with --accept-loss.';
  if (recovery.kind === 'older-metadata')
    return [
      `Metadata is older than what ${recovery.nodesAhead.join(', ')} served. It has ${keys}.`,
      'Going on with it loses every change since its folders were copied:',
      ...CONSEQUENCES,
      isAccepted ? 'The loss is accepted. The cluster serves again within seconds.' : toAccept,
    ];
  const { member, term, revision, others, copies } = recovery;
  return [
    `The log of ${member} ends at term ${term}, revision ${revision}. It has ${keys}.`,
    ...Array.from(others, ([name, why]) => `  ${name}: ${why}`),
    `Going on from it loses what the others acknowledged without ${member}, as while it was down or behind:`,
    ...CONSEQUENCES,
    ...copies.map((copy) => `A copy from before is kept in ${copy}`),
    ...(isAccepted
      ? [`The loss is accepted. Start serve: ${member} leads, and the others join it.`]
      : ['Folders on other machines were not read. Recover only where term, then revision, is highest.', toAccept]),
  ];
}
