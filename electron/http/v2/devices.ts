/** `/api/v2/devices` manages LAN access. It is served on loopback only. */
import { z } from 'zod';
import {
  type DeviceAdded,
  DeviceName,
  type DeviceList,
  type LanDoor,
  NewDevice,
} from '../../../shared/contract/devices.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { DeviceRefused, type Devices, DevicesError } from '../lan/devices.ts';
import { Refused } from '../errors.ts';

export type DeviceDesk = Readonly<{
  /** Throws `DevicesError` if the list cannot be read. */
  devices: () => Devices;
  /** Returns the LAN endpoint, or null if LAN access is off. */
  lan: () => LanDoor | null;
}>;

const PATH = '/api/v2/devices';
const OneDevice = z.object({ name: DeviceName });

export function registerDevices(app: ZodApp, { devices, lan }: DeviceDesk): void {
  app.get(PATH, (_request, reply): DeviceList => {
    reply.header('cache-control', 'no-store');
    return { lan: lan(), devices: [...orRefuse(devices).list()] };
  });

  app.post(PATH, { schema: { body: NewDevice } }, async (request, reply): Promise<DeviceAdded> => {
    const { name } = request.body;
    const door = lan();
    if (door === null) {
      throw new Refused(
        409,
        'LAN access is off. Start the workstation with --lan-http HOST:PORT, then add devices.',
      );
    }
    const { device, token } = await orRefuse(devices).add(name).catch(refuse);
    reply.code(201).header('cache-control', 'no-store');
    // In the fragment, the token never reaches a server or a log.
    return { device, token, url: `${door.origins[0] ?? ''}/#token=${token}`, lan: door };
  });

  app.delete(`${PATH}/:name`, { schema: { params: OneDevice } }, async (request, reply) => {
    const { name } = request.params;
    if (!(await orRefuse(devices).remove(name).catch(refuse))) {
      throw new Refused(404, `Device ${name} not found.`);
    }
    reply.header('cache-control', 'no-store');
    return { removed: name };
  });
}

function orRefuse(devices: () => Devices): Devices {
  try {
    return devices();
  } catch (cause) {
    return refuse(cause);
  }
}

function refuse(cause: unknown): never {
  if (cause instanceof DeviceRefused) throw new Refused(409, cause.message);
  if (cause instanceof DevicesError) throw new Refused(503, cause.message, { 'retry-after': '60' });
  throw cause;
}
