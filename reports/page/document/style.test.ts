import { expect, it } from 'vitest';
import { policyHash } from './style.ts';

it.each(['\r\n', '\r'])('hashes the line end %j as a browser reads it', (end) => {
  expect(policyHash(`a {}${end}b {}${end}`)).toBe(policyHash('a {}\nb {}\n'));
  expect(policyHash(`a {}${end}`)).not.toBe(policyHash('a {}'));
});
