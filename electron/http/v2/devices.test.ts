/** `/api/v2/devices` on loopback. lan/attacks.test.ts checks that it is absent from the LAN server. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { testLogger } from '../../logging/testing/test-logger.ts';
import { DeviceAdded, DeviceList, type LanEndpoint } from '../../../shared/contract/devices.ts';
import { Problem } from '../../../shared/contract/problem.ts';
import { createSolo } from '../../test/support/solo.ts';
import { type DeviceStore, DevicesError, openDeviceStore } from '../lan/devices.ts';
import { startHttp } from '../server.ts';
import { createConcurrencyLimit } from '../concurrency-limit.ts';

const ENDPOINT: LanEndpoint = {
  origins: ['https://192.168.1.5:5443', 'https://cnc-pc.local:5443'],
  fingerprint: 'AB:CD',
};

let devices: DeviceStore;
let lan: LanEndpoint | null;
let failure: DevicesError | null;
let url: string;
beforeEach(async () => {
  const directory = await mkdtemp(join(tmpdir(), 'printraft-devices-'));
  const log = testLogger();
  devices = await openDeviceStore(directory, log);
  lan = ENDPOINT;
  failure = null;
  const deviceContext = {
    devices: () => {
      if (failure !== null) throw failure;
      return devices;
    },
    lan: () => lan,
  };
  const http = await startHttp({
    workstation: createSolo(),
    host: '127.0.0.1',
    port: 0,
    uiDirectory: null,
    build: 'test',
    devices: deviceContext,
    imports: createConcurrencyLimit(),
    log,
  });
  url = `http://127.0.0.1:${http.address.port}`;
  onTestFinished(async () => {
    await http.close();
    await rm(directory, { recursive: true });
  });
});

async function request(method: string, path = '', body?: unknown) {
  const response = await fetch(`${url}/api/v2/devices${path}`, {
    method,
    ...(body === undefined
      ? {}
      : { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }),
  });
  const json: unknown = await response.json();
  return {
    status: response.status,
    json,
    type: response.headers.get('content-type'),
    cache: response.headers.get('cache-control'),
  };
}

/** Expects RFC 9457 problem details with the given status and detail. */
async function expectProblem(
  response: ReturnType<typeof request>,
  status: number,
  detail: RegExp,
): Promise<void> {
  const { status: actualStatus, json, type, cache } = await response;
  expect(type).toBe('application/problem+json; charset=utf-8');
  expect(cache).toBe('no-store');
  expect(Problem.parse(json)).toMatchObject({
    type: 'about:blank',
    status,
    detail: expect.stringMatching(detail) as string,
  });
  expect(actualStatus).toBe(status);
}

describe('device routes', () => {
  it('adds, lists and removes a device, returning its token only once', async () => {
    const added = await request('POST', '', { name: ' Tablet ' });
    expect(added).toMatchObject({ status: 201, cache: 'no-store' });
    const { device, token, url: address, lan: endpoint } = DeviceAdded.parse(added.json);
    expect(device).toMatchObject({ name: 'Tablet', lastUsedDay: null });
    expect(address).toBe(`https://192.168.1.5:5443/#token=${token}`);
    expect(endpoint).toEqual(ENDPOINT);
    expect(devices.find(token)?.id).toBe(device.id);

    const listed = await request('GET');
    expect(DeviceList.parse(listed.json)).toMatchObject({ lan: ENDPOINT, devices: [{ name: 'Tablet' }] });
    expect(JSON.stringify(listed.json)).not.toContain(token);
    expect(await request('DELETE', '/tablet')).toMatchObject({ status: 200, json: { removed: 'tablet' } });
    expect(devices.find(token)).toBeNull();
  });

  it('removes a device whose name contains percent signs and slashes', async () => {
    const name = 'Büro 1/2 100 %?#';
    expect((await request('POST', '', { name })).status).toBe(201);
    expect((await request('DELETE', `/${encodeURIComponent(name)}`)).status).toBe(200);
  });
});

describe('errors', () => {
  it.each([
    ['no name', {}, /name/],
    ['an empty name', { name: '  ' }, /name: must not be empty/],
    ['a long name', { name: 'x'.repeat(10_000) }, /name: must be at most 80 characters/],
    ['a name with terminal escapes', { name: '\u001b[2J' }, /control characters/],
    ['an unknown field', { name: 'x', token: 'mine' }, /token/],
    ['a non-object body', [], /Body/],
  ])('returns 400 for %s', async (_label, body, reason) => {
    await expectProblem(request('POST', '', body), 400, reason);
    expect(devices.list()).toEqual([]);
  });

  it('rejects a duplicate name, an unknown name and an unsupported method', async () => {
    await request('POST', '', { name: 'Tablet' });
    await expectProblem(request('POST', '', { name: 'TABLET' }), 409, /named TABLET already/);
    await expectProblem(request('DELETE', '/Phone'), 404, /Device Phone not found/);
    await expectProblem(request('PUT', '', {}), 405, /Allowed methods: GET, HEAD, POST/);
  });

  it('rejects adding but allows removing while LAN access is off', async () => {
    await request('POST', '', { name: 'Tablet' });
    lan = null;
    await expectProblem(request('POST', '', { name: 'Phone' }), 409, /--lan-http HOST:PORT/);
    expect((await request('GET')).json).toMatchObject({ lan: null, devices: [{ name: 'Tablet' }] });
    expect((await request('DELETE', '/Tablet')).status).toBe(200);
  });

  it('returns 503 if the device list is corrupt', async () => {
    failure = new DevicesError('devices.json is damaged.');
    for (const response of [
      request('GET'),
      request('POST', '', { name: 'Tablet' }),
      request('DELETE', '/Tablet'),
    ])
      await expectProblem(response, 503, /devices\.json is damaged/);
    expect((await fetch(`${url}/api/v2/devices`)).headers.get('retry-after')).toBe('60');
  });

  it('returns 403 for cross-origin requests', async () => {
    const response = await fetch(`${url}/api/v2/devices`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', origin: 'http://evil.example' },
      body: JSON.stringify({ name: 'Mine' }),
    });
    expect(response.status).toBe(403);
    expect(devices.list()).toEqual([]);
  });
});
