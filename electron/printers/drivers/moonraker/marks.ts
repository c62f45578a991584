/** What tells apart printers whose SD cards were cloned, and so have the same instance id. */
import type { z } from 'zod';
import type { Marks } from '#shared/domain/machines/schema.ts';
import type { KlipperInfo, SystemInfo } from './messages.ts';

/** Only an address that a manufacturer assigned. Containers and some boards make up a new one at each start. */
const UNIVERSAL_MAC = /^(?!00:00:00)[\da-f][048c](:[\da-f]{2}){5}$/;

export function marksOf(
  klipper: z.output<typeof KlipperInfo> | null,
  system: z.output<typeof SystemInfo> | null,
): Marks {
  const serial = system?.cpu_info?.serial_number ?? '';
  return {
    name: klipper?.hostname ?? null,
    board: /^0*$/.test(serial) ? null : serial,
    macs: Object.values(system?.network ?? {})
      .map(({ mac_address }) => mac_address?.toLowerCase() ?? '')
      .filter((mac) => UNIVERSAL_MAC.test(mac))
      .slice(0, 4),
    instance: klipper?.config_file ?? null,
  };
}
