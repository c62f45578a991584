/** Tests LAN HTTPS with real processes, the CLI and certificate verification. */
import { readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { X509Certificate } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { LanStatus } from '#shared/contract/lan.ts';
import { runCli } from '../../cli/testing/run-cli.ts';
import { addPrinterWithRetry } from '../support/add-printer.ts';
import { freePorts } from '../support/free-ports.ts';
import { callLan } from '../support/lan-server.ts';
import { createTempDir, startEntry } from '../support/fixtures.ts';

const at = (port: number) => `127.0.0.1:${port}`;

/** A data directory and ports for one workstation, which can be started repeatedly. */
async function setup() {
  const data = await createTempDir();
  const [http, peerPort, lan] = (await freePorts(3)) as [number, number, number];
  const baseArgs = ['--data', data, '--http', at(http), '--link', at(peerPort)];
  const start = (args: readonly string[], env: Readonly<Record<string, string>> = {}) =>
    startEntry('headless', [...baseArgs, '--create', 'Lan', ...args], { env });
  const ready = async (...args: Parameters<typeof start>) => {
    const entry = start(...args);
    await addPrinterWithRetry(`http://${at(http)}`, 'P1');
    return entry;
  };
  const cli = (line: string) => runCli(at(http), line.split(' '));
  const status = async () => LanStatus.parse(JSON.parse((await cli('lan --json')).stdout));
  const addToken = async () => {
    const { token } = JSON.parse((await cli('tokens add Tablet --scope admin --json')).stdout) as {
      token: string;
    };
    return { token, bearer: { authorization: `Bearer ${token}` } };
  };
  const callable = async () => {
    const { cert } = JSON.parse(await readFile(join(data, 'lan-certificate.json'), 'utf8')) as {
      cert: string;
    };
    return { port: lan, cert };
  };
  return { data, lan, start, ready, cli, status, addToken, callable };
}

describe('the saved setting', () => {
  it('accepts a token until it is revoked, across restarts', async () => {
    const { data, lan, ready, cli, status, addToken, callable } = await setup();
    const first = await ready([]);
    expect(await status()).toMatchObject({ enabled: false, endpoint: null });
    const { stdout } = await cli(`lan on --port ${lan}`);
    const server = await callable();
    expect(stdout).toContain(new X509Certificate(server.cert).fingerprint256);
    const { token, bearer } = await addToken();
    const get = async (path: string, headers = {}) => (await callLan(server, 'GET', path, headers)).status;
    for (const path of ['/peers', '/metrics'])
      expect([await get(path), await get(path, bearer)]).toEqual([401, 200]);
    expect((await stat(join(data, 'lan-certificate.json'))).mode & 0o777).toBe(0o600);
    expect(await first.kill('SIGTERM')).toEqual({ code: 0, signal: null });

    const second = await ready([]);
    expect(await get('/peers', bearer)).toBe(200);
    await cli('tokens revoke tablet');
    expect(await get('/peers', bearer)).toBe(401);
    for (const entry of [first, second]) expect(entry.stdout + entry.stderr).not.toContain(token);
  });

  it('can be turned off from the LAN, and stays off', async () => {
    const { lan, ready, cli, status, addToken, callable } = await setup();
    const first = await ready([]);
    await cli(`lan on --port ${lan}`);
    const headers = { ...(await addToken()).bearer, 'content-type': 'application/json' };
    await expect(
      callLan(await callable(), 'PUT', '/api/v2/lan', headers, '{"enabled":false}'),
    ).rejects.toThrow();
    expect(await status()).toMatchObject({ enabled: false, port: lan });
    await first.kill();
    await ready([]);
    await expect(callLan(await callable(), 'GET', '/peers')).rejects.toThrow(/ECONNREFUSED/);
  });

  it('does not keep the workstation from starting if the file is damaged or the port is busy', async () => {
    const { data, lan, ready, cli, status } = await setup();
    await writeFile(join(data, 'lan.json'), '{"format":1');
    const first = await ready([]);
    await first.waitForOutput(/lan.json, so LAN access is off/);
    await cli(`lan on --port ${lan}`);
    await first.kill();

    const other = await (await setup()).ready(['--lan-http', String(lan)]);
    await ready([]);
    expect(await status()).toMatchObject({ enabled: true, endpoint: null, error: { code: 'portInUse' } });
    await other.kill();
    expect((await cli('lan on')).stdout).toContain('LAN access is on.');
  });

  it('is overridden for one run by PRINTRAFT_LAN_HTTP, which ignores --no-auth', async () => {
    const { lan, ready, cli, status, callable } = await setup();
    const first = await ready(['--no-auth'], { PRINTRAFT_LAN_HTTP: at(lan) });
    expect(await status()).toMatchObject({ overridden: true, endpoint: { origins: [`https://${at(lan)}`] } });
    expect((await cli('lan off')).stderr).toContain('is set by --lan-http');
    expect((await callLan(await callable(), 'GET', '/api/v2/printers')).status).toBe(401);
    await first.kill();
    await ready([]);
    expect(await status()).toMatchObject({ enabled: false, overridden: false });
  });
});

describe('startup errors', () => {
  it('suggests --lan-http for a non-loopback --http', async () => {
    const data = await createTempDir();
    const [http = 0] = await freePorts(1);
    const entry = startEntry('headless', ['--data', data, '--http', `0.0.0.0:${http}`, '--create', 'A']);
    expect((await entry.ended).code).toBe(1);
    expect(entry.stderr).toMatch(
      /^printraft: The web interface and REST API listen on 127\.0\.0\.1, .* --lan-http HOST:PORT .*\.\n$/,
    );
  });

  it('reports a busy port and creates no shop', async () => {
    const { start, lan, data } = await setup();
    const other = await setup();
    await other.start(['--lan-http', at(lan)]).waitForOutput(/LAN access is on/);
    const entry = start(['--lan-http', at(lan)]);
    expect((await entry.ended).code).toBe(1);
    expect(entry.stderr).toBe(
      `printraft: Port ${lan} on 127.0.0.1 is in use by another program; choose another with --lan-http HOST:PORT.\n`,
    );
    await expect(stat(join(data, 'shop.json'))).rejects.toThrow(/ENOENT/);
  });

  it('rejects an invalid PRINTRAFT_LAN_HTTP', async () => {
    const { start } = await setup();
    const entry = start([], { PRINTRAFT_LAN_HTTP: 'yes' });
    expect((await entry.ended).code).toBe(1);
    expect(entry.stderr).toMatch(/^printraft: PRINTRAFT_LAN_HTTP must be PORT or HOST:PORT/);
  });
});
