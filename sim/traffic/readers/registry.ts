import { didYouMean } from '../../base/names.ts';
import type { TimeUnit } from '../../input/moments.ts';
import { TrafficError } from '../traffic-error.ts';
import { arc, identities } from './arc.ts';
import { azureBlob } from './azure-blob.ts';
import { alibabaBlock, diskSim, k5Cloud, msrCambridge, tencentCbs } from './block-devices.ts';
import { commonLog } from './common-log.ts';
import { customFormat, isCustomFormat } from './custom-format.ts';
import { dockerRegistry } from './docker-registry.ts';
import type { TraceFormat } from './format.ts';
import { ibmCos } from './ibm-cos.ts';
import { jsonLogs } from './json-logs.ts';
import { libCacheSimCsv, oracleGeneral, vscsi1, vscsi2 } from './libcachesim.ts';
import { jmeter } from './load-tests/jmeter.ts';
import { k6 } from './load-tests/k6.ts';
import { vegeta } from './load-tests/vegeta.ts';
import { metaCache, tectonic } from './meta.ts';
import { mooncake } from './mooncake.ts';
import { jsonLines, missingColumn, table } from './named-columns.ts';
import { splitByLength } from './shared/splitters.ts';
import { wrappedFormat } from './shared/wrapping.ts';
import { spacedLogs } from './spaced-logs.ts';
import { swim } from './swim.ts';
import { twitter } from './twitter.ts';
import { w3cLog } from './w3c-log.ts';
import { wikiBench, wikimedia, wikimedia2016 } from './wikimedia.ts';
import { worldCup98 } from './world-cup-98.ts';

export const traceFormats: readonly TraceFormat[] = [
  commonLog,
  libCacheSimCsv,
  mooncake,
  twitter,
  ibmCos,
  msrCambridge,
  wikimedia,
  wikimedia2016,
  wikiBench,
  alibabaBlock,
  tencentCbs,
  k5Cloud,
  diskSim,
  arc,
  identities,
  metaCache,
  tectonic,
  azureBlob,
  dockerRegistry,
  swim,
  ...spacedLogs,
  ...jsonLogs,
  w3cLog,
  jmeter,
  vegeta,
  k6,
  table,
  jsonLines,
  oracleGeneral,
  worldCup98,
  vscsi1,
  vscsi2,
];

/** The number of records at the start of a file from which a binary format is recognised. */
const SAMPLE_RECORDS = 50;

const known = traceFormats.map((format) => format.name);

/**
 * The format of this name, or the one that a server's log configuration describes. @throws TrafficError if there is
 * none.
 */
export function formatNamed(name: string): TraceFormat {
  if (isCustomFormat(name)) return customFormat(name);
  const format = traceFormats.find((candidate) => candidate.name === name);
  if (format) return format;
  throw new TrafficError(`found "${name}"${didYouMean(name, known)}; accepted: ${known.join(', ')}`, {
    path: 'traffic.format',
  });
}

/**
 * The format of a file that begins with these lines: the one that most of them fit, adapted to this file. Undefined if
 * no line fits any.
 *
 * @param name of the format, if the user named it
 * @param unit of the times, if the user named it
 */
export function formatOf(lines: readonly string[], name?: string, unit?: TimeUnit): TraceFormat | undefined {
  const among = (formats: readonly TraceFormat[]) => (each: readonly string[]) => {
    const format = bestMatchingFormat(formats, each);
    return format?.fitted?.(each, unit) ?? format;
  };
  if (name !== undefined) {
    const format = formatNamed(name);
    return among([format])(lines) ?? wrappedFormat(lines, among([format])) ?? format.fitted?.(lines, unit) ?? format;
  }
  // Logs of known servers may have named fields, too, but their own format fits them better.
  const known = among(traceFormats.filter((format) => format !== jsonLines));
  const named = among([jsonLines]);
  return known(lines) ?? wrappedFormat(lines, known) ?? named(lines) ?? wrappedFormat(lines, named);
}

function bestMatchingFormat(formats: readonly TraceFormat[], lines: readonly string[]): TraceFormat | undefined {
  let best: TraceFormat | undefined;
  let most = 0;
  for (const format of formats) {
    if (format.recordBytes !== undefined) continue;
    const found = lines.filter((line) => format.matches(line)).length;
    const count = format.isHeaded && found > 0 ? lines.length : found;
    if (count > most) {
      best = format;
      most = count;
    }
    // No later format can fit better, and many refuse a line by throwing, which is slow.
    if (most === lines.length) break;
  }
  return best;
}

/** The binary format that all of the first records fit; undefined if there is none. */
export function binaryFormatOf(start: string): TraceFormat | undefined {
  return traceFormats.find((format) => {
    if (format.recordBytes === undefined) return false;
    const records = splitByLength(start.slice(0, SAMPLE_RECORDS * format.recordBytes), format.recordBytes).slice(0, -1);
    return records.length > 0 && records.every((record) => format.matches(record));
  });
}

/** Explains why a file's first lines fit no format, with advice if the cause is clear. */
export function unknownFormat(lines: readonly string[]): string {
  if (lines.some((line) => line.includes('<testResults')))
    return "looks like JMeter's results as XML; save them with -Jjmeter.save.saveservice.output_format=csv";
  const column = missingColumn(lines);
  if (column !== undefined) return `its header has no column ${column}`;
  if (lines.every((line) => NUMBERS.test(line)))
    return 'its first lines are numbers in no known format; begin it with a line that names them, such as time,key,size,op';
  if (lines.some((line) => MINIO_TEXT.test(line)))
    return 'looks like the text output of mc admin trace; print it again with --json';
  return (
    'its first lines fit no known format; accepted: the usual logs of servers, proxies, stores and load tests, or a ' +
    'table with a header such as time,key,size,op. For a format of your own, pass nginx’s log_format or Apache’s ' +
    'LogFormat, as in --format \'$remote_addr [$time_local] "$request" $status $body_bytes_sent\''
  );
}

const NUMBERS = /^[-+\d.,;\s]+$/;
const MINIO_TEXT = /^\d{4}-\d\d-\d\d\S+ \[.*\] s3\.\w+ /;
