import { OWNER } from './attributes.ts';
import { invalid, S3Error } from './errors.ts';
import type { S3Request } from './request.ts';

/**
 * A header that asks for something is honoured or refused. Otherwise a client would believe that its object is
 * encrypted, locked or verified. Source: the request syntax of each operation in the Amazon S3 API Reference.
 */

/** Headers that only some operations honour. */
export const HEADERS = {
  etagConditions: /^if-(none-)?match$/,
  deleteConditions: /^(if-match|x-amz-if-match-(size|last-modified-time))$/,
  abortCondition: /^x-amz-if-match-initiated-time$/,
  checksum: /^x-amz-(checksum-.+|trailer)$/,
  copySource: /^x-amz-copy-source(-if-((none-)?match|(un)?modified-since))?$/,
  copyRange: /^x-amz-copy-source-range$/,
  writeOffset: /^x-amz-write-offset-bytes$/,
  contentRange: /^content-range$/,
  objectSize: /^x-amz-mp-object-size$/,
};

/** All operations accept these, since some clients repeat the headers of an upload in each of its requests. */
const DESCRIPTIVE =
  /^x-amz-(meta-.*|date|content-sha256|decoded-content-length|(sdk-)?checksum-(algorithm|type|mode))$/;

/** The manual lists these. */
const IGNORED =
  /^x-amz-(storage-class|request-payer|bypass-governance-retention|security-token|user-agent|api-version|te|cf-id)$/;

/** The values that ask for nothing but what the endpoint does. */
const SUPPORTED_VALUES: Readonly<Record<string, readonly string[]>> = {
  'x-amz-acl': ['private', 'bucket-owner-full-control', 'bucket-owner-read'],
  'x-amz-bucket-namespace': ['global'],
  'x-amz-bucket-object-lock-enabled': ['false'],
  'x-amz-metadata-directive': ['COPY', 'REPLACE'],
  'x-amz-object-annotation-directive': ['COPY', 'EXCLUDE'],
  'x-amz-object-lock-legal-hold': ['OFF'],
  'x-amz-object-ownership': ['BucketOwnerEnforced'],
  'x-amz-optional-object-attributes': ['RestoreStatus'],
  'x-amz-server-side-encryption-bucket-key-enabled': ['false'],
  'x-amz-tagging-directive': ['COPY', 'REPLACE'],
};

const EXPECTED_OWNER = /^x-amz-(source-)?expected-bucket-owner$/;
/** A read may answer these with the whole content (RFC 9110). A write that ignored them would do harm. */
const CONDITION_OR_RANGE = /^(if-.+|(content-)?range)$/;

/** @throws S3Error for the first header that the operation would pass over. */
export function checkHeaders({ headers, isRead }: S3Request, operation: string, honoured: readonly RegExp[]): void {
  for (const [name, value] of headers) {
    const isDemand = value !== '' && (name.startsWith('x-amz-') || (!isRead && CONDITION_OR_RANGE.test(name)));
    if (!isDemand || [DESCRIPTIVE, IGNORED, ...honoured].some((names) => names.test(name))) continue;
    const values = SUPPORTED_VALUES[name];
    if (EXPECTED_OWNER.test(name)) {
      if (value !== OWNER.ID) throw invalid('AccessDenied', name, value, `${OWNER.ID}, the owner of all buckets`);
    } else if (values === undefined) {
      throw new S3Error('NotImplemented', `The header ${name} is not supported in ${operation}.`);
    } else if (!values.some((each) => each.toLowerCase() === value.toLowerCase())) {
      throw invalid(name.endsWith('-directive') ? 'InvalidArgument' : 'NotImplemented', name, value, values.join(', '));
    }
  }
}
