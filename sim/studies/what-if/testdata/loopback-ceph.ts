import { type ChildProcess, execFile, spawn, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { vi } from 'vitest';
import { folderForFile } from '../../../testdata/folders.ts';
import { WAIT_LIMIT_MS } from '../../../testdata/time-limit.ts';
import { folderWith } from './clusters.ts';

export const OSDS = Array.from({ length: 12 }, (_, osd) => osd);
const PROGRAMS = ['ceph', 'ceph-mon', 'ceph-mgr', 'ceph-osd', 'crushtool', 'monmaptool', 'setpriv'];

export interface PgStat {
  readonly pgid: string;
  readonly state: string;
  readonly up: readonly number[];
  readonly acting: readonly number[];
}

export function requireCeph(): void {
  const missing = PROGRAMS.filter((name) => spawnSync('sh', ['-c', `command -v ${name}`]).status !== 0);
  if (missing.length > 0)
    throw new Error(`${missing.join(', ')} not found. On Debian 12: apt-get install ceph-mon ceph-mgr ceph-osd`);
}

export function eventually<T>(holds: () => Promise<T>): Promise<T> {
  return vi.waitFor(holds, { timeout: WAIT_LIMIT_MS, interval: 2000 });
}

/** A throw-away cluster on 127.0.0.1: hosts h0 to h5 of two OSDs in memory, a pool of 3 copies and one of 2+2. */
export class LoopbackCeph {
  readonly #folder = folderForFile();
  /** Nothing else of the environment is passed on, so that no command reaches a cluster of the user's. */
  readonly #options = {
    cwd: this.#folder,
    env: { PATH: process.env['PATH'], CEPH_CONF: join(this.#folder, 'ceph.conf') },
  };
  readonly #daemons = new Map<string, ChildProcess>();

  async start(): Promise<void> {
    requireCeph();
    const fsid = randomUUID();
    const monitor = `v2:127.0.0.1:${await freePort()}`;
    for (const name of ['mon', 'mgr', ...OSDS.map((osd) => `osd${osd}`)]) mkdirSync(join(this.#folder, name));
    // The manager gets no other module, so none listens or calls home.
    for (const name of ['balancer', 'mgr_module.py', 'mgr_util.py'])
      cpSync(join('/usr/share/ceph/mgr', name), join(this.#folder, 'modules', name), { recursive: true });
    writeFileSync(this.#options.env.CEPH_CONF, configuration(this.#folder, fsid, monitor));
    await this.run(
      `monmaptool --create --fsid ${fsid} --addv a '[${monitor}]' monmap`,
      'ceph-mon -i a --mkfs --monmap monmap',
    );
    this.startDaemon('mon', 'a');
    await this.run(
      'ceph config set mgr mgr/balancer/active false --force',
      'ceph osd set noscrub',
      'ceph osd set nodeep-scrub',
    );
    this.startDaemon('mgr', 'x');
    for (const osd of OSDS) {
      const uuid = randomUUID();
      await this.run(
        `ceph osd new ${uuid} ${osd}`,
        `ceph-osd -i ${osd} --mkfs --osd-uuid ${uuid} --no-mon-config`,
        `ceph osd crush add osd.${osd} 1.${osd % 3}3 root=default host=h${osd >> 1}`,
      );
      this.startDaemon('osd', osd);
    }
    await this.run(
      `ceph osd crush set-device-class hdd ${OSDS.join(' ')}`,
      'ceph osd erasure-code-profile set two-two k=2 m=2 crush-device-class=hdd',
      'ceph osd pool create copies 48 48',
      'ceph osd pool create coded 32 32 erasure two-two',
      `/usr/bin/python3 -c '${WRITE_OBJECTS}'`,
    );
  }

  /** The kernel ends a daemon if the test's process dies first. */
  startDaemon(kind: 'mon' | 'mgr' | 'osd', id: string | number): void {
    const words = ['--pdeathsig', 'KILL', `ceph-${kind}`, '-f', '-i', `${id}`];
    if (!this.#daemons.has(`${kind}.${id}`))
      this.#daemons.set(`${kind}.${id}`, spawn('setpriv', words, { ...this.#options, stdio: 'ignore' }));
  }

  /** Stops a daemon. After SIGTERM an OSD can start again with its data. */
  async stopDaemon(name: string, signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    const daemon = this.#daemons.get(name);
    if (daemon?.kill(signal)) await once(daemon, 'exit');
    this.#daemons.delete(name);
  }

  async stop(): Promise<void> {
    await Promise.all([...this.#daemons.keys()].map((name) => this.stopDaemon(name, 'SIGKILL')));
  }

  /** Runs lines of shell until one fails. */
  run(...lines: readonly string[]) {
    return promisify(execFile)('sh', ['-ec', lines.join('\n')], {
      ...this.#options,
      maxBuffer: 1e8,
      timeout: WAIT_LIMIT_MS,
    });
  }

  async json(words: string) {
    return JSON.parse((await this.run(`ceph ${words} -f json`)).stdout);
  }

  async pgs(): Promise<readonly PgStat[]> {
    return (await this.json('pg dump pgs')).pg_stats;
  }

  /** A folder of dumps, as the manual asks for. */
  async dump(): Promise<string> {
    const folder = folderWith();
    const kinds = ['osd dump', 'osd crush dump', 'osd df tree', 'df', 'pg dump pgs'];
    await this.run(...kinds.map((words) => `ceph ${words} -f json > '${folder}/${words.replaceAll(' ', '-')}.json'`));
    return folder;
  }
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

/** `rados bench` would put its process id into the names, and so vary the sizes of PGs. */
const WRITE_OBJECTS = `
import os, rados
with rados.Rados(conffile=os.environ["CEPH_CONF"]) as cluster:
    for name in "copies", "coded":
        with cluster.open_ioctx(name) as pool:
            for i in range(800): pool.write_full(str(i), bytes(131072))
`;

function configuration(folder: string, fsid: string, monitor: string): string {
  return `[global]
fsid = ${fsid}
mon_host = ${monitor}
ms_bind_msgr1 = false
ms_bind_port_min = 21010
ms_bind_port_max = 21999
ms_async_op_threads = 1
auth_cluster_required = none
auth_service_required = none
auth_client_required = none
keyring = /dev/null
run_dir = ${folder}
crash_dir = ${folder}
log_file = ${folder}/$name.log
mon_cluster_log_file = ${folder}/cluster.log
mon_data = ${folder}/mon
mgr_data = ${folder}/mgr
osd_data = ${folder}/osd$id
mgr_module_path = ${folder}/modules
mgr_initial_modules = balancer
mgr_stats_period = 1
mgr_tick_period = 1
paxos_propose_interval = 0.1
mon_osd_down_out_interval = 0
osd_pool_default_pg_autoscale_mode = off
osd_crush_update_on_start = false
osd_class_update_on_start = false
osd_objectstore = memstore
memstore_device_bytes = 125829120
osd_fast_shutdown = false
osd_op_num_shards = 1
osd_heartbeat_interval = 2
osd_heartbeat_grace = 120
osd_backfill_retry_interval = 3
osd_delete_sleep = 0.001
# With short logs every move is a backfill, as in a cluster that has been in use.
osd_min_pg_log_entries = 1
osd_max_pg_log_entries = 2
osd_pg_log_trim_min = 1
[mgr]
public_addr = 127.0.0.1
[osd]
public_addr = 127.0.0.1
cluster_addr = 127.0.0.1
`;
}
