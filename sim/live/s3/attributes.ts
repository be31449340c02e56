import type { ListEntry } from '../../store/messages/metadata.ts';
import type { Attributes } from '../../store/model.ts';
import { CHECKSUM_TYPE, CHECKSUMS } from './checksums.ts';
import { invalid } from './errors.ts';
import { type Headers, headerValue, type S3Request } from './request.ts';

/**
 * What the endpoint keeps in the attributes of a version: metadata, checksum and `etag` by the names of their headers,
 * the time as `modified`, and of a multipart object its `upload` and the sizes of its `parts`.
 */

const CONTENT_HEADERS = [
  'cache-control',
  'content-disposition',
  'content-encoding',
  'content-language',
  'content-type',
  'expires',
];
const USER_PREFIX = 'x-amz-meta-';
const MAX_USER_BYTES = 2_048;

/** The attributes that listings show. */
export const LISTED = ['etag', 'modified'];

/** All access keys belong to one account. */
export const OWNER = { ID: 'evenkeel', DisplayName: 'evenkeel' };

export function attribute({ attributes }: ListEntry, name: string): string | undefined {
  return attributes?.[name];
}

/** An object that was not written through S3 has no MD5. The hyphen keeps clients from taking its ETag for one. */
export function etagOf(version: ListEntry): string {
  return attribute(version, 'etag') ?? `"${version.generation.toString(16).padStart(32, '0')}-1"`;
}

export function modifiedOf(version: ListEntry): string {
  return attribute(version, 'modified') ?? new Date(0).toISOString();
}

/** Content headers and user metadata. */
export function metadataOf(attributes: Attributes | undefined): Attributes {
  return pick(attributes, (name) => CONTENT_HEADERS.includes(name) || name.startsWith(USER_PREFIX));
}

/** The metadata that a request sets. */
export function metadataIn({ headers }: S3Request): Attributes {
  const { 'content-encoding': sent, ...metadata } = metadataOf(Object.fromEntries(headers));
  let userBytes = 0;
  for (const [name, value] of Object.entries(metadata))
    if (name.startsWith(USER_PREFIX)) userBytes += name.length - USER_PREFIX.length + value.length;
  if (userBytes > MAX_USER_BYTES)
    throw invalid('MetadataTooLarge', 'size of user metadata', userBytes, `at most ${MAX_USER_BYTES} bytes`);
  const encoding = sent
    ?.split(',')
    .filter((each) => each.trim() !== 'aws-chunked')
    .join(',')
    .trim();
  return encoding ? { ...metadata, 'content-encoding': encoding } : metadata;
}

/** The headers that parameters like `response-content-type` replace. */
export function overridesIn({ query }: S3Request): Headers {
  return Object.fromEntries(
    CONTENT_HEADERS.flatMap((name) =>
      query.getAll(`response-${name}`).map((value) => [name, headerValue(`response-${name}`, value)]),
    ),
  );
}

/** The checksum with its type, by the names of their headers. */
export function checksumOf(attributes: Attributes | undefined): Attributes {
  const checksum = pick(attributes, (name) => name.startsWith('x-amz-checksum-'));
  return Object.keys(checksum).length === 0 ? {} : { [CHECKSUM_TYPE]: 'FULL_OBJECT', ...checksum };
}

/** The checksum as an element of an XML document. */
export function checksumElement(attributes: Attributes | undefined): Partial<Attributes> {
  return Object.fromEntries(CHECKSUMS.map(({ element, header }) => [element, attributes?.[header]]));
}

function pick(attributes: Attributes | undefined, isWanted: (name: string) => boolean): Attributes {
  return Object.fromEntries(Object.entries(attributes ?? {}).filter(([name]) => isWanted(name)));
}
