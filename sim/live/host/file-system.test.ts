import { expect, it } from 'vitest';
import { describeHandleShortage } from './file-system.ts';

const describeCode = (code: string) => describeHandleShortage(Object.assign(new Error(code), { code }));

it("tells the machine's lack of file handles from that of the process, and from other errors", () => {
  expect(describeCode('ENFILE')).toContain('fs.file-max');
  expect(describeCode('EMFILE')).toContain('hard limit');
  expect(describeCode('EIO')).toBeUndefined();
});
