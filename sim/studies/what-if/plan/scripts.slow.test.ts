import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { ask, dumpsOf, folderWith, mappingOf, SMALL, withScripts } from '../testdata/clusters.ts';
import { runScript } from '../testdata/stand-in-ceph.ts';
import { whatIfStudy } from '../words/answer.ts';
import { writeScriptsKeepingOld } from './script-files.ts';

const small = dumpsOf(SMALL);
const crush = small['crush-dump'];
const { result, scripts } = await ask({ cluster: SMALL, drain: ['osd.0'], balance: 0.7 });
const { 'plan.sh': plan = '', 'undo.sh': undo } = scripts;
const commands = plan.match(/^ceph osd .*\n/gm) ?? [];

/** The OSD map with osd.0 out, at a later epoch, after these commands. */
function drained(done: readonly string[] = []) {
  const map = dumpsOf(withScripts(SMALL, done))['osd-dump'];
  map.osds[0].weight = 0;
  return { ...map, epoch: 999 };
}

const edited = (json: unknown, old: string, text: string) => JSON.stringify(json).replace(old, text);

it('says when to turn Ceph’s balancer on again', () => {
  const { steps } = whatIfStudy(result, { cluster: SMALL, balance: true }, '', ['plan.sh', 'undo.sh']);
  expect(steps?.at(-1)).toEqual({ title: expect.stringContaining('give the plan up'), lines: ['ceph balancer on'] });
});

it('says how to resume backfill after a failed plan, if its own commands paused it', () => {
  const stepsOf = (answer: typeof result) =>
    whatIfStudy(answer, { cluster: SMALL, balance: true }, '', ['plan.sh', 'undo.sh']).steps;
  const resume = { title: expect.stringContaining('stays paused'), lines: ['ceph osd unset nobackfill'] };
  expect(stepsOf(result)).toContainEqual(resume);
  const unpaused = result.plan && { ...result.plan, commands: { ...result.plan.commands, after: [] } };
  expect(JSON.stringify(stepsOf({ ...result, plan: unpaused }))).not.toContain('stays paused');
});

describe('plan.sh', () => {
  it.each([0, 2, Infinity])('runs at a later epoch, with %d entries applied', (count) => {
    expect(result.plan?.commands.before).toEqual(['ceph balancer off', 'ceph osd set nobackfill', 'ceph osd out 0']);
    const map = JSON.stringify({ note: 'a"},[\\', ...drained(commands.slice(0, count)) }, null, 2);
    expect(runScript(plan, { map, crush, later: drained(commands) })).toEqual({
      status: 0,
      stderr: '',
      changes: commands.join(''),
    });
  });

  it.each([
    ['another cluster', () => ({ map: { ...drained(), fsid: 'f00d' } })],
    ['reweight of osd.0: found 65536; expected 0', () => ({ map: small['osd-dump'] })],
    ['bucket -', () => ({ crush: edited(crush, '{"id":0,"weight":', '{"id":0,"weight":1') })],
    ['rule 0', () => ({ crush: edited(crush, '"type":"host"', '"type":"osd"') })],
    ['tunable chooseleaf_stable', () => ({ crush: edited(crush, '_stable":1', '_stable":0') })],
    ['weight sets', () => ({ crush: { ...crush, choose_args: { '-1': [] } } })],
    ['pools are not', () => ({ map: edited(drained(), '"pg_num_target":512', '"pg_num_target":1024') })],
    ['entries have changed', () => ({ map: drained([`${commands[0]?.trim()} 1 2`]) })],
    ['too old', () => ({ map: { ...drained(), require_min_compat_client: 'jewel' } })],
    ['balancer is not off', () => ({ balancer: { active: true } })],
    ['balancer status failed', () => ({ balancer: undefined })],
    ['crush dump failed', () => ({ crush: undefined })],
    ['cannot be read', () => ({ map: JSON.stringify(drained()).slice(0, -500) })],
  ])('changes nothing and says "%s"', (reason, answers) => {
    expect(runScript(plan, { map: drained(), crush, ...answers() })).toEqual({
      status: 1,
      stderr: expect.stringContaining(reason),
      changes: '',
    });
  });

  it('fails if the monitor drops an entry, or refuses one', () => {
    const answers = { map: drained(), crush, later: drained(commands.slice(1)) };
    expect(runScript(plan, answers)).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/found none.*\n.*dropped/),
    });
    expect(runScript(plan, { ...answers, failing: '' })).toEqual({
      status: 1,
      stderr: expect.stringContaining('half way'),
      changes: commands[0],
    });
  });

  it.each([undefined, '00000000-0000', '\nEND\ndate'])('runs with a warning for the fsid %j', async (fsid) => {
    const cluster = folderWith({ ...small, 'osd-dump': { ...small['osd-dump'], fsid } });
    const answer = await ask({ cluster, drain: ['osd.0'], balance: 0.7 });
    expect(answer.result.notices).toContainEqual(expect.objectContaining({ kind: 'no-fsid' }));
    expect(runScript(answer.scripts['plan.sh'], { map: drained(), crush, later: drained(commands) })).toMatchObject({
      status: 0,
      stderr: expect.stringContaining('no fsid'),
    });
  });
});

describe('undo.sh', () => {
  it('needs the same cluster with the disk in, and verifies', () => {
    const map = dumpsOf(withScripts(SMALL, commands.slice(0, 2)))['osd-dump'];
    const later = small['osd-dump'];
    for (const wrong of [drained(commands), { ...map, fsid: 'f00d' }])
      expect(runScript(undo, { map: wrong, crush, later })).toMatchObject({ status: 1, changes: '' });
    expect(runScript(undo, { map, crush, later })).toMatchObject({ status: 0, stderr: '' });
    expect(runScript(undo, { map, crush, later: map })).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('not restored'),
    });
  });

  it('restores the entries that the monitor drops at out', async () => {
    const onSecond = Object.entries(await mappingOf({ cluster: SMALL })).filter(([, osds]) => osds.includes(1));
    const old = onSecond.map(([pg]) => `ceph osd pg-upmap-items ${pg} 1 0\n`);
    const answer = await ask({ cluster: withScripts(SMALL, old), drain: ['osd.0'], balance: 0.7 });
    for (const line of old) expect(answer.scripts['undo.sh']).toContain(`\n${line}`);
  });
});

it('moves the scripts of each earlier answer aside', async () => {
  const folder = folderWith();
  const scriptFor = (purpose: string) => `#!/bin/sh\n# ${purpose}, from epoch 1 of the OSD map.`;
  for (const text of ['first', 'second'].map(scriptFor))
    await writeScriptsKeepingOld(folder, { 'plan.sh': text, 'undo.sh': text });
  expect(await writeScriptsKeepingOld(folder, {})).toEqual({ written: [], aside: `${folder}/earlier/2` });
  expect(readdirSync(folder)).toEqual(['earlier']);
  expect([1, 2].map((number) => readFileSync(`${folder}/earlier/${number}/undo.sh`, 'utf8'))).toEqual(
    ['first', 'second'].map(scriptFor),
  );
  writeFileSync(`${folder}/plan.sh`, 'mine');
  await expect(writeScriptsKeepingOld(folder, { 'plan.sh': scriptFor('third') })).rejects.toThrow('in the way');
  await writeScriptsKeepingOld(folder, {});
  expect(readFileSync(`${folder}/plan.sh`, 'utf8')).toBe('mine');
});
