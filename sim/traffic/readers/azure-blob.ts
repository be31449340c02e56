import type { TraceRecord } from './format.ts';
import { headedTable } from './shared/table.ts';

/**
 * Accesses of Azure's functions to blobs (Romero et al., SoCC'21); ms from 1970. A line that both reads and writes is
 * two requests.
 */
export const azureBlob = headedTable({
  name: 'azure-blob',
  title: 'Azure Functions blobs 2020',
  gridMs: 0,
  hasEpoch: true,
  unknownSizeBytes: 64 * 1024,
  separator: ',',
  needs: ['timestamp', 'anonblobname', 'blobbytes'],
  others: /^(read|write|blobtype|anon\w+)$/,
  record: (row) => {
    const request = {
      timeMs: row.whole('timestamp'),
      key: row.text('anonblobname'),
      // Some lines lack the size.
      ...(row.cell('blobbytes') === '' ? {} : { sizeBytes: Math.round(row.decimal('blobbytes')) }),
      client: row.text('anonfunctioninvocationid'),
    };
    const records: TraceRecord[] = [];
    if (row.cell('read')?.toLowerCase() === 'true') records.push({ ...request, op: 'get' });
    if (row.cell('write')?.toLowerCase() === 'true') records.push({ ...request, op: 'put' });
    return records;
  },
});
