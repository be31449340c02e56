import type { ListEntry } from '../../store/messages/metadata.ts';
import type { Attributes } from '../../store/model.ts';
import { attribute } from './attributes.ts';
import {
  CHECKSUM_ALGORITHM,
  CHECKSUM_TYPE,
  CHECKSUMS,
  type ChecksumAlgorithm,
  combinedCrc,
  compositeChecksum,
  declaredAlgorithm,
  namedAlgorithm,
} from './checksums.ts';
import { invalid, S3Error } from './errors.ts';
import { checkDigest } from './payload.ts';
import type { S3Request } from './request.ts';

/** The checksum of an object that is uploaded in parts. */

/** Algorithm and type that a new upload asks for. */
export function checksumWanted({ headers }: S3Request): Attributes {
  const algorithm = namedAlgorithm(headers);
  const asked = headers.get(CHECKSUM_TYPE);
  if (algorithm === undefined) {
    if (asked) throw new S3Error('InvalidRequest', `${CHECKSUM_TYPE} needs ${CHECKSUM_ALGORITHM}.`);
    return {};
  }
  const type = asked ?? (algorithm.name === 'CRC64NVME' ? 'FULL_OBJECT' : 'COMPOSITE');
  if (type !== 'COMPOSITE' && (type !== 'FULL_OBJECT' || algorithm.polynomial === undefined))
    throw invalid('InvalidRequest', CHECKSUM_TYPE, type, 'COMPOSITE, or FULL_OBJECT for a CRC');
  return { [CHECKSUM_ALGORITHM]: algorithm.name, [CHECKSUM_TYPE]: type };
}

export function algorithmOf(upload: ListEntry): ChecksumAlgorithm | undefined {
  return CHECKSUMS.find(({ name }) => name === attribute(upload, CHECKSUM_ALGORITHM));
}

/** The object's checksum, by the algorithm of the upload, or else by the one that the completion declares. */
export function checksumOfParts({ headers }: S3Request, upload: ListEntry, parts: readonly ListEntry[]): Attributes {
  const algorithm = algorithmOf(upload) ?? declaredAlgorithm(headers);
  if (algorithm === undefined) return {};
  const { name, header, polynomial } = algorithm;
  const summed = parts.map((part) => {
    const checksum = attribute(part, header);
    if (checksum === undefined) throw new S3Error('InvalidPart', `A part was uploaded without its ${name}.`);
    return { checksum: Buffer.from(checksum, 'base64'), sizeBytes: part.sizeBytes };
  });
  const type = attribute(upload, CHECKSUM_TYPE) ?? headers.get(CHECKSUM_TYPE);
  const whole = polynomial === undefined || type === 'COMPOSITE' ? undefined : combinedCrc(polynomial, summed);
  // If no request names the type, the declared value tells it.
  return whole !== undefined && (type === 'FULL_OBJECT' || whole === headers.get(header))
    ? { [header]: whole, [CHECKSUM_TYPE]: 'FULL_OBJECT' }
    : { [header]: compositeChecksum(algorithm, summed), [CHECKSUM_TYPE]: 'COMPOSITE' };
}

/** @throws S3Error unless the object has the checksum and the type that the completion declares. */
export function checkDeclaredChecksum({ headers }: S3Request, attributes: Attributes): void {
  const type = headers.get(CHECKSUM_TYPE);
  const header = declaredAlgorithm(headers)?.header;
  if (type) checkDigest(CHECKSUM_TYPE, type, attributes[CHECKSUM_TYPE] ?? 'none');
  if (header === undefined) return;
  const declared = headers.get(header);
  const computed = attributes[header] ?? 'none';
  // Clients differ in whether they append the number of parts.
  checkDigest(header, declared, declared?.includes('-') ? computed : computed.split('-')[0]);
}
