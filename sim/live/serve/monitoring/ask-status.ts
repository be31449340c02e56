import { UserError } from '../../../base/errors.ts';
import { AS_FOR_SERVE, readContact, type ServeOptions } from '../machine.ts';
import { queryCluster } from './query-cluster.ts';
import { type ClusterStatus, statusOf } from './status.ts';

/** The status of the cluster that a file describes. @throws UserError if it runs, but does not tell this caller. */
export async function askStatus(options: ServeOptions): Promise<ClusterStatus> {
  const { config, secret } = await readContact(options);
  const snapshot = await queryCluster(config, secret);
  const answers = Array.from(snapshot.processes.values(), ({ kind }) => kind);
  if (snapshot.state === undefined && answers.includes('rejected') && !answers.includes('process.state'))
    throw new UserError(
      `the nodes refuse ${secret === undefined ? 'a connection without the' : 'this'} cluster secret: ${AS_FOR_SERVE}`,
    );
  if (snapshot.state !== undefined && !('leader' in snapshot.state))
    throw new UserError('the cluster runs a version of evenkeel without status: start evenkeel serve again');
  return statusOf(snapshot);
}
