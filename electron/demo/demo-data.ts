/** The demo's content: the sample history, followed by sliced files and jobs made from them. */
import { readFile } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { z } from 'zod';
import type { CommandInput } from '../../shared/domain/commands.ts';
import { SeedError } from './demo-fill.ts';
import { type Event, sampleHistory } from './sample-history.ts';

/** This path is valid from both electron/demo and dist/node. */
const SAMPLES = '../../electron/demo/samples';
const OPERATOR = 'Mira';
const UPLOAD_ATTEMPTS = 20;
const Uploaded = z.object({ id: z.string() });

/** Returns the file's id. Uploading a file again changes nothing. */
async function upload(url: string, name: string, tag: string): Promise<string> {
  const path = `${SAMPLES}/${name}`;
  const body = await readFile(new URL(path, import.meta.url));
  const target = `${url}/api/v2/files?${new URLSearchParams({ name, tag }).toString()}`;
  const headers = { 'content-type': 'application/octet-stream', operator: OPERATOR };
  for (let attempt = 1; ; attempt++) {
    const response = await fetch(target, { method: 'POST', headers, body });
    const reply: unknown = await response.json();
    if (response.ok) return Uploaded.parse(reply).id;
    // There may be no leader yet.
    if (![503, 504].includes(response.status) || attempt === UPLOAD_ATTEMPTS) {
      throw new SeedError(`${name} was rejected with status ${response.status}`);
    }
    await delay(500);
  }
}

/** Slots of the printers with an AMS or a tool changer. */
const SLOTS: Readonly<Record<string, number>> = { 'XL-1': 5, 'X1C-1': 4, 'X1C-2': 4 };

function withSlots(command: CommandInput): CommandInput {
  return command.type === 'printer.create' ? { ...command, slots: SLOTS[command.id ?? ''] ?? 1 } : command;
}

/** Uploads the sample files to the workstation at `url`, and returns the events that are left to replay. */
export async function prepareDemoData(url: string): Promise<readonly Event[]> {
  const bracket = await upload(url, 'corner-bracket.gcode', 'Hardware');
  const bracketForXl = await upload(url, 'corner-bracket-xl.gcode', 'Hardware');
  const clips = await upload(url, 'cable-clips.gcode', 'Hardware');
  const sign = await upload(url, 'first-aid-sign.gcode', 'Signs');
  const box = await upload(url, 'parts-box.gcode.3mf', 'Storage');
  const cup = await upload(url, 'pen-cup.ufp', 'Storage');
  await upload(url, 'spacer.gcode', 'Hardware');

  const type = 'job.create';
  const commands: CommandInput[] = [
    { type, id: 'J-0061', fileId: box, copies: 3 },
    { type: 'job.start', id: 'J-0061', printer: 'X1C-2', spool: 'S-0035', cleared: true },
    { type, id: 'J-0062', fileId: box, plateIndex: 2, copies: 3 },
    { type: 'spool.move', id: 'S-0018', printer: 'XL-1', slot: 3 },
    { type: 'spool.move', id: 'S-0007', printer: 'XL-1', slot: 4 },
    { type, id: 'J-0063', fileId: sign, copies: 2, priority: 1 },
    { type, id: 'J-0064', fileId: clips, parts: 50, priority: 1, customer: 'Hofmann Switchgear' },
    {
      type,
      id: 'J-0065',
      fileId: bracket,
      alternateFiles: [{ fileId: bracketForXl }],
      copies: 8,
      priority: 1,
    },
    { type, id: 'J-0066', fileId: cup, copies: 10, colour: 'Yellow', note: 'Waiting for filament' },
  ];
  return [
    ...sampleHistory().map((event) => ({ ...event, command: withSlots(event.command) })),
    ...commands.map((command) => ({ ago: 0, operator: OPERATOR, command })),
  ];
}
