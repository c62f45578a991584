/**
 * Script to run under another runtime: connects two nodes of a new shop over TLS and prints the results as
 * JSON.
 */
import { verifyCertificate } from '../../membership/identity/verify-certificate.ts';
import { type TestMessage, tlsNet } from './nodes.ts';

async function main(): Promise<void> {
  const net = tlsNet();
  const a = await net.start('a');
  const b = await net.start('b');
  await Promise.all([a.untilConnected('b'), b.untilConnected('a')]);
  const note: TestMessage = { type: 'note', text: 'Größe' };
  a.transport.send('b', note);
  await b.untilMessages(1);
  const identity = await net.shop.issueIdentity('c');
  const leaf = Buffer.from(identity.certificate, 'base64');
  const trust = {
    clusterId: 'cluster-1',
    epoch: 0,
    authorities: [{ generation: 0, certificate: identity.chain[0] ?? '' }],
    memberKeys: new Map<string, string>(),
    tombstones: new Set<string>(),
  };
  const verdict = verifyCertificate({ leaf, chain: [] }, trust);
  a.transport.disconnect('b', 'removed');
  await b.until(() => b.events.some(({ type }) => type === 'refused'));
  const refused = b.events.find(({ type }) => type === 'refused');
  await net.stop();
  // Electron's TLS is BoringSSL, Node's is OpenSSL.
  const runtime = 'electron' in process.versions ? 'electron' : 'node';
  process.stdout.write(JSON.stringify({ runtime, heard: b.messages, judged: verdict.ok, refused }));
}

void main();
