import { cpSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { buildSync } from 'esbuild';
import { beforeAll, describe, expect, it, type TestContext } from 'vitest';
import type { Message } from '../../host.ts';
import { HOME } from '../../installation.ts';
import { folderForTest } from '../../testdata/folders.ts';
import { EVENKEEL, eventually, SERVE, Serving } from '../testdata/serving.ts';
import { freePorts } from './free-ports.ts';
import { readContact } from './machine.ts';
import { callingNetwork } from './metadata-link.ts';
import { askStatus } from './monitoring/ask-status.ts';
import type { ClusterStatus } from './monitoring/status.ts';

const ports = await freePorts(120);
const nodes = (count: number) => ports.splice(0, count).map((port) => ({ port }));

// Builds the program once for all.
beforeAll(() => new Serving(tmpdir(), ['--help']).ended);

describe.concurrent('evenkeel serve', () => {
  it.for([
    ['stops with the npm that started it', 'exec npm run evenkeel -- serve "$@"', true],
    ['outlives a shell that detached it', 'nohup node sim/cli/start.mjs serve "$@" & wait', false],
  ] as const)('%s', async ([, script, stops], context) => {
    const project = new Project(context, { metadata: nodes(1), dataNodes: nodes(1) });
    const serving = project.serveByShell(script);
    await serving.prints(/supervisor pid \d+;/);
    const supervisor = Number(/supervisor pid (\d+)/.exec(serving.output)?.[1]);
    try {
      await serving.prints(/capacity 64 GiB.*no authentication/s);
      serving.child.kill('SIGTERM');
      if (stops) await eventually(() => expect([supervisor, ...serving.pids()].filter(isRunning)).toEqual([]));
      else {
        process.kill(supervisor, 'SIGHUP');
        await sleep(1_000);
        expect(isRunning(supervisor)).toBe(true);
      }
      await eventually(() => expect(serving.output.includes('stopping')).toBe(stops));
    } finally {
      if (isRunning(supervisor)) process.kill(supervisor, 'SIGTERM');
    }
  });

  it('loses nothing acknowledged when its processes are killed under writes', async (context) => {
    const project = new Project(context, { metadata: nodes(3), dataNodes: nodes(3) });
    const first = project.serve();
    await first.prints(/ready; S3/);
    await project.answers(200, 'PUT', '');
    const writes = new Writes(project, context);
    try {
      await writes.more();
      const leader = [...first.output.matchAll(/(metadata-\d) leads/g)].at(-1)?.[1];
      const victims = [String(leader), 'data-2', 'gateway-1'];
      for (const name of victims) for (const pid of first.pids(name)) process.kill(pid, 'SIGKILL');
      await eventually(() => expect(victims.map((name) => first.pids(name).length)).toEqual([2, 2, 2]));
      await writes.more();
      // The gateway is left to notice that its supervisor is gone.
      for (const pid of first.pids('data-\\d').filter(isRunning)) process.kill(pid, 'SIGKILL');
      first.child.kill('SIGKILL');
    } finally {
      await writes.stop();
    }
    await eventually(() => expect(first.pids().filter(isRunning)).toEqual([]));

    rmSync(join(project.folder, 'evenkeel-data/gateway-1'), { recursive: true });
    const second = project.serve();
    await second.prints(/ready; S3/);
    await project.answers(200, 'PUT', '/later', 'later');
    expect(await project.answers(200, 'GET', '/later')).toBe('later');
    await writes.verify();
    expect(await second.stop('SIGINT')).toBe(0);
    expect(second.pids().filter(isRunning)).toEqual([]);
  });

  it('changes its number of copies, and a member on a new machine reads the log with the first', {
    tags: 'full',
  }, async (context) => {
    const project = new Project(context, { metadata: nodes(3), dataNodes: nodes(2), replication: 1, ...SHARED });
    writeFileSync(join(project.folder, 'secret'), 's'.repeat(32));
    const here = project.serve('cluster.yaml', '--only', 'metadata-1,metadata-2,data-1,data-2,gateway-1');
    const serveThird = (data: string) => project.serve('cluster.yaml', '--data', data, '--only', 'metadata-3');
    const old = serveThird('old');
    await here.prints(/ready; S3/);
    await project.answers(200, 'PUT', '');
    await project.answers(200, 'PUT', '/first', 'first');

    project.save({ replication: 2 });
    await here.prints(/replication: 1 → 2.*one crash of a data node stops writes.*every partition has 2 copies/s);
    await old.stop('SIGTERM');
    const replaced = serveThird('new');
    await replaced.prints(/metadata-3 +starts again, .*: replication 1, writeQuorum 1\n/);
    await eventually(async () => expect(await project.memberHas('metadata-3', 'first')).toBe(true));
    expect(replaced.output).not.toMatch(/differs|failed/);

    project.save({ replication: 1 });
    await here.prints(/not applied: .*confirmFewerCopies: 1/);
    expect(await project.status()).toMatchObject({ replication: 2, copiesChange: null });
    project.save({ replication: 1, confirmFewerCopies: 1 });
    await here.prints(/every partition has 1 copy/);
    expect(await project.answers(200, 'GET', '/first')).toBe('first');
  });

  it('loses nothing on its way to three copies, though its leader is killed and then each machine is replaced', {
    tags: 'full',
  }, async (context) => {
    // Small logs make a new member start from a snapshot, and single moves make the change last.
    const settings = { metadata: { snapshotBytes: 20_000, settleMs: 100, transfers: { moves: 1 } } };
    const cluster = { metadata: nodes(3), dataNodes: nodes(3), replication: 1, partitions: 32, ...SHARED, settings };
    const project = new Project(context, cluster);
    writeFileSync(join(project.folder, 'secret'), 's'.repeat(32));
    const serveMachine = (n: number, data: string) =>
      project.serve('cluster.yaml', '--data', `${data}-${n}`, '--only', `metadata-${n},data-${n}`);
    const machines = [1, 2, 3].map((n) => serveMachine(n, 'old'));
    await project.serve('cluster.yaml', '--only', 'gateway-1').prints(/ready; S3/);
    await project.answers(200, 'PUT', '');
    const writes = new Writes(project, context);
    const comesTo = (status: object) => eventually(async () => expect(await project.status()).toMatchObject(status));
    try {
      await writes.more();
      project.save({ replication: 3 });
      await machines[0]?.prints(/is done for \d+ of 32 partitions/);
      const { leader, copiesChange } = await project.status();
      expect(copiesChange).toMatchObject({ stage: 'under-way' });
      const pids = machines.flatMap((machine) => machine.pids(String(leader)));
      expect(pids).toHaveLength(1);
      for (const pid of pids) process.kill(pid, 'SIGKILL');
      await comesTo({ health: 'healthy', replication: 3, copiesChange: null });
      await writes.more();
    } finally {
      await writes.stop();
    }
    for (const [position, machine] of machines.entries()) {
      await machine.stop('SIGTERM');
      await serveMachine(position + 1, 'new').prints(/starts again.*serves at/s);
      const last = String(writes.acknowledged.at(-1));
      await eventually(async () => expect(await project.memberHas(`metadata-${position + 1}`, last)).toBe(true));
      await eventually(async () => expect(await project.status()).toMatchObject({ health: 'healthy', moves: [] }));
    }
    await writes.verify();
  });

  it('repairs around a dead disk, which gives back its last copies when it recovers', {
    tags: 'full',
  }, async (context) => {
    const settings = { dataNode: { unreadableMs: 1_000, scrubPassMs: 500 }, metadata: { replaceAfterMs: 10_000 } };
    const cluster = { metadata: nodes(1), dataNodes: nodes(2), replication: 1, partitions: 16, settings };
    const project = new Project(context, cluster);
    project.allowDeadDisks();
    const serving = await project.ready();
    const keys = Array.from({ length: 40 }, (_, key) => key);
    await project.answers(200, 'PUT', '');
    for (const key of keys.slice(0, 20)) await project.answers(200, 'PUT', `/${key}`, bodyOf(key));

    writeFileSync(join(project.data, 'data-1.dead'), '');
    await serving.prints(/data-1 .*the disk has read nothing for 1 s.*rebuild its replicas elsewhere/s);
    for (const key of keys.slice(20)) await project.answers(200, 'PUT', `/${key}`, bodyOf(key));
    await serving.prints(/BLOCKS LOST/);

    rmSync(join(project.data, 'data-1.dead'));
    for (const key of keys) expect((await project.answers(200, 'GET', `/${key}`)) === bodyOf(key), `${key}`).toBe(true);
  });

  it('reads and rebuilds every object of 2+2 as its data folders are deleted two by two', {
    tags: 'full',
  }, async (context) => {
    const project = new Project(context, { metadata: nodes(1), dataNodes: nodes(4), code: '2+2', partitions: 1 });
    const bodies = ['x', bodyOf(1), Array.from({ length: 400_001 }, (_, i) => i).join()];
    let serving = project.serve();
    await serving.prints(/ready; S3.*code 2\+2/);
    await project.answers(200, 'PUT', '');
    for (const [key, body] of bodies.entries()) await project.answers(200, 'PUT', `/${key}`, body);
    for (const names of [
      ['data-1', 'data-2'],
      ['data-3', 'data-4'],
    ]) {
      await serving.stop('SIGTERM');
      for (const name of names) rmSync(join(project.folder, 'evenkeel-data', name), { recursive: true });
      serving = project.serve();
      await serving.prints(/ready; S3/);
      for (const [key, body] of bodies.entries())
        expect((await project.answers(200, 'GET', `/${key}`)) === body).toBe(true);
      await serving.prints(/moves done: (2|1.*moves done: 1)/s);
    }
  });

  it('has nothing to repair after a clean stop right behind a write', { tags: 'full' }, async (context) => {
    const project = new Project(context, { metadata: nodes(1), dataNodes: nodes(3) });
    const first = project.serve();
    await first.prints(/ready; S3/);
    await project.answers(200, 'PUT', '');
    await project.answers(200, 'PUT', '/last', 'last');
    await first.stop('SIGTERM');
    const second = project.serve();
    await second.prints(/safe-mode \(cluster\): off/);
    await sleep(2_500);
    await second.stop('SIGTERM');
    expect(second.output).not.toContain('repair');
  });

  it('frees the space of deleted objects on a small disk', async (context) => {
    const dataNodes = nodes(1).map((node) => ({ ...node, capacity: '8MiB' }));
    const settings = { metadata: { garbageGraceMs: 500 } };
    const project = new Project(context, { metadata: nodes(1), dataNodes, settings });
    await project.serve().prints(/ready; S3/);
    await project.answers(200, 'PUT', '');
    const body = 'x'.repeat(5_000_000);
    await project.answers(200, 'PUT', '/first', body);
    await project.answers(204, 'DELETE', '/first');
    await project.answers(200, 'PUT', '/second', body);
  });

  it('reads, deletes and restarts on a full file system, and then takes puts again', {
    tags: 'full',
  }, async (context) => {
    const settings = { metadata: { garbageGraceMs: 500 } };
    const project = new Project(context, { metadata: nodes(3), dataNodes: nodes(2), settings });
    const sizeBytes = 8_000_000;
    const body = 'x'.repeat(100_000);
    project.limitFileSystem(sizeBytes);
    const first = await project.ready();
    await project.answers(200, 'PUT', '');
    const keys: string[] = [];
    await eventually(async () => {
      const key = `/${keys.length}`;
      const { status } = await project.s3('PUT', key, body);
      if (status === 200) keys.push(key);
      expect(status).toBe(507);
    });
    await first.stop('SIGTERM');
    const files = readdirSync(project.data, { recursive: true }).map((name) => statSync(`${project.data}/${name}`));
    const freeBytes = files.reduce((free, file) => free - (file.isFile() ? file.size : 0), sizeBytes);
    writeFileSync(join(project.data, 'of-another-program'), Buffer.alloc(freeBytes));
    const second = await project.ready();
    await eventually(async () => expect((await project.s3('PUT', '/more', body)).status).toBe(507));
    await eventually(async () =>
      expect((await project.run('status', 'cluster.yaml')).output).toMatch(/file system of metadata-1 is full/),
    );
    for (const key of keys) expect((await project.answers(200, 'GET', key)) === body).toBe(true);
    for (const key of keys.slice(5)) await project.answers(204, 'DELETE', key);
    await project.answers(200, 'PUT', '/more', body);
    expect((await project.answers(200, 'GET', '/4')) === body).toBe(true);
    expect(first.output + second.output).not.toMatch(/failed: |ended with/);
  });

  it('halts on older metadata until the loss is accepted, and is restored from a whole backup', {
    tags: 'full',
  }, async (context) => {
    const project = new Project(context, { metadata: nodes(1), dataNodes: nodes(1) });
    const restore = (backup: string, part: string) => {
      rmSync(join(project.data, part), { recursive: true });
      cpSync(join(project.folder, backup, part), join(project.data, part), { recursive: true });
    };
    for (const stage of ['old', 'new']) {
      const serving = await project.ready();
      if (stage === 'old') await project.answers(200, 'PUT', '');
      await project.answers(200, 'PUT', `/${stage}`, stage);
      await serving.stop('SIGTERM');
      cpSync(project.data, join(project.folder, stage), { recursive: true });
    }
    restore('old', 'metadata-1');
    const halted = project.serve();
    await halted.prints(/older than what data-1 served.*folders back.*evenkeel recover/s);
    expect(await project.run('recover', 'cluster.yaml')).toMatchObject({ code: 1 });
    expect((await project.run('status', 'cluster.yaml')).output).toMatch(/^down: metadata has halted/);
    expect(await project.run('recover', 'cluster.yaml', '--accept-loss')).toMatchObject({ code: 0 });
    await halted.prints(/ready; S3/);
    expect(await project.answers(200, 'GET', '/old')).toBe('old');
    await project.answers(404, 'GET', '/new');
    await halted.stop('SIGTERM');
    restore('new', '.');
    await project.ready();
    expect(await project.answers(200, 'GET', '/new')).toBe('new');
  });

  it('answers 503, never 404, from the start of three older members until they halt', {
    tags: 'full',
  }, async (context) => {
    const project = new Project(context, { metadata: nodes(3), dataNodes: nodes(1) });
    for (const stage of ['old', 'new']) {
      const serving = await project.ready();
      if (stage === 'old') await project.answers(200, 'PUT', '');
      await project.answers(200, 'PUT', `/${stage}`, stage);
      await serving.stop('SIGTERM');
      if (stage === 'old') cpSync(project.data, join(project.folder, stage), { recursive: true });
    }
    for (const member of ['metadata-1', 'metadata-2', 'metadata-3']) {
      rmSync(join(project.data, member), { recursive: true });
      cpSync(join(project.folder, 'old', member), join(project.data, member), { recursive: true });
    }
    const halted = project.serve();
    const statuses = new Set<number>();
    const requests = [];
    while (!halted.output.includes('older than') || statuses.size === 0) {
      // The gateway refuses connections until it has started.
      requests.push(
        project.s3('GET', '/new').then(
          ({ status }) => statuses.add(status),
          () => {},
        ),
      );
      await sleep(100);
    }
    await Promise.all(requests);
    expect([...statuses]).toEqual([503]);
  });

  it('goes on from the last of three metadata folders, and then survives the loss of that one', {
    tags: 'full',
  }, async (context) => {
    const project = new Project(context, { metadata: nodes(3), dataNodes: nodes(1) });
    const first = await project.ready();
    await project.answers(200, 'PUT', '');
    await project.answers(200, 'PUT', '/kept', 'kept');
    const folders = [1, 2, 3].map((n) => join(project.data, `metadata-${n}`));
    const [gone = '', mislaid = '', last = ''] = folders;
    const textIn = (folder: string) =>
      readdirSync(join(folder, 'disk'))
        .map((name) => readFileSync(join(folder, 'disk', name), 'latin1'))
        .join();
    await eventually(() => expect(textIn(last)).toContain('bucket/kept'));
    await first.stop('SIGTERM');
    rmSync(gone, { recursive: true });
    renameSync(mislaid, `${mislaid}.away`);
    const before = textIn(last);
    const { output } = await project.run('recover', 'cluster.yaml', '--accept-loss');
    expect(textIn(/kept in (.*)/.exec(output)?.[1] ?? output)).toBe(before);
    renameSync(`${mislaid}.away`, mislaid);
    const second = await project.ready();
    await project.answers(200, 'PUT', '/later', 'later');
    await eventually(() => expect(textIn(last).match(/"op":"add"/g)).toHaveLength(2));
    // The second of these follows the commit of both changes into every log.
    for (const key of ['/next', '/latest']) await project.answers(200, 'PUT', key, key);
    await eventually(() => expect(folders.every((folder) => textIn(folder).includes('bucket/latest'))).toBe(true));
    await second.stop('SIGTERM');
    rmSync(last, { recursive: true });
    await project.ready();
    for (const key of ['kept', 'later']) expect(await project.answers(200, 'GET', `/${key}`)).toBe(key);
  });

  it('shows its state to those with its secret, and is replayed from its status and its log', {
    tags: 'full',
  }, async (context) => {
    const [metrics] = nodes(1);
    const project = new Project(context, { metadata: nodes(1), dataNodes: nodes(2), secretFile: 'secret', metrics });
    writeFileSync(join(project.folder, 'secret'), 's'.repeat(32));
    const other = createServer().listen(metrics?.port, '127.0.0.1');
    context.onTestFinished(() => void other.close());
    const serving = project.serve('cluster.yaml', '--access-log', 'logs/access.log');
    await serving.prints(/no metrics .* the port is in use.*ready; S3/s);
    other.close();
    await serving.prints(/metrics at http/);
    const monitor = (path: string) => fetch(`http://127.0.0.1:${metrics?.port}${path}`);
    const shows = (text: string) =>
      eventually(async () => expect(await (await monitor('/metrics')).text()).toContain(text));
    const status = (code: number, ...words: string[]) =>
      eventually(async () => {
        const result = await project.run('status', ...words);
        expect(result).toMatchObject({ code });
        return result.output;
      });

    await project.answers(200, 'PUT', '');
    for (const key of ['/cold', '/hot']) await project.answers(200, 'PUT', key, bodyOf(1));
    for (let i = 0; i < 20; i++) await project.answers(200, 'GET', '/hot');
    const json = await status(0, 'cluster.yaml', '--json');
    expect(JSON.parse(json)).toMatchObject({ leader: 'metadata-1', hotKeys: [{ key: 'bucket/hot' }, {}] });
    expect(JSON.parse(json).nodes[1].usedBytes).toBeGreaterThan(2 * bodyOf(1).length);
    await shows('requests_total{node="gateway-1",operation="GetObject",status="200"} 20\n');
    project.save({ secretFile: undefined, data: 'elsewhere' }, 'stranger.yaml');
    expect(await status(2, 'stranger.yaml')).toContain('without the cluster secret');

    for (const pid of serving.pids('data-2')) process.kill(pid, 'SIGSTOP');
    await shows('evenkeel_partitions_short 4\n');
    await eventually(async () =>
      expect(await Promise.all(['/health', '/ready'].map(async (path) => (await monitor(path)).status))).toEqual([
        503, 200,
      ]),
    );
    await eventually(async () => expect(await status(1, 'cluster.yaml')).toContain('4 partitions with 1 of 2 copies'));
    await serving.stop('SIGTERM');
    expect(await status(1, 'cluster.yaml')).toContain('no node answers');

    writeFileSync(join(project.folder, 'status.json'), json);
    const words = 'run web-day --variants random --rate 20 --cluster status.json --trace logs/access.log';
    const replay = await project.run(...words.split(' '));
    // Two disks need not meet the objectives of web-day.
    expect(replay).toMatchObject({
      code: expect.toBeOneOf([0, 1]),
      output: expect.stringContaining('evenkeel status --json'),
    });
    expect(readFileSync(join(project.folder, 'reports/out/runs/web-day/random-seed-1.json'), 'utf8')).toContain(
      'bucket/hot',
    );
  });

  it("is private by default, and runs the guide's first example", async (context) => {
    const project = new Project(context, { metadata: nodes(1), dataNodes: nodes(1), s3: { accessLog: 'logs/a.log' } });
    const serving = await project.ready();
    const credentials = /ready; .* the S3 key is in (\S+)/.exec(serving.output)?.[1] ?? '';
    await project.answers(403, 'PUT', '');

    const guide = readFileSync(join(HOME, 'sim/docs/guides/serve.md'), 'utf8');
    const [, example = ''] = [...guide.matchAll(/```sh\n([^`]*)/g)].map(([, text]) => text);
    const script = example.replaceAll(':9000', /S3 at http:\S+(:\d+)/.exec(serving.output)?.[1] ?? '');
    writeFileSync(join(project.folder, 'package.json'), 'words of an object');
    await eventually(async () => {
      const pasted = new Serving(project.folder, [], ['sh', '-c', script]);
      expect([await pasted.ended, pasted.output]).toEqual([0, expect.stringContaining('words of an object')]);
    });
    await eventually(async () => expect((await project.run('status', 'cluster.yaml')).output).toContain('notes/first'));
    expect(await project.run('status', 'cluster.yaml', '--data', 'elsewhere')).toMatchObject({ code: 2 });

    await serving.stop('SIGTERM');
    const secrets = [credentials, join(project.data, 'cluster.secret')].map((file) =>
      readFileSync(file, 'utf8').trim().split(' ').at(-1),
    );
    for (const secret of secrets) expect(serving.output).not.toContain(secret);
    const created = [project.data, join(project.folder, 'logs')].flatMap((folder) =>
      ['.', ...readdirSync(folder, { recursive: true, encoding: 'utf8' })].map((name) => join(folder, name)),
    );
    expect(created.filter((path) => (statSync(path).mode & 0o077) !== 0)).toEqual([]);
  });

  it('refuses an edit to a port that another program has', async (context) => {
    const project = new Project(context, { metadata: nodes(1), dataNodes: nodes(1) });
    const taken = nodes(1);
    const other = createServer().listen(taken[0]?.port, '127.0.0.1');
    context.onTestFinished(() => void other.close());
    const serving = project.serve();
    await serving.prints(/ready; S3/);
    project.save({ dataNodes: taken });
    await serving.prints(/not applied: .*data-1 cannot listen .* the port is in use/);
    expect(serving.pids('data-1').filter(isRunning)).toHaveLength(1);
  });

  it('carries an edit over TLS to nodes that another supervisor runs, and drains a node', {
    tags: 'full',
  }, async (context) => {
    const [one, two] = nodes(2);
    const project = new Project(context, {
      metadata: nodes(1),
      dataNodes: [one],
      secretFile: 'secret',
    });
    writeFileSync(join(project.folder, 'secret'), `${'s'.repeat(32)}\n`);
    writeFileSync(join(project.folder, 'closed.mjs'), CLOSED_LAYER);
    project.save({}, 'copy.yaml');
    const here = project.serve('cluster.yaml', '--only', 'metadata-1');
    const serveCopy = () => project.serve('copy.yaml', '--data', 'there', '--only', 'data-1,gateway-1');
    const there = serveCopy();
    await there.prints(/TLS.*ready; S3/s);
    await here.prints(/ready/);
    const duplicate = project.serve();
    await project.answers(200, 'PUT', '');
    await project.answers(200, 'PUT', '/kept', bodyOf(1));

    const settings = {
      client: { blockBytes: 2_000 },
      dataNode: { maxBlockBytes: 1_000, fsync: 'never' },
      gateway: { middleware: ['./closed.mjs'] },
    };
    project.save({ rebalancer: 'none', settings });
    await there.prints(/data-1 +uses configuration 2, except fsync;/);
    await there.prints(/gateway-1 +uses configuration 2\n/);
    await here.prints(/metadata-1 +uses configuration 2\n/);
    await eventually(async () => expect((await project.s3('GET', '/kept')).status).toBeGreaterThanOrEqual(400));
    await project.answers(200, 'PUT', '/small', 'small');
    expect((await project.s3('PUT', '/large', bodyOf(1))).status).toBeGreaterThanOrEqual(400);
    expect(there.pids()).toHaveLength(2);
    expect([await duplicate.ended, duplicate.output]).toEqual([
      2,
      expect.stringContaining('in use by another evenkeel'),
    ]);
    await there.stop('SIGTERM');
    const outdated = serveCopy();
    await outdated.prints(/copy.yaml differs from configuration 2, which is used/);
    project.save({ balancer: 'random' }, 'copy.yaml');
    await outdated.prints(/not applied: .*would undo changes from another machine.*maxBlockBytes/);
    project.save({ rebalancer: 'none', settings: { ...settings, client: { blockBytes: 3_000 } } }, 'copy.yaml');
    await outdated.prints(/not applied: .*first: settings.client.blockBytes: 3000 → 2000\n/);
    expect([await here.stop('SIGTERM'), await outdated.stop('SIGTERM')]).toEqual([0, 0]);

    const old = { ...one, folder: '../there/data-1' };
    project.save({ dataNodes: [old] });
    const whole = project.serve();
    await whole.prints(/configuration 3.*ready; S3/s);
    const onlyNew = { dataNodes: [{ ...two, name: 'data-2' }] };
    project.save(onlyNew);
    await whole.prints(/not applied: .*data-1 is missing/);
    project.save({
      dataNodes: [{ ...old, drain: true }, two],
      settings: { metadata: { settleMs: 100, dropGraceMs: 100, transfers: { perNode: 8 } } },
    });
    await whole.prints(/data-1 is \w+, left/);
    project.save(onlyNew);
    await whole.prints(/data-1 +stopped/);
    expect(await project.answers(200, 'GET', '/kept')).toBe(bodyOf(1));
  });
});

