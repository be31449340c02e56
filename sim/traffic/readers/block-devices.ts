import type { TimeUnit } from '../../input/moments.ts';
import { notice } from '../../notices/notice.ts';
import { BadField, type TraceFormat } from './format.ts';
import { operationWords, plainTable } from './shared/table.ts';

/**
 * Accesses to the volumes of clouds and of simulators of disks. The key is the volume and the offset in bytes, as in
 * MSR Cambridge's.
 */
const common = { unknownSizeBytes: 4096, separator: ',' };

const SECTOR_BYTES = 512;
const letters = operationWords({ get: ['R'], put: ['W'] });
const tencentTypes = operationWords({ get: ['0'], put: ['1'] });
const diskSimTypes = operationWords({ put: ['0'], get: ['1'] });

/** Alibaba Cloud's block storage (Li et al., IISWC'20); µs from 1970. */
export const alibabaBlock = plainTable({
  ...common,
  name: 'alibaba-block',
  title: 'Alibaba block traces',
  gridMs: 0,
  hasEpoch: true,
  forms: [['device', 'type', 'offset', 'size', 'time']],
  record: (row) => ({
    timeMs: row.whole('time') / 1000,
    op: row.operation('type', letters),
    key: `${row.whole('device')}/${row.whole('offset')}`,
    sizeBytes: row.whole('size'),
  }),
});

/** Tencent's Cloud Block Storage (Zhang et al., ATC'20), in sectors; times are whole seconds since 1970. */
export const tencentCbs = plainTable({
  ...common,
  name: 'tencent-cbs',
  title: 'Tencent CBS',
  gridMs: 1000,
  hasEpoch: true,
  forms: [['time', 'offset', 'size', 'type', 'volume']],
  isBare: true,
  record: (row) => ({
    timeMs: row.whole('time') * 1000,
    op: row.operation('type', tencentTypes),
    key: `${row.whole('volume')}/${row.whole('offset') * SECTOR_BYTES}`,
    sizeBytes: row.whole('size') * SECTOR_BYTES,
  }),
});

/** Fujitsu's K5 cloud (SNIA IOTTA); seconds with µs. */
export const k5Cloud = plainTable({
  ...common,
  name: 'k5cloud',
  title: 'Fujitsu K5 cloud',
  gridMs: 0,
  hasEpoch: false,
  forms: [['volume', 'time', 'type', 'offset', 'size']],
  record: (row) => ({
    timeMs: row.decimal('time') * 1000,
    op: row.operation('type', letters),
    key: `${row.whole('volume')}/${row.whole('offset')}`,
    sizeBytes: row.whole('size'),
  }),
});

const PER_MS: Readonly<Record<TimeUnit, number>> = { s: 1e-3, ms: 1, µs: 1e3, ns: 1e6 };

/**
 * DiskSim's ASCII, whose times are ms with a fraction, and MQSim's, where they are whole ns. 0 is a write here, but a
 * read in Tencent's format.
 */
export const diskSim: TraceFormat = {
  ...diskSimIn('ns'),
  fitted: (lines, unit = lines.some((line) => /^\d+\./.test(line)) ? 'ms' : 'ns') => diskSimIn(unit),
};

function diskSimIn(unit: TimeUnit): TraceFormat {
  return plainTable({
    ...common,
    name: 'disksim',
    title: 'DiskSim and MQSim, ASCII',
    separator: ' ',
    gridMs: 0,
    hasEpoch: false,
    forms: [['time', 'device', 'offset', 'size', 'type']],
    isBare: true,
    notices: [notice('time-unit-assumed', 'decisive', { unit })],
    record: (row) => ({
      timeMs: row.decimal('time') / PER_MS[unit],
      op: row.operation('type', diskSimTypes),
      key: `${row.whole('device')}/${row.whole('offset') * SECTOR_BYTES}`,
      sizeBytes: row.whole('size') * SECTOR_BYTES,
    }),
  });
}

const msrTypes = operationWords({ get: ['Read'], put: ['Write'] });

/** 1970 in Windows' file time, which counts 100 ns from 1601: too large for a double. */
const EPOCH = 116_444_736_000_000_000n;

/**
 * Block accesses of Microsoft Research's servers (Narayanan et al., FAST'08). The key is host, disk and offset. Times
 * are exact to a µs.
 */
export const msrCambridge = plainTable({
  name: 'msr-cambridge',
  title: 'MSR Cambridge CSV',
  gridMs: 0,
  hasEpoch: true,
  unknownSizeBytes: 4096,
  separator: ',',
  forms: [['time', 'host', 'disk', 'type', 'offset', 'size', 'response time']],
  record: (row) => {
    const time = row.cell('time');
    if (time === undefined || !/^\d{18}$/.test(time)) throw new BadField('time', time, '18 digits of 100 ns from 1601');
    row.whole('response time');
    return {
      timeMs: Number((BigInt(time) - EPOCH) / 10n) / 1000,
      op: row.operation('type', msrTypes),
      key: `${row.text('host')}/${row.whole('disk')}/${row.whole('offset')}`,
      sizeBytes: row.whole('size'),
    };
  },
});
