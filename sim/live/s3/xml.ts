import { XMLBuilder, XMLParser } from 'fast-xml-parser';
import { z } from 'zod';
import { S3Error } from './errors.ts';
import type { RequestBody } from './payload.ts';
import type { Reply } from './request.ts';

/** Enough for 10,000 parts, or for 1,000 keys in which every character is escaped. */
const MAX_DOCUMENT_BYTES = 8 * 1024 * 1024;

const ESCAPES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;' };
const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

const builder = new XMLBuilder({
  ignoreAttributes: false,
  // The library leaves control characters as they are, and a parser would read a carriage return in a key as a line
  // feed.
  processEntities: false,
  tagValueProcessor: (_name, value) =>
    String(value).replace(/[&<>\p{Cc}]/gu, (sign) => ESCAPES[sign] ?? `&#${sign.charCodeAt(0)};`),
});

// Keys stay as they are written: " 007 " is neither trimmed nor a number.
const parser = new XMLParser({
  parseTagValue: false,
  trimValues: false,
  // The library's decoder drops control characters, so a delete would hit another key.
  entityDecoder: { decode: unescaped, reset() {}, setXmlVersion() {}, addInputEntities() {}, setExternalEntities() {} },
  removeNSPrefix: true,
  isArray: (name) => name === 'Object' || name === 'Part',
});

/** A list stands for repeated elements, and what is undefined is left out. */
export function xmlReply(root: string, content: object, { status = 200, headers }: Reply = {}): Reply {
  const namespace = root === 'Error' ? {} : { '@_xmlns': 'http://s3.amazonaws.com/doc/2006-03-01/' };
  const body = Buffer.from(
    `<?xml version="1.0" encoding="UTF-8"?>\n${builder.build({ [root]: { ...namespace, ...content } })}`,
  );
  return { status, headers: { ...headers, 'content-type': 'application/xml', 'content-length': body.length }, body };
}

/** An element with these children and no others. The parser gives an element without children as its white space. */
export function element<Shape extends z.ZodRawShape>(shape: Shape) {
  const blank = z.string().trim().max(0, 'expected elements, found text');
  return z.preprocess(
    (value) => (typeof value === 'string' ? { '#text': value } : value),
    z.strictObject(shape).extend({ '#text': blank.optional() }),
  );
}

/** The schema gets undefined for an empty body. */
export async function readXml<Document>(payload: RequestBody, schema: z.ZodType<Document>): Promise<Document> {
  const text = payload.isAnnounced ? (await payload.content(MAX_DOCUMENT_BYTES).whole()).toString() : '';
  const { data, error } = schema.safeParse(text === '' ? undefined : parse(text));
  if (error === undefined) return data;
  throw new S3Error('MalformedXML', `${error.issues[0]?.path.join('.') || 'body'}: ${error.issues[0]?.message}`);
}

function parse(text: string): unknown {
  if (text.includes('<!DOCTYPE')) throw new S3Error('MalformedXML', 'A document type declaration is not accepted.');
  try {
    return parser.parse(text, true);
  } catch (error) {
    throw new S3Error(
      'MalformedXML',
      `The body is not well-formed XML: ${error instanceof Error ? error.message : error}`,
    );
  }
}

function unescaped(text: string): string {
  return text.replace(
    /&(amp|lt|gt|quot|apos|#\d+|#x[\da-fA-F]+);/g,
    (_, name: string) => ENTITIES[name] ?? String.fromCodePoint(Number(name.replace('#', '0'))),
  );
}
