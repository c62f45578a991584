import { z } from 'zod';
import { DiscoveredPrinter } from '#shared/contract/printer-discovery.ts';
import { readJson } from '../../../platform/json.ts';
import type { Discovery } from '../discovery.ts';
import { Text } from '../fields.ts';

export const SEARCH = { port: 3000, query: 'M99999' };

const Answer = z.object({
  Data: z.object({ Name: Text, MachineName: Text, MainboardID: DiscoveredPrinter.shape.serial.unwrap() }),
});

/** Resin printers speak SDCP too, with other states and another start command. */
export const isOtherModel = (model: string | null): boolean => model !== null && !/centauri/i.test(model);

export const readAnswer = (bytes: Buffer) => Answer.safeParse(readJson(bytes)).data?.Data;

function read(bytes: Buffer, sender: string) {
  const answer = readAnswer(bytes);
  if (answer === undefined || isOtherModel(answer.MachineName)) return null;
  return { url: `ws://${sender}`, name: answer.Name ?? '', serial: answer.MainboardID };
}

export const elegooSdcpDiscovery: Discovery = { udp: [{ ...SEARCH, read }] };
