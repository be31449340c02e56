import { expect, it } from 'vitest';
import { NodeNames } from './node-names.ts';

const hosts = ['n2', 'n2', 'db.east.example', 'db.west.example', 'solo.example', '192.0.2.1', 'osd'];
const names = new NodeNames(hosts.map((host, i) => ({ id: `data-${i + 1}`, name: `osd.${i}`, host })));

it.each([
  ['OSD.1', 'data-2'],
  ['ceph-osd@1', 'data-2'],
  ['osd.99', undefined],
  ['http://n2.example:9100/metrics', 'host:n2'],
  ['solo', 'data-5'],
  ['db', undefined],
  ['db.north.example', undefined],
  ['192.0.2.1:9100', 'data-6'],
  ['192.0.2.2', undefined],
])('finds %s as %s', (written, target) => {
  expect(names.targetOf(written)).toBe(target);
});
