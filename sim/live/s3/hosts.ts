import { S3Error } from './errors.ts';

/** What the header `Host` says: the endpoint's name, and in a virtual host the bucket before it. */

/**
 * The bucket in `BUCKET.localhost` or `BUCKET.DOMAIN`; undefined if the path names it. A mistyped or invalid name still
 * counts as the bucket, or the request would reach the bucket that its key happens to begin with.
 */
export function bucketInHost(host: string, domain = 'localhost'): string | undefined {
  const name = nameOf(host);
  const parent = [domain, 'localhost'].find((each) => isWithin(name, each));
  // `s3.localhost` is a common name for an endpoint, and too short for a bucket.
  if (parent === undefined || name === parent || name === 's3.localhost') return undefined;
  return name.slice(0, -parent.length - 1);
}

export function isLoopback(host: string): boolean {
  return /^(localhost|127(\.\d+){3}|::1|\[::1\])$/i.test(host);
}

/** Without keys, any page in a browser could reach loopback: directly, or by a name that it resolves to 127.0.0.1. */
export function refuseWebPages(headers: ReadonlyMap<string, string>, domain = 'localhost'): void {
  const name = nameOf(headers.get('host') ?? 'localhost');
  if (!headers.has('origin') && (isLoopback(name) || isWithin(name, 'localhost') || isWithin(name, domain))) return;
  throw new S3Error(
    'AccessDenied',
    'Without access keys, requests must name a loopback address or s3.domain as Host, and have no Origin.',
  );
}

function nameOf(host: string): string {
  return host.replace(/\.?(:\d*)?$/, '').toLowerCase();
}

function isWithin(name: string, domain: string): boolean {
  return name === domain || name.endsWith(`.${domain}`);
}
