import { chmod, mkdir, mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { testLogger } from '../../logging/testing/test-logger.ts';
import { AddDeviceError, DevicesError, isTokenShaped, openDeviceStore } from './devices.ts';

let directory: string;
let file: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'printraft-devices-'));
  file = join(directory, 'devices.json');
  onTestFinished(() => rm(directory, { recursive: true, force: true }));
});

const NOON = Date.parse('2026-11-26T12:00:00Z');
const DAY = 24 * 60 * 60 * 1000;
const logged: string[] = [];
async function open(now = () => NOON) {
  const devices = await openDeviceStore(directory, testLogger(logged), now);
  // `find` writes in the background, which must finish before the folder is removed.
  onTestFinished(devices.settled);
  return devices;
}
const modeOf = async (path: string) => (await stat(path)).mode & 0o777;

describe('DeviceStore', () => {
  it('finds a device by token across restarts without storing the token', async () => {
    const devices = await open();
    const { device, token } = await devices.add('Tablet');
    expect(isTokenShaped(token)).toBe(true);
    expect(Buffer.from(token, 'base64url')).toHaveLength(32);
    expect(devices.find(token)).toMatchObject({ id: device.id, name: 'Tablet' });
    await devices.settled();
    const reopened = await open();
    expect(reopened.find(token)).toMatchObject({ id: device.id, createdAt: NOON });
    const text = await readFile(file, 'utf8');
    for (const form of ['utf8', 'base64', 'hex'] as const)
      expect(text).not.toContain(Buffer.from(token).toString(form));
    expect(text).not.toContain(Buffer.from(token, 'base64url').toString('hex'));
  });

  it('returns null for any other token', async () => {
    const devices = await open();
    const { token } = await devices.add('Tablet');
    const other = token.startsWith('A') ? `B${token.slice(1)}` : `A${token.slice(1)}`;
    for (const wrong of [
      '',
      other,
      token.slice(1),
      `${token}=`,
      ` ${token}`,
      token.toUpperCase(),
      '\u{1f5a8}',
    ])
      expect(devices.find(wrong), wrong).toBeNull();
  });

  it('removes a device durably and notifies listeners', async () => {
    const devices = await open();
    const removed: string[] = [];
    devices.watchRemoved((id) => removed.push(id));
    const { device, token } = await devices.add('Tablet');
    const phone = await devices.add('Phone');
    expect(await devices.remove('TABLET')).toBe(true);
    expect(removed).toEqual([device.id]);
    expect(devices.find(token)).toBeNull();
    expect(await devices.remove('Tablet')).toBe(false);
    const reopened = await open();
    expect(reopened.find(token)).toBeNull();
    expect(reopened.find(phone.token)).toMatchObject({ name: 'Phone' });
  });

  it('rejects duplicate names', async () => {
    const devices = await open();
    await devices.add('Büro 1');
    for (const name of ['Büro 1', 'BÜRO 1', 'Bu\u0308ro 1', 'Büro １'])
      await expect(devices.add(name)).rejects.toBeInstanceOf(AddDeviceError);
    // Also when added concurrently.
    const twice = await Promise.allSettled([devices.add('Shed'), devices.add('shed')]);
    expect(twice.map(({ status }) => status)).toEqual(['fulfilled', 'rejected']);
    expect(devices.list().map(({ name }) => name)).toEqual(['Büro 1', 'Shed']);
  });

  it('records the last-used date, writing once a day', async () => {
    let time = NOON;
    const devices = await open(() => time);
    const { token } = await devices.add('Tablet');
    expect(devices.list()[0]?.lastUsedDay).toBeNull();
    devices.find(token);
    await devices.settled();
    const first = await readFile(file, 'utf8');
    time += 1000;
    devices.find(token);
    await devices.settled();
    expect(await readFile(file, 'utf8')).toBe(first);
    time += DAY;
    devices.find(token);
    await devices.settled();
    expect((await open()).list()[0]?.lastUsedDay).toBe('2026-11-27');
  });

  it('does not restore a device that is used during its removal', async () => {
    const devices = await open();
    const { token } = await devices.add('Tablet');
    const removing = devices.remove('Tablet');
    devices.find(token);
    await removing;
    await devices.settled();
    expect(devices.find(token)).toBeNull();
    expect((await open()).list()).toEqual([]);
  });

  it('allows at most 256 devices', async () => {
    const device = (n: number) => ({
      id: n.toString(16).padStart(16, '0'),
      name: `Device ${n}`,
      sha256: n.toString(16).padStart(64, '0'),
      createdAt: NOON,
      lastUsedDay: null,
    });
    const all = Array.from({ length: 256 }, (_, n) => device(n));
    await writeFile(file, JSON.stringify({ format: 1, devices: all }));
    const devices = await open();
    expect(devices.list()).toHaveLength(256);
    await expect(devices.add('One more')).rejects.toThrow(/256 devices/);
  });
});

describe('devices.json', () => {
  it('is restricted to its owner, even after being restored with other permissions', async () => {
    await (await open()).add('Tablet');
    expect(await modeOf(file)).toBe(0o600);
    await chmod(file, 0o644);
    // Left over from an interrupted write.
    await writeFile(`${file}.tmp`, 'x', { mode: 0o666 });
    const devices = await open();
    expect(await modeOf(file)).toBe(0o600);
    await devices.add('Phone');
    expect(await modeOf(file)).toBe(0o600);
  });

  it.each([
    ['not JSON', '{', /cannot be read/],
    ['the wrong shape', '{"format":1,"devices":[{"id":"x"}]}', /is damaged: restore it from a backup/],
    ['extended with unknown fields', '{"format":1,"devices":[],"more":1}', /is damaged/],
    ['from a newer version', '{"format":2,"devices":[]}', /newer version of PrintRaft: please update/],
  ])('is rejected and left untouched if it is %s', async (_label, text, message) => {
    await writeFile(file, text);
    const opening = open();
    await expect(opening).rejects.toBeInstanceOf(DevicesError);
    await expect(opening).rejects.toThrow(message);
    expect(await readFile(file, 'utf8')).toBe(text);
  });

  it('changes nothing if the write fails', async () => {
    const devices = await open();
    const { token } = await devices.add('Tablet');
    // A directory blocks the temporary file.
    await mkdir(`${file}.tmp`);
    await expect(devices.remove('Tablet')).rejects.toBeInstanceOf(DevicesError);
    await expect(devices.add('Phone')).rejects.toThrow(/nothing was changed/);
    expect(devices.find(token)).toMatchObject({ name: 'Tablet' });
    expect(devices.list()).toHaveLength(1);
    await rm(`${file}.tmp`, { recursive: true });
    expect(await devices.remove('Tablet')).toBe(true);
  });
});
