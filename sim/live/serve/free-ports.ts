import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';

/**
 * Distinct loopback ports that are free now. They lie below the range of outgoing connections, one of which could
 * otherwise take the port of a node while it restarts.
 */
export async function freePorts(count: number): Promise<number[]> {
  const ports: number[] = [];
  for (let port = randomInt(20_000, 30_000); ports.length < count; port++)
    if ((await listenError('127.0.0.1', port)) === undefined) ports.push(port);
  return ports;
}

/** Why nothing can listen there; undefined if it can. */
export function listenError(host: string, port: number): Promise<NodeJS.ErrnoException | undefined> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy()).on('error', resolve);
    server.listen(port, host, () => server.close(() => resolve(undefined)));
  });
}
