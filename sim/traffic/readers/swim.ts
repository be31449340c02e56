import { plainTable } from './shared/table.ts';

const job = ['job', 'time', 'gap', 'input bytes', 'shuffle bytes', 'output bytes', 'input path'];

/**
 * Facebook's Hadoop jobs of 2010 (Chen et al., MASCOTS'11), files with input paths.
 *
 * Each job → one get of its input when it was submitted; the trace lacks the time of its output. Times are whole
 * seconds.
 */
export const swim = plainTable({
  name: 'swim',
  title: "SWIM, Facebook's jobs",
  gridMs: 1000,
  hasEpoch: false,
  unknownSizeBytes: 64 * 1024 * 1024,
  separator: '\t',
  forms: [job, [...job, 'output path', 'rest']],
  record: (row) => {
    for (const column of ['gap', 'shuffle bytes', 'output bytes']) row.whole(column);
    return {
      timeMs: row.whole('time') * 1000,
      op: 'get',
      key: row.text('input path'),
      sizeBytes: row.whole('input bytes'),
    };
  },
});
