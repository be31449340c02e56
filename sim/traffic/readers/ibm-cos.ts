import { operationWords, plainTable } from './shared/table.ts';

const operations = operationWords({
  get: ['REST.GET.OBJECT'],
  put: ['REST.PUT.OBJECT', 'REST.COPY.OBJECT'],
  head: ['REST.HEAD.OBJECT'],
  delete: ['REST.DELETE.OBJECT'],
});

const short = ['time', 'operation', 'object'];

/**
 * IBM Cloud Object Storage (SNIA IOTTA): ms from the start, operation, object, and where it applies size and the first
 * and last byte of a range.
 *
 * A COPY is played as a put (the trace lacks its source). Times are exact.
 */
export const ibmCos = plainTable({
  name: 'ibm-cos',
  title: 'IBM Cloud Object Storage',
  gridMs: 0,
  hasEpoch: false,
  unknownSizeBytes: 64 * 1024,
  separator: ' ',
  forms: [short, [...short, 'size'], [...short, 'size', 'first byte', 'last byte']],
  record: (row) => {
    const firstByte = row.cell('first byte') === undefined ? -1 : row.whole('first byte');
    // An object of no bytes has the range 0 to -1.
    const rangeBytes = firstByte < 0 || row.cell('last byte') === '-1' ? 0 : row.whole('last byte') - firstByte + 1;
    return {
      timeMs: row.whole('time'),
      op: row.operation('operation', operations),
      key: row.text('object', 'an identity'),
      ...(row.cell('size') === undefined ? {} : { sizeBytes: row.whole('size') }),
      ...(rangeBytes > 0 && rangeBytes < row.whole('size') ? { rangeBytes, firstByte } : {}),
    };
  },
});
