import { expect, it } from 'vitest';
import { cspHash } from './style.ts';

it.each(['\r\n', '\r'])('hashes the line end %j as a browser reads it', (end) => {
  expect(cspHash(`a {}${end}b {}${end}`)).toBe(cspHash('a {}\nb {}\n'));
  expect(cspHash(`a {}${end}`)).not.toBe(cspHash('a {}'));
});
