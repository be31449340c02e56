import { hkdfSync } from 'node:crypto';
import { BlockList, connect, createServer, isIPv6, type OnReadOpts, type Server, type Socket } from 'node:net';
import { connect as connectTls, createServer as createTlsServer } from 'node:tls';

/** Sockets between nodes: plain TCP, or TLS in which both sides prove that they have the cluster's secret. */

const LOOPBACK = new BlockList();
LOOPBACK.addSubnet('127.0.0.0', 8);
LOOPBACK.addAddress('::1', 'ipv6');

export function isLoopback(host: string): boolean {
  return host === 'localhost' || LOOPBACK.check(host, isIPv6(host) ? 'ipv6' : 'ipv4');
}

export const CONNECT_LIMIT_MS = 10_000;

/**
 * A pre-shared key with forward secrecy. In TLS 1.2 the cipher suite makes the key mandatory; in 1.3 a server may
 * ignore it and show a certificate instead.
 */
const PRE_SHARED = { ciphers: 'ECDHE-PSK-CHACHA20-POLY1305', minVersion: 'TLSv1.2', maxVersion: 'TLSv1.2' } as const;

function keyOf(secret: string): Buffer {
  return Buffer.from(hkdfSync('sha256', secret, '', 'evenkeel cluster', 32));
}

/** Plain TCP delivers to `onread`, TLS by the event `data`. */
export function openSocket(
  host: string,
  port: number,
  secret: string | undefined,
  onread: OnReadOpts,
  onOpen: () => void,
): Socket {
  if (secret === undefined) return connect({ host, port, onread }, onOpen);
  const pskCallback = () => ({ psk: keyOf(secret), identity: 'evenkeel' });
  // There is no certificate whose name could be checked.
  return connectTls({ host, port, ...PRE_SHARED, pskCallback, checkServerIdentity: () => undefined }, onOpen);
}

/** With a secret, `accept` gets only peers that have proved it. */
export function socketServer(secret: string | undefined, accept: (socket: Socket) => void): Server {
  if (secret === undefined) return createServer(accept);
  const key = keyOf(secret);
  const server = createTlsServer({ ...PRE_SHARED, pskCallback: () => key, handshakeTimeout: CONNECT_LIMIT_MS }, accept);
  return server.on('tlsClientError', (_error, socket) => socket.destroy());
}
