/** The email channel against Debian's aiosmtpd. */
import { execFileSync } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { ChannelInput } from '#shared/contract/channels.ts';
import { file, fileId } from '#shared/domain/testing/files.ts';
import { job, printer, ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import { createTestService } from '../../../notifications/testing/service.ts';
import { CANARIES, findLeaks, readFiles } from '../../support/canary.ts';
import { createTempDir } from '../../support/fixtures.ts';
import { openPrinterShop } from '../../support/printer-shop.ts';
import { lacksServer, startRealServer } from '../../support/real-server.ts';

const { password } = CANARIES;
const MAIL = { kind: 'email', from: 'shop@example.com', to: 'ada@example.com, bob@example.com' };
const LOGIN = { username: 'shop', secret: password };

async function createCertificate() {
  const dir = await createTempDir();
  const cert = join(dir, 'cert.pem');
  const key = join(dir, 'key.pem');
  const options =
    'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=mail -addext subjectAltName=IP:127.0.0.1';
  execFileSync('openssl', [...options.split(' '), '-out', cert, '-keyout', key], { stdio: 'ignore' });
  return { cert, key };
}

async function startSmtp(scheme: 'smtp' | 'smtps', ...flags: string[]) {
  const { port, dir } = await startRealServer(
    'aiosmtpd',
    ({ port }) => ['--nosetuid', '--listen', `127.0.0.1:${port}`, '--class', 'inbox.Inbox', ...flags],
    () => [
      `PYTHONPATH=${fileURLToPath(new URL('.', import.meta.url))}`,
      'PYTHONDONTWRITEBYTECODE=1',
      `PASSWORD=${password}`,
    ],
  );
  const received = async () =>
    (await readFile(join(dir, 'received.jsonl'), 'utf8').catch(() => ''))
      .split('\n')
      .flatMap((line): unknown[] => (line ? [JSON.parse(line)] : []));
  return { url: `${scheme}://127.0.0.1:${port}`, received };
}

describe.skipIf(lacksServer('aiosmtpd'))('email', () => {
  it('signs in over STARTTLS and TLS, and leaks no password', async () => {
    const { cert, key } = await createCertificate();
    const [{ shop, send }, ...servers] = await Promise.all([
      openPrinterShop({ workstations: 1, env: () => ({ NODE_EXTRA_CA_CERTS: cert }) }),
      startSmtp('smtp', '--tlscert', cert, '--tlskey', key),
      startSmtp('smtps', '--smtpscert', cert, '--smtpskey', key),
    ]);
    for (const { url, received } of servers) {
      const test = async (more: object) => {
        await send('PUT', '/channels/mail', {
          name: 'Mail',
          events: [],
          destination: { ...MAIL, ...LOGIN, url, ...more },
        });
        return send('POST', '/channels/mail/test');
      };
      expect(await test({ secret: 'wrong' })).toMatchObject({
        problem: { code: 'unauthorized', detail: 'SMTP 535' },
      });
      expect(await test({ to: 'nobody@example.com' })).toMatchObject({ problem: { code: 'recipient' } });
      expect(await test({})).toEqual({ ok: true, problem: null });
      expect(await received()).toMatchObject([
        { to: ['ada@example.com', 'bob@example.com'], encrypted: true, authenticated: true },
      ]);
    }
    expect(findLeaks({ password }, { ...(await readFiles(shop.root)), output: shop.stderr(1) })).toEqual([]);
  });

  it('attaches a photo if it fits, and sends a password only to a trusted server', async () => {
    const { cert, key } = await createCertificate();
    const [plain, selfSigned] = await Promise.all([
      startSmtp('smtp', '--size', '5000'),
      startSmtp('smtp', '--tlscert', cert, '--tlskey', key),
    ]);
    const shop = new ShopFixture().do(printer('P', { name: 'Würfler' }), spool('S'));
    let jpeg: Buffer | null = null;
    const photo = () => Promise.resolve(jpeg && ({ type: 'image/jpeg', bytes: jpeg } as const));
    const library = {
      openThumbnail: () => Promise.resolve({ type: 'image/png', bytes: Buffer.of(1) } as const),
    };
    const service = createTestService(shop, (command) => shop.try(command), {
      photo,
      picture: photo,
      library,
    });
    const test = async (url: string, more: object = {}) => {
      const channel = ChannelInput.parse({
        photos: true,
        name: 'Mail',
        events: ['print.failed'],
        destination: { ...MAIL, url, ...more },
      });
      await service.manage({ action: 'save', id: 'c', channel });
      return service.manage({ action: 'test', id: 'c' });
    };
    expect(await test(plain.url, LOGIN)).toHaveProperty('problem.code', 'unencrypted');
    expect(await test(selfSigned.url, LOGIN)).toHaveProperty('problem.code', 'certificate');
    expect(await test('smtp://192.0.2.1')).toHaveProperty('problem.code', 'loopbackOnly');
    expect(await test('smtp://127.0.0.1:1')).toHaveProperty('problem', {
      code: 'unreachable',
      detail: 'ECONNREFUSED',
    });
    await test(selfSigned.url);
    expect(await selfSigned.received()).toMatchObject([{ encrypted: true, authenticated: false }]);

    await test(plain.url);
    for (const [id, size] of [
      ['A', 2],
      ['B', 9_000],
    ] as const) {
      jpeg = Buffer.alloc(size, 0xff);
      shop.do(job(id), { type: 'job.start', id, printer: 'P', spool: 'S', cleared: true });
      shop.do({ type: 'job.fail', id, reason: 'Warped' });
      await service.tick();
    }
    jpeg = null;
    const thumbnails = [{ plateIndex: 1, hash: fileId('picture'), type: 'image/png', sizeBytes: 1 } as const];
    shop.do({ ...file('C.gcode'), thumbnails }, job('C', { fileId: fileId('C.gcode'), plateIndex: 1 }));
    shop.do(
      { type: 'job.start', id: 'C', printer: 'P', spool: 'S', cleared: true },
      { type: 'job.fail', id: 'C' },
    );
    await service.tick();
    void service.stop();
    expect((await plain.received()).slice(1)).toMatchObject([
      {
        subject: 'Berlin: Print failed on Würfler: A.gcode Warped',
        photos: ['ffff'],
        files: ['photo.jpg image/jpeg'],
      },
      { text: expect.stringMatching(/^Print failed on Würfler: B.gcode\s+Warped$/) as unknown, photos: [] },
      { photos: ['01'], files: ['photo.png image/png'] },
    ]);
  });
});
