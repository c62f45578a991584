/** Moonraker's `[power]` devices. They measure nothing, and work while Klipper is down. */
import { z } from 'zod';
import { DriverError } from '../../drivers/driver.ts';
import { HttpClient, parseJson } from '../../drivers/http.ts';
import { underAcceptedHost } from '../../drivers/moonraker/host-name.ts';
import { marksOf } from '../../drivers/moonraker/marks.ts';
import { DatabaseItem, PowerDevices, SystemInfo } from '../../drivers/moonraker/messages.ts';
import { optional } from '../../drivers/moonraker/watch.ts';
import type { PlugClient, PlugOptions } from './plug.ts';

const States = z.object({ result: z.record(z.string(), z.string()) });

/** A device may also be in `init` or `error`. */
const readState = (status: string | null | undefined) =>
  status === 'on' ? true : status === 'off' ? false : null;

export function connectMoonrakerPower(options: PlugOptions): PlugClient {
  const headers: Record<string, string> = options.secret === '' ? {} : { 'X-Api-Key': options.secret };
  const clients = new Map<string, HttpClient>();
  /** The client that the last read used. */
  let http = new HttpClient(options, headers);
  clients.set(options.url, http);
  const pathOf = (device: string) => `/machine/device_power/device?device=${encodeURIComponent(device)}`;

  /** A cloned SD card has the same instance id, so the hardware counts too. */
  async function identify(url: string): Promise<string> {
    http = clients.get(url) ?? new HttpClient({ ...options, url }, headers);
    clients.set(url, http);
    const { board, macs } = marksOf(null, await http.get('/machine/system_info', SystemInfo));
    const instance = await optional(
      http,
      '/server/database/item?namespace=moonraker&key=instance_id',
      DatabaseItem,
    );
    const identity = [instance?.value, board ?? macs.toSorted()[0]].filter(Boolean).join(' ');
    if (identity === '') throw new DriverError('badResponse');
    return identity;
  }

  return {
    async read(channel) {
      const identity = await underAcceptedHost(options, identify);
      if (identity !== (options.identity ?? identity)) throw new DriverError('identityChanged');
      const list = await http.request('GET', '/machine/device_power/devices');
      // Without a `[power]` section, the route does not exist.
      const devices = list.status === 404 ? [] : parseJson(http.check(list).body, PowerDevices).devices;
      // The list has cached states. Moonraker notices manual switching only when it is asked about that device.
      const fresh = devices.some(({ device }) => device === channel)
        ? (await http.get(pathOf(channel ?? ''), States)).result
        : {};
      const relays = devices.map(({ device, status }) => ({
        channel: device,
        on: readState(fresh[device] ?? status),
        watts: null,
        counterWh: null,
      }));
      return { identity, relays };
    },
    async set(channel, on, maySend) {
      const response = await http.request('POST', `${pathOf(channel)}&action=${on ? 'on' : 'off'}`, {
        maySend,
      });
      if (readState(parseJson(http.check(response).body, States).result[channel]) !== on)
        throw new DriverError('refused');
    },
  };
}
