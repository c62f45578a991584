/**
 * The devices allowed to use this workstation over the LAN, stored in `devices.json`. Only token hashes are
 * stored. Tokens are long and random, so plain SHA-256 is as good as a slow hash.
 */
import { SystemError, errorDetail } from '../../../shared/contract/system-errors.ts';
import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import { chmod } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import type { Logger } from '../../logging/logger.ts';
import type { DeviceRow } from '../../../shared/contract/devices.ts';
import { readTextFile, SECRET_MODE, writeAtomically } from '../../storage/files.ts';

const FORMAT = 1;
const TOKEN_BYTES = 32;
/** Token lookup is linear in the number of devices. */
const MAX_DEVICES = 256;

const Day = z.string().regex(/^\d{4}-\d\d-\d\d$/);
const StoredDevice = z.strictObject({
  id: z.string().regex(/^[0-9a-f]{16}$/),
  name: z.string().min(1).max(80),
  sha256: z.string().regex(/^[0-9a-f]{64}$/),
  createdAt: z.number(),
  lastUsedDay: Day.nullable(),
});
const DevicesFile = z.strictObject({
  format: z.literal(FORMAT),
  devices: z.array(StoredDevice).max(MAX_DEVICES),
});
type StoredDevice = z.output<typeof StoredDevice>;

/** The device list cannot be read or written. The message is user-facing. */
export class DevicesError extends SystemError {
  override readonly name = 'DevicesError';
}

/** A device cannot be added. The message is user-facing. */
export class AddDeviceError extends Error {
  override readonly name = 'AddDeviceError';
}

export type DeviceStore = Readonly<{
  /** Oldest first. */
  list: () => readonly DeviceRow[];
  /**
   * Durably adds a device and returns its token, which cannot be retrieved later. Rejects with
   * `AddDeviceError` (duplicate name, limit reached) or `DevicesError`.
   */
  add: (name: string) => Promise<Readonly<{ device: DeviceRow; token: string }>>;
  /**
   * Resolves with true once the token is durably revoked, or false if the name is unknown. Rejects with
   * `DevicesError`.
   */
  remove: (name: string) => Promise<boolean>;
  /** Returns the token's device, or null, and updates its last-used date. */
  find: (token: string) => DeviceRow | null;
  /** Calls `listener` with the ID of each removed device. Returns an unsubscribe function. */
  watchRemoved: (listener: (id: string) => void) => () => void;
  /** Resolves once pending writes have finished. */
  settled: () => Promise<void>;
}>;

/** A token is 256 bits, encoded as 43 base64url characters. */
export const isTokenShaped = (text: string): boolean => /^[A-Za-z0-9_-]{43}$/.test(text);

export const hashToken = (token: string): Buffer => createHash('sha256').update(token, 'utf8').digest();

/** Loads the list, if any. Rejects with `DevicesError` if it is corrupt or from a newer version. */
export async function openDeviceStore(
  directory: string,
  log: Logger,
  now: () => number = Date.now,
): Promise<DeviceStore> {
  const path = join(directory, 'devices.json');
  let devices = await read(path);
  let queue: Promise<unknown> = Promise.resolve();
  const listeners = new Set<(id: string) => void>();

  /** Serialises changes and applies each only after it has been written. */
  const change = <T>(plan: () => Readonly<{ next: readonly StoredDevice[]; result: T }>): Promise<T> => {
    const done = queue.then(async () => {
      const { next, result } = plan();
      await write(path, next);
      devices = next;
      return result;
    });
    queue = done.catch(() => undefined);
    return done;
  };

  const markUsed = (id: string, today: string): void => {
    const stamp = (stored: StoredDevice): StoredDevice =>
      stored.id === id ? { ...stored, lastUsedDay: today } : stored;
    devices = devices.map(stamp);
    change(() => ({ next: devices.map(stamp), result: undefined })).catch((cause: unknown) =>
      log.warn({ err: cause }, "Could not save a device's last-seen date."),
    );
  };

  return {
    list: () => devices.map(toRow),
    add: (name) =>
      change(() => {
        if (devices.some((stored) => sameName(stored.name, name))) {
          throw new AddDeviceError(`A device named ${name} already exists. Remove it first.`);
        }
        if (devices.length >= MAX_DEVICES) {
          throw new AddDeviceError(`The limit of ${MAX_DEVICES} devices has been reached.`);
        }
        const token = randomBytes(TOKEN_BYTES).toString('base64url');
        const device: StoredDevice = {
          id: randomBytes(8).toString('hex'),
          name,
          sha256: hashToken(token).toString('hex'),
          createdAt: now(),
          lastUsedDay: null,
        };
        return { next: [...devices, device], result: { device: toRow(device), token } };
      }),
    remove: async (name) => {
      const revoked = await change(() => {
        const removed = devices.filter((stored) => sameName(stored.name, name));
        return { next: devices.filter((stored) => !removed.includes(stored)), result: removed };
      });
      for (const { id } of revoked) for (const listener of [...listeners]) listener(id);
      return revoked.length > 0;
    },
    find: (token) => {
      const digest = hashToken(token);
      let found: StoredDevice | null = null;
      // No early exit, to avoid a timing leak.
      for (const stored of devices) {
        if (timingSafeEqual(Buffer.from(stored.sha256, 'hex'), digest)) found = stored;
      }
      if (found === null) return null;
      const today = new Date(now()).toISOString().slice(0, 10);
      if (found.lastUsedDay !== today) markUsed(found.id, today);
      return toRow(found);
    },
    watchRemoved: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    settled: async () => {
      await queue;
    },
  };
}

const toRow = ({ id, name, createdAt, lastUsedDay }: StoredDevice): DeviceRow => ({
  id,
  name,
  createdAt,
  lastUsedDay,
});

/** Ignores case and Unicode compatibility differences. */
function sameName(a: string, b: string): boolean {
  const normalise = (name: string) => name.normalize('NFKC').toLowerCase();
  return normalise(a) === normalise(b);
}

async function read(path: string): Promise<readonly StoredDevice[]> {
  let value: unknown;
  try {
    const text = await readTextFile(path);
    if (text === null) return [];
    // A restored backup may have looser permissions.
    if (process.platform !== 'win32') await chmod(path, SECRET_MODE);
    value = JSON.parse(text);
  } catch (cause) {
    throw new DevicesError(errorDetail('devicesUnreadable', { path }), { cause });
  }
  const header = z.object({ format: z.number() }).safeParse(value);
  if (header.success && header.data.format > FORMAT) {
    throw new DevicesError(errorDetail('newerOwnFile', { path }));
  }
  const parsed = DevicesFile.safeParse(value);
  if (!parsed.success) {
    throw new DevicesError(errorDetail('devicesDamaged', { path }), { cause: parsed.error });
  }
  return parsed.data.devices;
}

async function write(path: string, devices: readonly StoredDevice[]): Promise<void> {
  try {
    await writeAtomically(path, `${JSON.stringify({ format: FORMAT, devices }, null, 2)}\n`, SECRET_MODE);
  } catch (cause) {
    throw new DevicesError(errorDetail('devicesUnwritable', { path }), { cause });
  }
}
