/** Tests LAN HTTPS with real processes, the CLI and certificate verification. */
import { readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { X509Certificate } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { DeviceAdded, DeviceList } from '../../../shared/contract/devices.ts';
import { freePorts } from '../support/free-ports.ts';
import { callLan } from '../support/lan-server.ts';
import { createTempDir, startEntry } from '../support/fixtures.ts';
import { until } from '../support/until.ts';

const at = (port: number) => `127.0.0.1:${port}`;

/** A data directory and ports for one workstation, which can be started repeatedly. */
async function setup() {
  const data = await createTempDir();
  const [http, link, lan] = (await freePorts(3)) as [number, number, number];
  const baseArgs = ['--data', data, '--http', at(http), '--link', at(link)];
  const start = (args: readonly string[], env: Readonly<Record<string, string>> = {}) =>
    startEntry('headless', [...baseArgs, '--found', 'Lan', ...args], { env });
  const cli = async (...args: string[]) => {
    const entry = startEntry('printraft', args, { env: { PRINTRAFT_HTTP: at(http) } });
    const { code } = await entry.ended;
    return { code, stdout: entry.stdout, stderr: entry.stderr };
  };
  const callable = async () => {
    const { cert } = JSON.parse(await readFile(join(data, 'lan-certificate.json'), 'utf8')) as {
      cert: string;
    };
    return { port: lan, cert };
  };
  return { data, http, lan, start, cli, callable };
}

describe('with --lan-http', () => {
  it('accepts a device until it is removed, across restarts', async () => {
    const { data, lan, start, cli, callable } = await setup();
    const first = start(['--lan-http', at(lan)]);
    const [, shown = ''] = await first.waitForOutput(
      /Devices with a token can connect at .*; SHA-256 of the certificate: ([0-9A-F:]+)\./,
    );
    const added = await cli('devices', 'add', 'Tablet', '--json');
    expect(added).toMatchObject({ code: 0, stderr: '' });
    const { token, url, lan: listener } = DeviceAdded.parse(JSON.parse(added.stdout));
    expect(url).toBe(`https://${at(lan)}/#token=${token}`);
    const { cert } = await callable();
    expect([shown, listener.fingerprint]).toEqual(Array(2).fill(new X509Certificate(cert).fingerprint256));

    const bearer = { authorization: `Bearer ${token}` };
    const peers = async (headers = {}) => (await callLan(await callable(), 'GET', '/peers', headers)).status;
    expect([await peers(), await peers(bearer)]).toEqual([401, 200]);
    const metrics = async (headers = {}) =>
      (await callLan(await callable(), 'GET', '/metrics', headers)).status;
    expect([await metrics(), await metrics(bearer)]).toEqual([401, 200]);
    for (const name of ['devices.json', 'lan-certificate.json'])
      expect((await stat(join(data, name))).mode & 0o777).toBe(0o600);
    expect(await first.kill('SIGTERM')).toEqual({ code: 0, signal: null });

    const second = start([], { PRINTRAFT_LAN_HTTP: at(lan) });
    await second.waitForOutput(/Devices with a token can connect/);
    expect(await peers(bearer)).toBe(200);
    const listed = await cli('devices', 'list');
    expect(listed.stdout).toMatch(/^DEVICE +ADDED +LAST USED\nTablet .* \d{4}-\d\d-\d\d\n/);
    expect(await cli('devices', 'remove', 'tablet')).toMatchObject({
      code: 0,
      stdout: 'Removed device tablet.\n',
    });
    expect(await peers(bearer)).toBe(401);
    for (const entry of [first, second]) expect(entry.stdout + entry.stderr).not.toContain(token);
  });

  it('prints the device link and certificate fingerprint', async () => {
    const { lan, start, cli } = await setup();
    await start(['--lan-http', String(lan)]).waitForOutput(/Devices with a token/);
    const { code, stdout } = await cli('devices', 'add', 'Tablet at the bench');
    expect(code).toBe(0);
    expect(stdout).toMatch(
      /Added device Tablet at the bench\. Open this link on the device:\n\n {2}https:\/\/\S+\/#token=[\w-]{43}\n/,
    );
    expect(stdout).toMatch(/its SHA-256 fingerprint is:\n\n {2}([0-9A-F]{2}:){31}[0-9A-F]{2}\n/);
    expect(await cli('devices', 'add', 'tablet at the bench')).toMatchObject({
      code: 1,
      stderr: 'printraft: A device named tablet at the bench already exists. Remove it first.\n',
    });
    expect(await cli('devices', 'remove', 'Phone')).toMatchObject({
      code: 1,
      stderr: 'printraft: Device Phone not found.\n',
    });
    expect((await cli('devices', 'add')).code).toBe(2);
  });
});

describe('without --lan-http', () => {
  it('does not listen or add devices, but can still remove them', async () => {
    const { lan, start, cli, data } = await setup();
    const opened = start(['--lan-http', at(lan)]);
    await opened.waitForOutput(/Devices with a token/);
    await cli('devices', 'add', 'Tablet');
    await opened.kill('SIGTERM');
    const entry = start([]);
    await entry.waitForOutput(/Lan · /);
    expect(entry.stderr).not.toContain('Devices');
    await expect(callLan({ port: lan, cert: '' }, 'GET', '/peers')).rejects.toThrow(/ECONNREFUSED/);
    const add = await cli('devices', 'add', 'Phone');
    expect(add.code).toBe(1);
    expect(add.stderr).toMatch(/Start the workstation with --lan-http HOST:PORT/);
    expect(DeviceList.parse(JSON.parse((await cli('devices', 'list', '--json')).stdout))).toMatchObject({
      lan: null,
      devices: [{ name: 'Tablet' }],
    });
    expect((await cli('devices', 'remove', 'Tablet')).code).toBe(0);
    expect(JSON.parse(await readFile(join(data, 'devices.json'), 'utf8'))).toMatchObject({ devices: [] });
  });
});

describe('startup errors', () => {
  it('suggests --lan-http for a non-loopback --http', async () => {
    const data = await createTempDir();
    const [http = 0] = await freePorts(1);
    const entry = startEntry('headless', ['--data', data, '--http', `0.0.0.0:${http}`, '--found', 'A']);
    expect((await entry.ended).code).toBe(1);
    expect(entry.stderr).toMatch(
      /^printraft: The web interface and REST API listen on 127\.0\.0\.1, .* --lan-http HOST:PORT .*\.\n$/,
    );
  });

  it('reports a busy port and creates no shop', async () => {
    const { start, lan, data } = await setup();
    const other = await setup();
    await other.start(['--lan-http', at(lan)]).waitForOutput(/Devices with a token/);
    const entry = start(['--lan-http', at(lan)]);
    expect((await entry.ended).code).toBe(1);
    expect(entry.stderr).toBe(
      `printraft: Port ${lan} on 127.0.0.1 is in use by another program; choose another with --lan-http HOST:PORT.\n`,
    );
    await expect(stat(join(data, 'shop.json'))).rejects.toThrow(/ENOENT/);
  });

  it('fails on a corrupt device list only if --lan-http is set', async () => {
    const { start, lan, data, cli, http } = await setup();
    await writeFile(join(data, 'devices.json'), '{"format":1}');
    const entry = start(['--lan-http', at(lan)]);
    expect((await entry.ended).code).toBe(1);
    expect(entry.stderr).toMatch(/^printraft: .*devices\.json.* is damaged.*\.\n$/);
    await start([]).waitForOutput(/Lan · /);
    await until('an answer', async () => (await fetch(`http://${at(http)}/api/v1/jobs`)).ok);
    const list = await cli('devices', 'list');
    expect(list.code).toBe(3);
    expect(list.stderr).toMatch(/is damaged: restore it from a backup/);
  });

  it('rejects an invalid PRINTRAFT_LAN_HTTP', async () => {
    const { start } = await setup();
    const entry = start([], { PRINTRAFT_LAN_HTTP: 'yes' });
    expect((await entry.ended).code).toBe(1);
    expect(entry.stderr).toMatch(/^printraft: PRINTRAFT_LAN_HTTP must be PORT or HOST:PORT/);
  });
});
