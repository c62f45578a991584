import { z } from 'zod';
import { readJson } from '../../../platform/json.ts';
import type { Discovery } from '../discovery.ts';
import { Text } from '../fields.ts';
import { Serial } from './messages.ts';

export const DISCOVERY_PORT = 52_700;
export const DISCOVERY_QUERY = JSON.stringify({ id: 0, method: 7000 });

const Answer = z.object({
  result: z.object({ sn: Serial, host_name: Text, lan_status: z.coerce.number().catch(1) }),
});

/** Returns undefined for anything but a printer's answer to the query. */
export const readAnnouncement = (bytes: Buffer) => Answer.safeParse(readJson(bytes)).data?.result;

function read(bytes: Buffer, sender: string) {
  const printer = readAnnouncement(bytes);
  return printer ? { url: `mqtt://${sender}`, name: printer.host_name ?? '', serial: printer.sn } : null;
}

export const elegooMqttDiscovery: Discovery = {
  udp: [{ port: DISCOVERY_PORT, query: DISCOVERY_QUERY, read }],
};