/** For a cluster that several `serve` processes run. */
const SHARED = { secretFile: 'secret' };

const CLOSED_LAYER = `export default { name: 'closed', create: () => ({
  handle: (context, next) => context.request.kind === 'gateway.get' ? context.refuse('overloaded', 0, 0, 1) : next(context),
}) };`;

/** Every tenth has several blocks. */
function bodyOf(number: number): string {
  return `object ${number};`.repeat(number % 10 === 0 ? 150_000 : 2_000);
}

/** An orphan that has ended stays a zombie where no process collects it. */
function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return process.platform !== 'linux' || !readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z');
  } catch {
    return false;
  }
}

/** Three clients that put numbered objects until they are stopped. */
class Writes {
  readonly acknowledged: number[] = [];
  readonly #project: Project;
  readonly #writers: readonly Promise<void>[];
  #next = 0;
  #isStopped = false;

  constructor(project: Project, { signal }: TestContext) {
    this.#project = project;
    this.#writers = [1, 2, 3].map(() => this.#write(signal));
  }

  async more(): Promise<void> {
    const { length } = this.acknowledged;
    await eventually(() => expect(this.acknowledged.length).toBeGreaterThan(length + 20));
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.#writers);
  }

  async verify(): Promise<void> {
    for (const number of this.acknowledged)
      expect((await this.#project.answers(200, 'GET', `/${number}`)) === bodyOf(number), `object ${number}`).toBe(true);
  }

  async #write(signal: AbortSignal): Promise<void> {
    while (!this.#isStopped && !signal.aborted) {
      const number = this.#next++;
      const answer = await this.#project.s3('PUT', `/${number}`, bodyOf(number)).catch(() => undefined);
      if (answer?.status === 200) this.acknowledged.push(number);
      else await sleep(100);
    }
  }
}

class Project {
  readonly folder: string;
  readonly #port = ports.pop();
  readonly data: string;
  #env = {};
  readonly #cluster: object;
  readonly #started: Serving[] = [];

