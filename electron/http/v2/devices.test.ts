/** `/api/v2/devices` on loopback. lan/attacks.test.ts checks that it is absent from the LAN server. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { testLogger } from '../../logging/testing/test-logger.ts';
import { DeviceAdded, DeviceList, type LanDoor } from '../../../shared/contract/devices.ts';
import { Problem } from '../../../shared/contract/problem.ts';
import { createSolo } from '../../testing/solo.ts';
import { type Devices, DevicesError, openDevices } from '../lan/devices.ts';
import { startHttp } from '../server.ts';
import { createRoom } from '../concurrency-limit.ts';

const DOOR: LanDoor = {
  origins: ['https://192.168.1.5:5443', 'https://cnc-pc.local:5443'],
  fingerprint: 'AB:CD',
};

let devices: Devices;
let lan: LanDoor | null;
let failure: DevicesError | null;
let url: string;
beforeEach(async () => {
  const directory = await mkdtemp(join(tmpdir(), 'printraft-devices-'));
  const log = testLogger();
  devices = await openDevices(directory, log);
  lan = DOOR;
  failure = null;
  const desk = {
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
    consoleDirectory: null,
    build: 'test',
    devices: desk,
    imports: createRoom(),
    log,
  });
  url = `http://127.0.0.1:${http.address.port}`;
  onTestFinished(async () => {
    await http.close();
    await rm(directory, { recursive: true });
  });
});

async function ask(method: string, path = '', body?: unknown) {
  const answer = await fetch(`${url}/api/v2/devices${path}`, {
    method,
    ...(body === undefined
      ? {}
      : { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }),
  });
  const json: unknown = await answer.json();
  return {
    status: answer.status,
    json,
    type: answer.headers.get('content-type'),
    cache: answer.headers.get('cache-control'),
  };
}

/** Expects RFC 9457 problem details with the given status and detail. */
async function expectProblem(answer: ReturnType<typeof ask>, status: number, detail: RegExp): Promise<void> {
  const { status: told, json, type, cache } = await answer;
  expect(type).toBe('application/problem+json; charset=utf-8');
  expect(cache).toBe('no-store');
  expect(Problem.parse(json)).toMatchObject({
    type: 'about:blank',
    status,
    detail: expect.stringMatching(detail) as string,
  });
  expect(told).toBe(status);
}

describe("device routes", () => {
  it("adds, lists and removes a device, returning its token only once", async () => {
    const added = await ask('POST', '', { name: ' Tablet ' });
    expect(added).toMatchObject({ status: 201, cache: 'no-store' });
    const { device, token, url: address, lan: door } = DeviceAdded.parse(added.json);
    expect(device).toMatchObject({ name: 'Tablet', lastUsedDay: null });
    expect(address).toBe(`https://192.168.1.5:5443/#token=${token}`);
    expect(door).toEqual(DOOR);
    expect(devices.find(token)?.id).toBe(device.id);

    const listed = await ask('GET');
    expect(DeviceList.parse(listed.json)).toMatchObject({ lan: DOOR, devices: [{ name: 'Tablet' }] });
    expect(JSON.stringify(listed.json)).not.toContain(token);
    expect(await ask('DELETE', '/tablet')).toMatchObject({ status: 200, json: { removed: 'tablet' } });
    expect(devices.find(token)).toBeNull();
  });

  it("removes a device whose name contains percent signs and slashes", async () => {
    const name = 'Büro 1/2 100 %?#';
    expect((await ask('POST', '', { name })).status).toBe(201);
    expect((await ask('DELETE', `/${encodeURIComponent(name)}`)).status).toBe(200);
  });
});

describe("errors", () => {
  it.each([
    ['no name', {}, /name/],
    ['an empty name', { name: '  ' }, /name: must not be empty/],
    ['a long name', { name: 'x'.repeat(10_000) }, /name: must be at most 80 characters/],
    ['a name with terminal escapes', { name: '\u001b[2J' }, /control characters/],
    ['an unknown field', { name: 'x', token: 'mine' }, /token/],
    ['a non-object body', [], /Body/],
  ])("returns 400 for %s", async (_what, body, reason) => {
    await expectProblem(ask('POST', '', body), 400, reason);
    expect(devices.list()).toEqual([]);
  });

  it("rejects a duplicate name, an unknown name and an unsupported method", async () => {
    await ask('POST', '', { name: 'Tablet' });
    await expectProblem(ask('POST', '', { name: 'TABLET' }), 409, /named TABLET already/);
    await expectProblem(ask('DELETE', '/Phone'), 404, /Device Phone not found/);
    await expectProblem(ask('PUT', '', {}), 405, /Allowed methods: GET, HEAD, POST/);
  });

  it("rejects adding but allows removing while LAN access is off", async () => {
    await ask('POST', '', { name: 'Tablet' });
    lan = null;
    await expectProblem(ask('POST', '', { name: 'Phone' }), 409, /--lan-http HOST:PORT/);
    expect((await ask('GET')).json).toMatchObject({ lan: null, devices: [{ name: 'Tablet' }] });
    expect((await ask('DELETE', '/Tablet')).status).toBe(200);
  });

  it("returns 503 if the device list is corrupt", async () => {
    failure = new DevicesError('devices.json is damaged.');
    for (const answer of [ask('GET'), ask('POST', '', { name: 'Tablet' }), ask('DELETE', '/Tablet')])
      await expectProblem(answer, 503, /devices\.json is damaged/);
    expect((await fetch(`${url}/api/v2/devices`)).headers.get('retry-after')).toBe('60');
  });

  it("returns 403 for cross-origin requests", async () => {
    const answer = await fetch(`${url}/api/v2/devices`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', origin: 'http://evil.example' },
      body: JSON.stringify({ name: 'Mine' }),
    });
    expect(answer.status).toBe(403);
    expect(devices.list()).toEqual([]);
  });
});
