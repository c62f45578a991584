/** `/api/v2/devices` manages LAN access. It is served on loopback only. */
import { z } from 'zod';
import {
  type DeviceAdded,
  DeviceName,
  type DeviceList,
  type LanEndpoint,
  NewDevice,
} from '../../../shared/contract/devices.ts';
import type { ZodApp } from '../plugins/validation.ts';
import { AddDeviceError, type DeviceStore, DevicesError } from '../lan/devices.ts';
import { HttpError } from '../errors.ts';

export type DeviceContext = Readonly<{
  /** Throws `DevicesError` if the list cannot be read. */
  devices: () => DeviceStore;
  /** Returns the LAN endpoint, or null if LAN access is off. */
  lan: () => LanEndpoint | null;
}>;

const PATH = '/api/v2/devices';
const DeviceParams = z.object({ name: DeviceName });

export function registerDevices(app: ZodApp, { devices, lan }: DeviceContext): void {
  app.get(PATH, (_request, reply): DeviceList => {
    reply.header('cache-control', 'no-store');
    return { lan: lan(), devices: [...requireStore(devices).list()] };
  });

  app.post(PATH, { schema: { body: NewDevice } }, async (request, reply): Promise<DeviceAdded> => {
    const { name } = request.body;
    const endpoint = lan();
    if (endpoint === null) {
      throw new HttpError(
        409,
        'LAN access is off. Start the workstation with --lan-http HOST:PORT, then add devices.',
      );
    }
    const { device, token } = await requireStore(devices).add(name).catch(throwHttpError);
    reply.code(201).header('cache-control', 'no-store');
    // In the fragment, the token never reaches a server or a log.
    return { device, token, url: `${endpoint.origins[0] ?? ''}/#token=${token}`, lan: endpoint };
  });

  app.delete(`${PATH}/:name`, { schema: { params: DeviceParams } }, async (request, reply) => {
    const { name } = request.params;
    if (!(await requireStore(devices).remove(name).catch(throwHttpError))) {
      throw new HttpError(404, `Device ${name} not found.`);
    }
    reply.header('cache-control', 'no-store');
    return { removed: name };
  });
}

function requireStore(devices: () => DeviceStore): DeviceStore {
  try {
    return devices();
  } catch (cause) {
    return throwHttpError(cause);
  }
}

function throwHttpError(cause: unknown): never {
  if (cause instanceof AddDeviceError) throw new HttpError(409, cause.message);
  if (cause instanceof DevicesError) throw new HttpError(503, cause.message, { 'retry-after': '60' });
  throw cause;
}
