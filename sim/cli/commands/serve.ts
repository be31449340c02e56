import { styleText } from 'node:util';
import { Command, InvalidArgumentError } from 'commander';
import { isNoSpace } from '../../live/host/file-system.ts';
import { portSchema } from '../../live/serve/cluster-file.ts';
import type { ServeOptions } from '../../live/serve/machine.ts';
import { serve } from '../../live/serve/serve.ts';

/** `evenkeel serve [file]`: the store on real processes. */
export function serveCommand(): Command {
  return new Command('serve')
    .description(
      "run a real cluster, or this machine's part of one, until Ctrl-C; changes of the file are applied while it runs",
    )
    .argument('[file]', 'cluster file, YAML or JSON; without one: 3 metadata nodes, 3 data nodes and a gateway')
    .option(
      '--port <number>',
      "S3 port of this machine's first gateway; the file's s3.port or 9000 by default",
      parsePort,
    )
    .option(
      '--metrics-port <number>',
      'port of metrics and health checks; metrics.port or basePort by default',
      parsePort,
    )
    .option('--access-log <file>', 'append a line for each S3 request, in a format that --trace reads')
    .option('--data <dir>', "folder for the nodes' data; evenkeel-data beside the file by default")
    .option('--listen <address>', 'listen here and run the nodes of this address; loopback by default')
    .option('--only <names>', 'run these nodes, separated by commas', (names) =>
      names.split(',').map((name) => name.trim()),
    )
    .action(async (file: string | undefined, options: ServeOptions) => {
      const stop = new AbortController();
      // Ignore a second signal, because under npm each Ctrl-C arrives twice.
      for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => stop.abort());
      // Node undoes what `nohup` sets, so a server that has no terminal ignores the hangup itself.
      if (!process.stdout.isTTY && !process.stderr.isTTY) process.on('SIGHUP', () => {});
      // Survive a full disk under the log: the cluster must keep running so that objects can be deleted to free space.
      const handlers = process.stdout.listeners('error');
      process.stdout.removeAllListeners('error').on('error', (error) => {
        if (!isNoSpace(error)) for (const handle of handlers) handle(error);
      });
      await serve({ ...options, file }, log, stop.signal);
    });
}

function log(source: string, line: string): void {
  process.stdout.write(
    `${styleText('dim', new Date().toISOString())} ${styleText('bold', source.padEnd(10))} ${line}\n`,
  );
}

function parsePort(text: string): number {
  const { data } = portSchema.safeParse(Number(text));
  if (data === undefined) throw new InvalidArgumentError('Accepted: a port from 1 to 65535.');
  return data;
}
