import { expect, it } from 'vitest';
import { addressOf, formInAddress, UNCHANGED_FORM } from './address.ts';

const config = {
  choices: ['a&b=c #1', 'balancer=maglev'].map((name) => ({ name, shellWord: name, variant: name })),
  targets: [
    { id: 'data-1', name: 'osd.0', role: 'data' },
    { id: 'gateway-1', name: 'gateway-1', role: 'gateway' },
    { id: 'rack:a/r1', name: 'rack a/r1', role: 'data', drained: [] },
  ],
};

it('reads back what it wrote', () => {
  const address =
    'side=a%26b%3Dc+%231&side=balancer%3Dmaglev&load=150&seed=0' +
    '&slow=gateway-1&factor=2.5&at=0&for=1&lose=data-1&at=6.5&crash=rack%3Aa%2Fr1&at=7';
  const form = formInAddress(`#${address}`, config);
  expect(form).toMatchObject({
    sides: ['a&b=c #1', 'balancer=maglev'],
    numbers: { load: 150, seed: 0 },
    faults: [
      { action: { kind: 'slow-cpu' }, numbers: { factor: 2.5, at: 0, for: 1 } },
      { action: { kind: 'crash', mode: 'machine' }, target: { name: 'osd.0' }, numbers: { at: 6.5 } },
      { action: { kind: 'crash' }, target: { name: 'rack a/r1' } },
    ],
  });
  expect(addressOf(form)).toBe(address);
});

it.each(['', '#', '#theme=dark'])('finds no edit in "%s"', (fragment) => {
  expect(formInAddress(fragment, config)).toEqual(UNCHANGED_FORM);
});

it.each([
  ['side=gone', 'this page has no variant or algorithm “gone”'],
  ['crash=data-2&at=1', 'this cluster has no node, host, rack or zone “data-2”'],
  ['drain=gateway-1&at=1', '“drain=gateway-1” is no edit'],
  ['drain=rack:a/r1&at=1', '“drain=rack:a/r1” is no edit'],
  ['lose=data-1&at=1&for=2', '“for=2” is no edit'],
  ['at=1', '“at=1” is no edit'],
  ['seed=7&sl', '“sl” is no edit'],
  ['slow=data-1&factor=2', 'its fault on osd.0 lacks “at”'],
  ['seed=', '“seed” is “”, which is no number'],
  ['load=%', '“load” is “%”, which is no number'],
])('says what is wrong with %s', (fragment, message) => {
  expect(() => formInAddress(fragment, config)).toThrow(message);
});
