/** A small shop whose jobs come from the sample files. */
import type { CommandInput } from '#shared/domain/commands.ts';
import { sampleShop } from '#shared/sample/shop.ts';
import { type RunningShop, startShop } from './shop.ts';
import { seedAsOwner } from '#electron/test/support/owner.ts';
import { uploadSample } from '#renderer/test/support/connected-printers.ts';

/** The ids of some of the library's files. */
export type SampleFiles = Readonly<Record<'bracket' | 'clips' | 'box' | 'sign', string>>;

/** @param more further records */
export async function startLibraryShop(
  names: readonly string[],
  more: (files: SampleFiles) => readonly CommandInput[] = () => [],
): Promise<RunningShop> {
  const shop = await startShop(names, []);
  try {
    const [url = ''] = shop.urls;
    await seedAsOwner(url, more(await seed(url)));
    return shop;
  } catch (cause) {
    await shop.stop();
    throw cause;
  }
}

async function seed(url: string): Promise<SampleFiles> {
  const upload = (name: string, ...tags: string[]) => uploadSample(url, name, ...tags);
  const print = (id: string, fileId: string, printer: string, spool: string): CommandInput[] => [
    { type: 'job.create', id, fileId },
    { type: 'job.start', id, printer, spool, anyway: true },
  ];
  const spool = (id: string, filament: string): CommandInput => ({
    type: 'spool.create',
    id,
    filament: { id: filament },
    totalMg: 1_000_000,
    remainingMg: 800_000,
  });
  await seedAsOwner(
    url,
    sampleShop().filter(({ type }) => type === 'printer.create' || type === 'filament.create'),
  );
  await upload('spacer.gcode');
  await upload('pen-cup.ufp', 'Etsy');
  const bracketForXl = await upload('corner-bracket-xl.gcode', 'Acme');
  const sign = await upload('first-aid-sign.gcode');
  const clips = await upload('cable-clips.gcode', 'Etsy', 'Bestseller');
  const bracket = await upload('corner-bracket.gcode', 'Acme');
  const box = await upload('parts-box.gcode.3mf', 'Etsy');
  await seedAsOwner(url, [
    ...['F-0002', 'F-0011', 'F-0006', 'F-0010'].map((filament, n) => spool(`S-000${n + 1}`, filament)),
    ...[bracket, bracketForXl].map((id): CommandInput => ({ type: 'file.edit', id, folder: 'Brackets' })),
    {
      type: 'part.create',
      id: 'PT-0101',
      name: 'Corner bracket',
      plates: [{ fileId: bracket }, { fileId: bracketForXl }],
    },
    ...print('J-0001', box, 'X1C-1', 'S-0002'),
    { type: 'job.finish', id: 'J-0001' },
    ...print('J-0002', bracket, 'MK4S-1', 'S-0001'),
    { type: 'job.create', id: 'J-0003', fileId: clips, copies: 3 },
    { type: 'job.create', id: 'J-0004', fileId: box, plateIndex: 2 },
    { type: 'job.create', id: 'J-0005', fileId: sign },
    { type: 'job.create', id: 'J-0006', file: 'hinge.gcode', material: 'PLA', weightMg: 18_000 },
    {
      type: 'job.create',
      id: 'J-0007',
      fileId: bracket,
      parts: 10,
      anyColour: true,
    },
    ...[0, 1, 0].flatMap((badParts): CommandInput[] => [
      { type: 'job.start', id: 'J-0007', printer: 'MK4S-2', spool: 'S-0002', anyway: true },
      { type: 'job.finish', id: 'J-0007', badParts },
    ]),
  ]);
  return { bracket, clips, box, sign };
}
