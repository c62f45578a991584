import { generateKeyPairSync, hash } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { onTestFinished } from 'vitest';
import { HOUR_MS } from '#shared/lib/time.ts';
import { formatPublicKey, MANIFEST_FILE, type PackageType, signManifest } from '../updates/manifest.ts';

const newKey = () => generateKeyPairSync('ed25519').privateKey;
const PUBLISHER = newKey();
/** The public key of every test feed. */
export const UPDATE_KEY = formatPublicKey(PUBLISHER);

export type FeedFault =
  | 'checksum'
  | 'cut'
  | 'tooLarge'
  | 'notAFeed'
  | 'hugeManifest'
  | 'endlessManifest'
  | 'unsigned'
  | 'wrongKey'
  | 'altered'
  | 'expired'
  | 'future'
  | 'insecureRedirect'
  | 'redirectLoop';

/** Serves one release on loopback until the test ends. Like GitHub, it redirects downloads. The result is mutable. */
export async function startFeed(type: PackageType, file: string, contents: Buffer) {
  const feed = {
    url: '',
    version: '99.0.0',
    type,
    arch: process.arch as string,
    signedAt: Date.now() - HOUR_MS,
    fault: null as FeedFault | null,
    requests: 0,
  };

  function manifest(): string {
    const { version, arch, fault } = feed;
    const sha512 = hash('sha512', fault === 'checksum' ? 'other' : contents, 'base64');
    const signedAt = new Date(feed.signedAt + (fault === 'future' ? 48 * HOUR_MS : 0)).toISOString();
    const expiresAt = new Date(Date.now() + (fault === 'expired' ? -1 : HOUR_MS)).toISOString();
    const packages = [{ type: feed.type, arch, file, sizeBytes: contents.length, sha512 }];
    const key = fault === 'wrongKey' ? newKey() : PUBLISHER;
    const text = signManifest({ version, signedAt, expiresAt, packages }, key);
    if (fault === 'unsigned') return text.replace(/,"signature":".*"/, '');
    if (fault === 'altered') return text.replace(version, '100.0.0');
    if (fault === 'hugeManifest') return text.padEnd(1_000_000);
    return fault === 'notAFeed' ? '<html>' : text;
  }

  const server = createServer(({ url = '' }, response) => {
    feed.requests += 1;
    const { fault } = feed;
    if (url === `/${MANIFEST_FILE}`) {
      if (fault === 'endlessManifest') response.write(' ');
      else response.end(manifest());
    } else if (url !== '/blob' || fault === 'redirectLoop') {
      // 0.0.0.0 reaches this server, but does not count as loopback.
      const base = fault === 'insecureRedirect' ? feed.url.replace('127.0.0.1', '0.0.0.0') : feed.url;
      response.writeHead(302, { location: `${base}blob` }).end();
    } else if (fault === 'tooLarge') {
      response.write(Buffer.concat([contents, Buffer.alloc(1_000_000)]));
    } else {
      response.writeHead(200, { 'content-length': contents.length });
      if (fault === 'cut')
        response.write(contents.subarray(0, contents.length / 2), () => response.destroy());
      else response.end(contents);
    }
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  feed.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  return feed;
}
