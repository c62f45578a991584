/** The demo's content: the sample history, followed by sliced files and jobs made from them. */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import type { CommandInput, SingleInput } from '#shared/domain/commands.ts';
import { OPERATOR, type Target, uploadFile } from './demo-api.ts';
import { MACHINES } from './demo-printers.ts';
import { type Event, sampleHistory } from './sample-history.ts';
import { withPastOrders } from './past-orders.ts';
import { BOOKEND_OBJ } from './sample-model.ts';

/** Relative to this file, and to the bundle in dist/node. The npm package has both in the same places. */
const SAMPLE_FOLDERS = ['samples/', '../../electron/cli/demo/samples/'].map(
  (path) => new URL(path, import.meta.url),
);

export const samplePath = (name: string): string =>
  fileURLToPath(new URL(name, SAMPLE_FOLDERS.find(existsSync)));

const upload = async (target: Target, name: string, tag: string) =>
  uploadFile(target, name, tag, await readFile(samplePath(name)));

/** The sample history's jobs have no files, so those that would wait for a simulated printer are left out. */
function history(): readonly Event[] {
  const events = sampleHistory();
  const waiting = new Set<unknown>();
  for (const { command } of events) {
    if (command.type === 'job.create' && MACHINES.some(({ id }) => id === command.printer))
      waiting.add(command.id);
    if (command.type === 'job.start' || command.type === 'job.cancel') waiting.delete(command.id);
  }
  return events.filter(({ command }) => !('id' in command && waiting.has(command.id)));
}

/** The manual prints that the history leaves running on simulated printers. */
const RUNNING_JOBS = ['J-0033', 'J-0034', 'J-0036', 'J-0037', 'J-0038'];

/** Slots of the printers with an AMS or a tool changer. */
const SLOTS: Readonly<Record<string, number>> = { 'XL-1': 5, 'X1C-1': 4, 'X1C-2': 4 };

function withSlots(command: CommandInput): CommandInput {
  if (command.type !== 'printer.create') return command;
  const slots = SLOTS[command.id ?? ''] ?? 1;
  const hasToolChanger = command.id === 'XL-1';
  return { ...command, slots, ...(hasToolChanger && { nozzlesUm: Array<number>(slots).fill(400) }) };
}

/** Printers with an experimental driver. They have no history, and each has a job waiting for its first print. */
const NEW_PRINTERS = [
  {
    id: 'Centauri-1',
    maker: 'Elegoo',
    model: 'Centauri Carbon',
    filament: 'F-0006',
    file: 'card-holder.gcode',
  },
  { id: 'K1C-1', maker: 'Creality', model: 'K1C', filament: 'F-0010', file: 'screw-tray.gcode' },
  {
    id: 'AD5M-1',
    maker: 'FlashForge',
    model: 'Adventurer 5M Pro',
    filament: 'F-0006',
    file: 'battery-box.gcode',
  },
];

async function addNewPrinters(target: Target): Promise<CommandInput> {
  const commands: SingleInput[] = [];
  for (const [n, { filament, file, ...printer }] of NEW_PRINTERS.entries()) {
    const spool = `S-00${41 + n}`;
    commands.push(
      { type: 'printer.create', ...printer, nozzlesUm: [400] },
      {
        type: 'spool.create',
        id: spool,
        filament: { id: filament },
        totalMg: 1_000_000,
        remainingMg: 1_000_000,
      },
      { type: 'spool.move', id: spool, printer: printer.id, slot: 1 },
      { type: 'job.create', id: `J-00${69 + n}`, fileId: await upload(target, file, 'Storage'), copies: 3 },
    );
  }
  return { type: 'batch', commands };
}

/** Uploads the sample files, and returns the events that are left to replay. */
export async function prepareDemoData(target: Target): Promise<readonly Event[]> {
  const bracket = await upload(target, 'corner-bracket.gcode', 'Hardware');
  const bracketForXl = await upload(target, 'corner-bracket-xl.gcode', 'Hardware');
  const clips = await upload(target, 'cable-clips.gcode', 'Hardware');
  const sign = await upload(target, 'first-aid-sign.gcode', 'Signs');
  const box = await upload(target, 'parts-box.gcode.3mf', 'Storage');
  const cup = await upload(target, 'pen-cup.ufp', 'Storage');
  const tray = await upload(target, 'drawer-tray.gcode', 'Storage');
  const bin = await upload(target, 'screw-bin.gcode.3mf', 'Storage');
  await upload(target, 'spacer.gcode', 'Hardware');

  const type = 'job.create';
  const commands: CommandInput[] = [
    ...RUNNING_JOBS.map((id): CommandInput => ({ type: 'job.finish', id })),
    { type: 'printer.edit', id: 'K1-Max', note: '' },
    { type: 'spool.move', id: 'S-0016' },
    { type: 'spool.move', id: 'S-0019', printer: 'K1-Max', slot: 1 },
    { type, id: 'J-0061', fileId: box, copies: 3 },
    { type, id: 'J-0062', fileId: box, plateIndex: 2, copies: 3 },
    { type: 'spool.move', id: 'S-0004', printer: 'XL-1', slot: 3 },
    { type: 'spool.move', id: 'S-0009', printer: 'XL-1', slot: 4 },
    { type: 'spool.move', id: 'S-0018', printer: 'XL-1', slot: 1 },
    { type: 'spool.move', id: 'S-0007', printer: 'XL-1', slot: 2 },
    { type, id: 'J-0063', fileId: sign, copies: 2, priority: 1 },
    { type: 'spool.move', id: 'S-0002' },
    { type: 'spool.move', id: 'S-0021', printer: 'MK4S-2', slot: 1 },
    { type, id: 'J-0064', fileId: clips, parts: 50, priority: 1, customer: 'Hofmann Switchgear' },
    {
      type: 'part.create',
      id: 'PT-0101',
      name: 'Corner bracket',
      plates: [{ fileId: bracket }, { fileId: bracketForXl }],
    },
    { type, id: 'J-0065', fileId: bracket, copies: 8, priority: 1 },
    { type, id: 'J-0066', fileId: cup, copies: 10, colour: 'Yellow', note: 'Waiting for filament' },
    { type, id: 'J-0067', fileId: tray, copies: 6 },
    { type, id: 'J-0068', fileId: bin, copies: 12 },
    await addNewPrinters(target),
  ];
  await uploadFile(target, 'bookend.obj', 'Storage', Buffer.from(BOOKEND_OBJ));
  return [
    ...withPastOrders(history()).map((event) => ({ ...event, command: withSlots(event.command) })),
    ...commands.map((command) => ({ ago: 0, operator: OPERATOR, command })),
  ];
}
