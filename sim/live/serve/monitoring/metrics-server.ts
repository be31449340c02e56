import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { propertiesOf } from '../../../base/collections.ts';
import { messageOf } from '../../../base/errors.ts';
import { type Address, hostAndPort } from '../../host/connection.ts';
import { metricsOf } from './metrics.ts';
import type { ClusterSnapshot } from './query-cluster.ts';
import { statusOf } from './status.ts';

interface Monitored {
  snapshot(): Promise<ClusterSnapshot>;
  /** The names of this machine's nodes. */
  local(): readonly string[];
}

const PATHS = ['/metrics', '/health', '/ready'];

/** Serves metrics and health checks over HTTP. The cluster runs on if it cannot listen. */
export class MetricsServer {
  readonly #monitored: Monitored;
  readonly #log: (line: string) => void;
  readonly #server = createServer((request, response) => {
    this.#answer(request, response).catch((error: unknown) => response.writeHead(500).end(messageOf(error)));
  }).on('error', () => {});
  #place: string | undefined;
  #notice = '';
  /** Requests that arrive while the cluster is being queried share that query. */
  #snapshot: Promise<ClusterSnapshot> | undefined;

  constructor(monitored: Monitored, log: (line: string) => void) {
    this.#monitored = monitored;
    this.#log = log;
  }

  /** The port that it holds. */
  get port(): number | undefined {
    const address = this.#server.address();
    return typeof address === 'string' ? undefined : address?.port;
  }

  /**
   * Listens there, unless it does already.
   *
   * @param reserved - The ports of nodes, which are free while they start.
   */
  async listen(address: Address | undefined, reserved: readonly number[]): Promise<void> {
    const isReserved = address !== undefined && reserved.includes(address.port);
    const place = address && hostAndPort(address);
    if (place === this.#place && !isReserved) return;
    this.close();
    if (address === undefined) return;
    const refuse = (reason: string) =>
      this.#tell(`no metrics at ${place}: ${reason}; change metrics in the file, or --metrics-port`);
    if (isReserved) return refuse('a node has this port');
    try {
      await once(this.#server.listen(address.port, address.host), 'listening');
      this.#place = place;
      this.#tell(`metrics at http://${place}/metrics, health at /health`);
    } catch (error) {
      refuse(Reflect.get(propertiesOf(error), 'code') === 'EADDRINUSE' ? 'the port is in use' : messageOf(error));
    }
  }

  close(): void {
    if (this.#server.listening) this.#server.close().closeAllConnections();
    this.#place = undefined;
  }

  #tell(notice: string): void {
    if (notice !== this.#notice) this.#log(notice);
    this.#notice = notice;
  }

  async #answer({ method, url = '' }: IncomingMessage, response: ServerResponse): Promise<void> {
    const reply = (code: number, type: string, text: string) =>
      void response.writeHead(code, { 'content-type': type }).end(text);
    const [path = ''] = url.split('?');
    if (!PATHS.includes(path) || (method !== 'GET' && method !== 'HEAD'))
      return reply(404, 'text/plain', `accepted: GET of ${PATHS.join(', ')}\n`);
    this.#snapshot ??= this.#monitored.snapshot().finally(() => (this.#snapshot = undefined));
    const snapshot = await this.#snapshot;
    const local = this.#monitored.local();
    if (path === '/metrics') {
      const registry = metricsOf(snapshot, local);
      return reply(200, registry.contentType, await registry.metrics());
    }
    const { health, problems, nodes } = statusOf(snapshot);
    const gateways = nodes.filter(({ name, role }) => role === 'gateway' && local.includes(name));
    const isReady = health !== 'down' && gateways.every(({ state }) => state === 'up');
    const passes = path === '/ready' ? isReady : health === 'healthy';
    reply(passes ? 200 : 503, 'application/json', `${JSON.stringify({ health, problems })}\n`);
  }
}