  constructor(context: TestContext, cluster: { dataNodes: unknown[]; [field: string]: unknown }) {
    this.folder = folderForTest({ context });
    this.data = join(this.folder, 'evenkeel-data');
    const replication = 'code' in cluster ? undefined : Math.min(3, cluster.dataNodes.length);
    const usual = { gateways: nodes(1), partitions: 4, metrics: { enabled: false }, s3: { anonymous: true } };
    this.#cluster = { ...usual, replication, ...cluster };
    this.save({});
    context.onTestFinished(async ({ task }) => {
      await Promise.all(this.#started.map((each) => each.stop('SIGTERM')));
      if (task.result?.state === 'fail') for (const { output } of this.#started) process.stderr.write(`${output}\n`);
    });
  }

  save(changes: object, file = 'cluster.yaml'): void {
    writeFileSync(join(this.folder, file), JSON.stringify({ ...this.#cluster, ...changes }));
  }

  serve(file = 'cluster.yaml', ...options: string[]): Serving {
    const serving = new Serving(this.folder, [file, '--port', String(this.#port), ...options], SERVE, this.#env);
    this.#started.push(serving);
    return serving;
  }

  /** Injects ENOSPC into all processes that are served from now on. */
  limitFileSystem(sizeBytes: number): void {
    this.#preload(`import { limitFileSystem } from './sim/live/testdata/small-file-system.ts';
      limitFileSystem(${JSON.stringify(this.data)}, ${sizeBytes});`);
  }

  /** Lets a file `NAME.dead` in the data folder inject EIO into the reads of that node. */
  allowDeadDisks(): void {
    this.#preload(`import { failReadsOfMarkedNodes } from './sim/live/testdata/dead-disks.ts';
      failReadsOfMarkedNodes(${JSON.stringify(this.data)});`);
  }

  #preload(contents: string): void {
    const outfile = join(this.folder, 'preload.mjs');
    buildSync({ stdin: { contents, resolveDir: HOME }, bundle: true, platform: 'node', format: 'esm', outfile });
    mkdirSync(this.data);
    this.#env = { NODE_OPTIONS: `--import ${JSON.stringify(outfile)}` };
  }

  async ready(): Promise<Serving> {
    const serving = this.serve();
    await serving.prints(/ready; S3/);
    return serving;
  }

  /** Runs another command of evenkeel to its end. */
  async run(...words: string[]) {
    const command = new Serving(this.folder, words, EVENKEEL);
    return { code: await command.ended, output: command.output };
  }

  status(): Promise<ClusterStatus> {
    return askStatus({ file: join(this.folder, 'cluster.yaml') });
  }

  /** Whether this member of metadata finds the object in its own state, whichever member leads. */
  async memberHas(member: string, key: string): Promise<boolean> {
    const { config, secret } = await readContact({ file: join(this.folder, 'cluster.yaml') });
    const network = callingNetwork('test', config.nodes, secret);
    const lookup = { kind: 'object.lookup', key: `bucket/${key}` };
    const reply = await new Promise<Message | undefined>((resolve) => {
      const handler = { onReply: (_: number, each: Message) => resolve(each), onCallFailed: () => resolve(undefined) };
      network.call(member, lookup, 2_000, handler, 0);
    });
    await network.close();
    return reply?.kind === 'object.found';
  }

  serveByShell(script: string): Serving {
    const options = [join(this.folder, 'cluster.yaml'), '--port', String(this.#port)];
    const serving = new Serving(HOME, options, ['sh', '-c', script, 'sh']);
    this.#started.push(serving);
    return serving;
  }

  async s3(method: string, path: string, body: string | null = null) {
    const response = await fetch(`http://127.0.0.1:${this.#port}/bucket${path}`, { method, body });
    return { status: response.status, text: await response.text() };
  }

  /** Repeats after a 5xx, as S3 clients do: on a busy machine leases run out. */
  async answers(status: number, ...request: Parameters<Project['s3']>): Promise<string> {
    const answer = await eventually(async () => {
      const each = await this.s3(...request);
      expect(each.status).toBeLessThan(500);
      return each;
    });
    expect(answer.status, request[1]).toBe(status);
    return answer.text;
  }
}
