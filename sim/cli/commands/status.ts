import { Command } from 'commander';
import type { ServeOptions } from '../../live/serve/machine.ts';
import { askStatus } from '../../live/serve/monitoring/ask-status.ts';
import { formatClusterStatus } from '../output/cluster-status.ts';

const UNHEALTHY = 1;

/** `evenkeel status [file]`: the state of a served cluster. */
export function statusCommand(): Command {
  return new Command('status')
    .description('show the state of a cluster that serve runs; exits with 0 if it is healthy, and with 1 if not')
    .argument('[file]', 'the cluster file of serve; without one, the default cluster')
    .option('--data <dir>', "folder of the nodes' data, as for serve; it holds a generated cluster secret")
    .option('--listen <address>', 'the address of nodes that name none, as for serve; loopback by default')
    .option('--json', 'print the status as JSON, which --cluster reads')
    .action(async (file: string | undefined, options: ServeOptions & { readonly json?: true }) => {
      const status = await askStatus({ ...options, file });
      process.stdout.write(`${options.json ? JSON.stringify(status, null, 2) : formatClusterStatus(status)}\n`);
      if (status.health !== 'healthy') process.exitCode = UNHEALTHY;
    });
}
