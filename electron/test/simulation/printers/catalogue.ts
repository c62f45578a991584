/** The simulated shop's filaments and sliced files, as they really are. */
import { Readable } from 'node:stream';
import type { CommandInput, InternalCommand } from '../../../../shared/domain/commands.ts';
import { file, fileId, fileRecord, plate } from '../../../../shared/domain/testing/files.ts';
import { spool } from '../../../../shared/domain/testing/shop-fixture.ts';
import type { PrintableFiles } from '../../../api/library-interface.ts';
import { newSpool, type Spool } from '../../../printers/simulator/printer.ts';
import { FILE_MM, MEMORY_LIBRARY } from '../../../printers/testing/memory-driver.ts';

export const SPOOL_MG = 100_000_000;
/** What one complete print uses. */
export const PRINT_MG = 100_000;

const BLACK = { material: 'PLA', colourHex: '#000000', colour: 'Black' };
const BLUE = { material: 'PLA', colourHex: '#2850e0', colour: 'Blue' };
const PETG = { ...BLACK, material: 'PETG' };
const FILAMENTS = [BLACK, BLUE, PETG];
export const NOZZLES_UM = [400, 600];

type Filament = typeof BLACK;
/** `id` is that of its record. */
export type Reel = Spool & Readonly<{ id: string; colour: string }>;

/** Nine spools of each filament, of which three have a tag. */
export const newStock = (): Reel[] =>
  FILAMENTS.flatMap(({ material, colourHex, colour }) =>
    Array.from({ length: 9 }, (_, n) => {
      const id = `${material}-${colour}-${n}`;
      const details = { remainingMm: 1e8, ...(n < 3 && { tag: `tag-${id}` }) };
      return { ...newSpool(material, colourHex, details), id, colour };
    }),
  );

export const createSpool = ({ id, material, colour, colourHex: hex }: Reel): CommandInput =>
  spool(id, { totalMg: SPOOL_MG, remainingMg: SPOOL_MG }, { material, colour, hex });

/** Each of its `plates` lists a filament for each tool. All have the same number of tools. */
type Design = Readonly<{ name: string; model: string; nozzleUm: number; plates: readonly Filament[][] }>;

/** Only the P1S has files with several plates. */
function designsFor(model: string, plates: Filament[][]): Design[] {
  return NOZZLES_UM.flatMap((nozzleUm) =>
    (model === 'P1S' ? [plates] : plates.map((one) => [one])).map((some, n) => ({
      name: `${model.slice(0, 4)}-${nozzleUm}-${plates[0]?.length}-${n}`,
      ...{ model, nozzleUm, plates: some },
    })),
  );
}

const PAIRS = [
  [BLUE, BLACK],
  [BLACK, PETG],
];
const SINGLES = FILAMENTS.map((filament) => [filament]);
const DESIGNS = [
  ...['P1S', 'Voron 2.4'].flatMap((model) => designsFor(model, PAIRS)),
  ...['P1S', 'Voron 2.4', 'MK4S'].flatMap((model) => designsFor(model, SINGLES)),
];

/** One job for each plate, in queue order. */
export const ORDERS = DESIGNS.flatMap((design) =>
  design.plates.map((tools, n) => ({ id: `${design.name}-${n + 1}`, design, plateIndex: n + 1, tools })),
);

export const createJobs = (): (CommandInput | InternalCommand)[] => [
  ...DESIGNS.map(({ name, model, nozzleUm, plates }) =>
    file(name, {
      format: model === 'P1S' ? '3mf' : 'gcode',
      printerModel: model,
      nozzleUm,
      plates: plates.map((tools, n) => {
        const amount = { weightMg: PRINT_MG / tools.length, lengthMm: FILE_MM / tools.length };
        const filaments = tools.map(({ material, colourHex }, tool) => ({
          tool,
          material,
          colourHex,
          ...amount,
        }));
        return plate({ index: n + 1, filaments });
      }),
    }),
  ),
  ...ORDERS.map(({ id, design, plateIndex }): CommandInput => ({
    ...{ type: 'job.create', id, plateIndex, copies: 200 },
    fileId: fileId(design.name),
  })),
];

function contentOf({ name, plates: [tools = []] }: Design): Buffer {
  return Buffer.from(`; ${name}\n; filament used [mm] = ${tools.map(() => FILE_MM / tools.length).join()}\n`);
}

/** Which plate a printer prints, judging by the bytes that it has. Undefined if they are damaged. */
export const orderIn = (content: Buffer | null, plateIndex: number) =>
  ORDERS.find((order) => order.plateIndex === plateIndex && content?.equals(contentOf(order.design)));

function open(id: string) {
  const design = DESIGNS.find(({ name }) => fileId(name) === id);
  if (design === undefined) throw new Error(`no such file: ${id}`);
  const content = contentOf(design);
  return Promise.resolve({
    file: fileRecord(design.name),
    sizeBytes: content.length,
    stream: Readable.from([content]),
  });
}

export const LIBRARY: PrintableFiles = { ...MEMORY_LIBRARY, openGcode: open, openContent: open };
