/** The Bambu Lab driver against a real MQTT broker and a real FTPS server. */
import { execFileSync } from 'node:child_process';
import { randomBytes, X509Certificate } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { chmod, mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { connectAsync } from 'mqtt';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { connectBambu } from '../../printers/drivers/bambu/bambu.ts';
import { removeFile, uploadFile } from '../../printers/drivers/bambu/storage.ts';
import type { ConnectOptions, Upload } from '../../printers/drivers/driver.ts';
import { createCertificate } from '../../printers/drivers/bambu/simulator/certificate.ts';
import { lacksServer, startRealServer } from '../support/real-server.ts';
import { until } from '../support/until.ts';

const SERIAL = '01P00A000000001';
const SECRET = '12345678';
const NAME = 'part-1.gcode.3mf';
const { key, cert } = await createCertificate(SERIAL);
const PIN = { identity: SERIAL, fingerprint: new X509Certificate(cert).fingerprint256 };

async function write(dir: string, name: string, ...lines: string[]) {
  await writeFile(join(dir, name), `${lines.join('\n')}\n`);
  return join(dir, name);
}

function testSignal() {
  const controller = new AbortController();
  onTestFinished(() => controller.abort());
  return controller.signal;
}

describe.skipIf(lacksServer('mosquitto'))('mosquitto', () => {
  async function setUp() {
    const server = await startRealServer('mosquitto', async ({ port, dir }) => {
      const pem = await write(dir, 'printer.pem', key, cert);
      execFileSync('mosquitto_passwd', ['-b', '-c', join(dir, 'passwords'), 'bblp', SECRET]);
      const config = [
        `user ${userInfo().username}`,
        `password_file ${dir}/passwords`,
        `listener ${port} 127.0.0.1`,
        `certfile ${pem}`,
        `keyfile ${pem}`,
      ];
      return ['-c', await write(dir, 'mosquitto.conf', ...config)];
    });
    const url = `mqtts://127.0.0.1:${server.port}`;
    const firmware = await connectAsync(url, {
      username: 'bblp',
      password: SECRET,
      rejectUnauthorized: false,
      reconnectPeriod: 0,
    });
    onTestFinished(() => void firmware.end(true));
    const publish = (message: object) => firmware.publish(`device/${SERIAL}/report`, JSON.stringify(message));
    const commands: object[] = [];
    firmware.on('message', (_topic, payload, { qos }) => {
      const { info, pushing, print } = JSON.parse(payload.toString()) as Partial<Record<string, object>>;
      if (info) publish({ info: { ...info, module: [] } });
      if (pushing) publish({ print: { msg: 0, fun: '0', gcode_state: 'IDLE', bed_temper: 21 } });
      if (print === undefined) return;
      commands.push({ ...print, qos });
      publish({ print: { ...print, result: 'success' } });
    });
    await firmware.subscribeAsync(`device/${SERIAL}/request`, { qos: 1 });
    const onReport = vi.fn();
    const onLost = vi.fn();
    const connect = (options: Partial<ConnectOptions> = {}) =>
      connectBambu({
        url,
        secret: SECRET,
        identity: null,
        fingerprint: null,
        loopbackOnly: true,
        signal: testSignal(),
        onReport,
        onAlive: () => undefined,
        onLost,
        ...options,
      });
    return { server, publish, commands, connect, onReport, onLost };
  }

  it('carries commands and deltas, and nothing once the broker is gone', async () => {
    const { server, publish, commands, connect, onReport, onLost } = await setUp();
    const driver = await connect();
    expect(driver.info).toMatchObject(PIN);
    await driver.start({ name: NAME, plateIndex: 2, trays: [] });
    publish({ print: { msg: 1, gcode_state: 'RUNNING', subtask_name: NAME } });
    await until('the delta arrives', () => onReport.mock.calls.length === 2);
    expect(onReport.mock.lastCall).toMatchObject([
      { state: 'printing', file: NAME, temperatures: [{ actual: 21 }] },
    ]);
    await driver.controls.cancel();
    expect(commands).toMatchObject([
      { command: 'project_file', url: `ftp:///${NAME}`, param: 'Metadata/plate_2.gcode', qos: 1 },
      { command: 'stop', qos: 1 },
    ]);
    await server.stop();
    await expect(driver.controls.pause!()).rejects.toMatchObject({ code: 'unreachable' });
    expect(onLost).toHaveBeenCalledOnce();
  });

  it('tells a wrong access code, certificate and serial number apart', async () => {
    const { connect } = await setUp();
    await expect(connect({ secret: 'wrong' })).rejects.toMatchObject({ code: 'wrongKey' });
    await expect(connect({ secret: 'wrong', fingerprint: 'AA' })).rejects.toMatchObject({
      code: 'certificateChanged',
    });
    await expect(connect({ identity: '01P00A000000002' })).rejects.toMatchObject({ code: 'identityChanged' });
  });

  it('drops a printer that sends an oversized message', async () => {
    const { connect, publish, onLost } = await setUp();
    await connect();
    publish({ padding: 'x'.repeat(2_000_000) });
    expect(await until('the connection is lost', () => onLost.mock.lastCall)).toMatchObject([
      { code: 'badResponse' },
    ]);
  });
});

/** Checks passwords against a file, so that the test needs no system account. */
const PAM_MODULE = (existsSync('/usr/lib') ? readdirSync('/usr/lib') : [])
  .map((architecture) => `/usr/lib/${architecture}/pam_wrapper/pam_matrix.so`)
  .find(existsSync);
/** Unless it is root, vsftpd accepts only anonymous users. Being root of a namespace with one user is not enough. */
const canLogIn =
  PAM_MODULE !== undefined &&
  process.getuid?.() === 0 &&
  !/\s1\n$/.test(readFileSync('/proc/self/uid_map', 'utf8'));
const skipFtp = lacksServer('vsftpd') || (!canLogIn && process.env.CI === undefined);

describe.skipIf(skipFtp)('vsftpd with session reuse required', () => {
  const CARD_BYTES = 1_000_000;
  const part = randomBytes(CARD_BYTES / 2);
  const file = (content = part): Upload => ({
    name: NAME,
    format: '3mf',
    sizeBytes: content.length,
    open: () => Promise.resolve(Readable.from([content])),
    onProgress: vi.fn(),
    signal: testSignal(),
  });

  async function setUp(...settings: string[]) {
    if (PAM_MODULE === undefined) throw new Error('Run: apt-get install libpam-wrapper');
    const server = await startRealServer(
      'vsftpd',
      async ({ port, dir }) => {
        await Promise.all(['card', 'pam'].map((name) => mkdir(join(dir, name))));
        await chmod(join(dir, 'card'), 0o777);
        const rule = `required ${PAM_MODULE} passdb=${await write(dir, 'passwords', `bblp:${SECRET}:vsftpd`)}`;
        await write(dir, 'pam/vsftpd', `auth ${rule}`, `account ${rule}`);
        await write(dir, 'pam/other');
        const config = `listen=YES listen_address=127.0.0.1 listen_port=${port}
          seccomp_sandbox=NO isolate=NO isolate_network=NO anonymous_enable=NO local_enable=YES write_enable=YES
          pam_service_name=vsftpd delay_failed_login=0 ssl_enable=YES implicit_ssl=YES require_ssl_reuse=YES
          ssl_ciphers=HIGH guest_enable=YES guest_username=daemon virtual_use_local_privs=YES`.split(/\s+/);
        config.push(
          `secure_chroot_dir=${dir}/pam`,
          `local_root=${dir}/card`,
          `rsa_cert_file=${await write(dir, 'printer.pem', key, cert)}`,
        );
        return [await write(dir, 'vsftpd.conf', ...config, ...settings)];
      },
      ({ dir }) => [
        // Writing more than `CARD_BYTES` fails, as on a full card.
        '--ignore-signal=XFSZ',
        'prlimit',
        `--fsize=${CARD_BYTES}`,
        'env',
        'LD_PRELOAD=libpam_wrapper.so',
        'PAM_WRAPPER=1',
        `PAM_WRAPPER_SERVICE_DIR=${dir}/pam`,
      ],
    );
    const endpoint = {
      ...PIN,
      hostname: '127.0.0.1',
      port: server.port,
      secret: SECRET,
      loopbackOnly: true,
      signal: testSignal(),
      timeoutMs: 20_000,
    };
    return { endpoint, card: join(server.dir, 'card') };
  }

  it.each(['PASV', 'EPSV', 'SIZE'])('stores and deletes a file without %s', async (command) => {
    const { endpoint, card } = await setUp(`cmds_denied=${command}`);
    await uploadFile(endpoint, file());
    expect(part.equals(await readFile(join(card, NAME)))).toBe(true);
    await removeFile(endpoint, NAME);
    expect(await readdir(card)).toEqual([]);
    await removeFile(endpoint, NAME);
  });

  it('checks the certificate before it logs in', async () => {
    const endpoint = { ...(await setUp()).endpoint, secret: 'wrong' };
    await expect(removeFile(endpoint, NAME)).rejects.toMatchObject({ code: 'wrongKey' });
    await expect(removeFile({ ...endpoint, fingerprint: 'AA' }, NAME)).rejects.toMatchObject({
      code: 'certificateChanged',
    });
  });

  it('does not take a protected file for a deleted one', async () => {
    const { endpoint, card } = await setUp('cmds_denied=DELE');
    await write(card, NAME);
    await expect(removeFile(endpoint, NAME)).rejects.toMatchObject({ code: 'refused' });
  });

  it.each([1.01, 3, 30])('reports a full card for a file %s times its size', async (factor) => {
    const { endpoint } = await setUp();
    await expect(uploadFile(endpoint, file(Buffer.alloc(CARD_BYTES * factor)))).rejects.toMatchObject({
      code: 'storageFull',
    });
  });
});
