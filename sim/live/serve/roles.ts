import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { bootFunctionOf } from '../../experiment/cluster/components.ts';
import type { Host } from '../../host.ts';
import { differences } from '../../store/change-settings.ts';
import { StoreClient } from '../../store/client/client.ts';
import type { ClientConfig } from '../../store/client/config.ts';
import { DataNode } from '../../store/datanode/data-node.ts';
import type { GatewayView } from '../../store/gateway/gateway.ts';
import type { ConfigCheck } from '../../store/metadata/guarded-machine.ts';
import { metadataNode } from '../../store/metadata/metadata-node.ts';
import type { MetadataView } from '../../store/metadata/view.ts';
import type { S3Options } from '../s3/endpoint.ts';
import { type ClusterConfig, componentFor, type NodeConfig } from './config.ts';

/** How each role starts, and takes a changed configuration. */

export interface RoleContext {
  readonly host: Host;
  readonly file: string;
  readonly s3: S3Options | undefined;
  /** Resolves when the node's own port is open. */
  readonly listening: Promise<unknown>;
  /** Resolves when metadata has admitted a data node. */
  readonly registered: Promise<unknown>;
  /** Called when a member of metadata finds the cluster's configuration in its log. */
  readonly checkConfig: ConfigCheck;
}

export interface RunningRole {
  readonly ready: Promise<unknown>;
  /** Gives the changed settings that wait for the next start. */
  reconfigure(node: NodeConfig, config: ClusterConfig): Promise<readonly string[]>;
  close?(): Promise<void>;
}

type StartRole = (node: NodeConfig, config: ClusterConfig, context: RoleContext) => Promise<RunningRole>;

const IDLE_LIMIT_MS = 3_000;

export const ROLES: Readonly<Record<NodeConfig['role'], StartRole>> = {
  async metadata(node, config, { host, file, listening, checkConfig }) {
    let view: MetadataView;
    const { config: settings } = await componentFor('metadata', node, config, file);
    metadataNode(settings, (started) => (view = started), checkConfig)(host);
    return {
      ready: listening,
      reconfigure: async (...next) => view.reconfigure((await componentFor('metadata', ...next, file)).config),
    };
  },

  async data(node, config, { host, file, registered }) {
    const settingsOf = async (own: NodeConfig, cluster: ClusterConfig) => {
      // The size of segments follows the capacity, which a small file system limits too.
      const capacity = Math.min(own.capacity, host.disk.fileSystem?.sizeBytes ?? Infinity);
      return (await componentFor('data', { ...own, capacity }, cluster, file)).config;
    };
    const running = new DataNode(host, await settingsOf(node, config));
    running.start();
    return {
      ready: registered,
      reconfigure: async (...next) => running.reconfigure(await settingsOf(...next)),
    };
  },

  async gateway(node, config, { host, file, s3, listening }) {
    let view: GatewayView;
    let current = await componentFor('gateway', node, config, file);
    bootFunctionOf(current, { gateway: (started) => (view = started) })(host);
    let client = startClient(host, (await componentFor('client', node, config, file)).config);
    const endpoint = s3 && (await (await import('../s3/endpoint.ts')).startS3Endpoint(client, s3));
    return {
      ready: listening.then(async () => {
        while (!client.ready) await sleep(20);
      }),
      async reconfigure(...next) {
        const changed = await componentFor('gateway', ...next, file);
        // Two successors that wait for a map could take over in either order.
        while (view.epoch === 0) await sleep(20);
        // A reload forgets what the balancer has learned, so only a change of its own settings causes one.
        if (differences(current, changed).length > 0) view.reload(changed.config);
        current = changed;
        const settings = (await componentFor('client', ...next, file)).config;
        if (differences(client.config, settings).length > 0) {
          client.stop();
          client = startClient(host, settings);
          endpoint?.use(client);
        }
        return [];
      },
      async close() {
        await endpoint?.close();
        // Metadata would repair the replicas that stored a block after its quorum, unless the gateway reports them.
        const limitMs = performance.now() + IDLE_LIMIT_MS;
        while (!view.isIdle && performance.now() < limitMs) await sleep(20);
      },
    };
  },
};

function startClient(host: Host, config: ClientConfig): StoreClient {
  const client = new StoreClient(clientHost(host), config);
  client.start();
  return client;
}

/**
 * The S3 client shares its gateway's connections, and learns of new maps from answers. Its name is new at each start:
 * block ids and tokens are made of it, and must not repeat when the gateway's folder is lost or restored from a backup.
 */
function clientHost(host: Host): Host {
  const { incarnation, clock, timers, random, network, disk, trace } = host;
  return {
    id: `s3-${randomBytes(8).toString('hex')}`,
    incarnation,
    clock,
    timers,
    random,
    disk,
    trace,
    network: {
      send: network.send.bind(network),
      call: network.call.bind(network),
      cancel: network.cancel.bind(network),
      serve() {},
    },
    abort: (reason) => host.abort(reason),
  };
}
