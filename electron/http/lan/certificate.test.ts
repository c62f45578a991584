import { X509Certificate } from 'node:crypto';
import { chmod, mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { DAY_MS } from '#shared/lib/time.ts';
import { CertificateError, fingerprintOf, createSelfSignedSource } from './certificate.ts';
import { machineNames } from './addresses.ts';
import { isPosix } from '#shared/testing/platform.ts';

let directory: string;
let file: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'printraft-certificate-'));
  file = join(directory, 'lan-certificate.json');
  onTestFinished(() => rm(directory, { recursive: true, force: true }));
});

const NAMES = { addresses: ['192.168.1.5', '2001:db8::5'], names: ['cnc-pc', 'cnc-pc.local'] };
const publicKeyOf = (cert: string) =>
  new X509Certificate(cert).publicKey.export({ format: 'der', type: 'spki' });

describe('machineNames', () => {
  const iface = (address: string, family: 'IPv4' | 'IPv6', internal = false) => ({
    address,
    family,
    internal,
  });

  it('returns URL-safe addresses, IPv4 first, and the host names', () => {
    const interfaces = {
      lo: [iface('127.0.0.1', 'IPv4', true), iface('::1', 'IPv6', true)],
      eth0: [iface('fe80::1', 'IPv6'), iface('2001:DB8::5', 'IPv6'), iface('192.168.1.5', 'IPv4')],
      gone: undefined,
    };
    expect(machineNames(interfaces, 'CNC-PC.shop.example')).toEqual({
      addresses: ['192.168.1.5', '2001:db8::5'],
      names: ['cnc-pc.shop.example', 'cnc-pc.local'],
    });
  });

  it.each(['', 'localhost', 'a b', 'Büro', '-x', '10.0.0.1', 'x'.repeat(64)])(
    'omits the host name %j',
    (host) => {
      expect(machineNames({}, host)).toEqual({ addresses: [], names: [] });
    },
  );
});

describe('self-signed certificate', () => {
  it('is a server certificate for the given names and loopback', async () => {
    const { cert } = await createSelfSignedSource(directory)(NAMES);
    const parsed = new X509Certificate(cert);
    for (const address of [...NAMES.addresses, '127.0.0.1', '::1'])
      expect(parsed.checkIP(address)).toBe(address);
    for (const name of [...NAMES.names, 'localhost']) expect(parsed.checkHost(name)).toBe(name);
    expect(parsed.checkIP('192.168.1.6')).toBeUndefined();
    expect(parsed.checkHost('evil.example')).toBeUndefined();
    expect(parsed.ca).toBe(false);
    expect(parsed.keyUsage).toEqual(['1.3.6.1.5.5.7.3.1']);
    expect(parsed.publicKey.asymmetricKeyDetails?.namedCurve).toBe('prime256v1');
    expect(Date.parse(parsed.validTo) - Date.parse(parsed.validFrom)).toBeLessThanOrEqual(397 * DAY_MS);
  });

  it('is reused across restarts and readable only by its owner', async () => {
    const first = await createSelfSignedSource(directory)(NAMES);
    if (isPosix) expect((await stat(file)).mode & 0o777).toBe(0o600);
    await chmod(file, 0o644);
    expect(await createSelfSignedSource(directory)(NAMES)).toEqual(first);
    if (isPosix) expect((await stat(file)).mode & 0o777).toBe(0o600);
    // Losing an address does not trigger renewal, since it may come back.
    expect(await createSelfSignedSource(directory)({ addresses: [], names: [] })).toEqual(first);
    expect(fingerprintOf(first)).toMatch(/^([0-9A-F]{2}:){31}[0-9A-F]{2}$/);
  });

  it.each([
    ['the machine has another address', { ...NAMES, addresses: ['10.0.0.7'] }, 0],
    ['it expires within a month', NAMES, 370 * DAY_MS],
    ['it is not yet valid', NAMES, -10 * DAY_MS],
  ])('is renewed with the same key when %s', async (_label, names, offsetMs) => {
    const first = await createSelfSignedSource(directory)(NAMES);
    const second = await createSelfSignedSource(directory, () => Date.now() + offsetMs)(names);
    expect(second.cert).not.toBe(first.cert);
    expect(second.key).toBe(first.key);
    expect(publicKeyOf(second.cert)).toEqual(publicKeyOf(first.cert));
    expect(JSON.parse(await readFile(file, 'utf8'))).toMatchObject(second);
  });

  it.each([
    ['invalid JSON', () => '{'],
    ['the wrong shape', () => '{"format":1}'],
    [
      'a mismatched key',
      (text: string, other: string) => {
        const { key } = JSON.parse(other) as { key: string };
        return JSON.stringify({ ...(JSON.parse(text) as object), key });
      },
    ],
  ])('is regenerated if the file has %s', async (_label, corrupt) => {
    const first = await createSelfSignedSource(directory)(NAMES);
    const text = await readFile(file, 'utf8');
    await rm(file);
    await createSelfSignedSource(directory)(NAMES);
    await writeFile(file, corrupt(text, await readFile(file, 'utf8')));
    const regenerated = await createSelfSignedSource(directory)(NAMES);
    expect(regenerated.key).not.toBe(first.key);
    expect(await createSelfSignedSource(directory)(NAMES)).toEqual(regenerated);
  });

  it('leaves a file from a newer version untouched', async () => {
    await writeFile(file, '{"format":2}');
    await expect(createSelfSignedSource(directory)(NAMES)).rejects.toThrow(
      /newer version of PrintRaft: please update/,
    );
    expect(await readFile(file, 'utf8')).toBe('{"format":2}');
  });

  it('rejects if it cannot be saved', async () => {
    await rm(directory, { recursive: true });
    await expect(createSelfSignedSource(directory)(NAMES)).rejects.toBeInstanceOf(CertificateError);
  });
});
