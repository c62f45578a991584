/** The simulated shop's filaments and sliced files, as they really are. */
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { zipSync } from 'fflate';
import type { CommandInput, InternalCommand } from '#shared/domain/commands.ts';
import { file, fileId, fileRecord, plate } from '#shared/domain/testing/files.ts';
import { spool } from '#shared/domain/testing/shop-fixture.ts';
import { LibraryError, type PrintableFiles } from '../../../api/library-interface.ts';
import { withInsertions } from '../../../files/slicer/add-text.ts';
import { placeEjection } from '../../../files/slicer/end-code.ts';
import { buildProfile } from '../../../files/usage/profile.ts';
import { newSpool, type Spool } from '../../../printers/simulator/printer.ts';
import { unpackGcode } from '../../../printers/simulator/unpack.ts';
import { FILE_MM } from '../../../printers/testing/memory-driver.ts';

export const SPOOL_MG = 100_000_000;
/** What one complete print of a job uses. */
const PRINT_MG = 100_000;
/** Every filament has the same density. */
export const MG_PER_MM = PRINT_MG / FILE_MM;
const DENSITY_MG_PER_CM3 = 1_241;
/** The slicer's. A print takes whatever its printer is set to. */
export const ESTIMATE_SECONDS = 20;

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
  spool(
    id,
    { totalMg: SPOOL_MG, remainingMg: SPOOL_MG },
    { material, colour, hex, densityMgPerCm3: DENSITY_MG_PER_CM3 },
  );

const OBJECT_MARKS: Readonly<Record<string, (object: number) => readonly [begin: string, end: string]>> = {
  P1S: (n) => [
    `; start printing object, unique label id: ${n}`,
    `; stop printing object, unique label id: ${n}`,
  ],
  MK4S: (n) => [`M486 S${n}`, 'M486 S-1'],
  'Voron 2.4': (n) => [`EXCLUDE_OBJECT_START NAME=PART_${n}`, `EXCLUDE_OBJECT_END NAME=PART_${n}`],
};
const LAYERS = 12;
const MOVES = 4;

/** The command that clears the plate of a machine that can. */
export const EJECT = 'EJECT_PART';
/** A file that ejects a part that is too tall for that. */
const TALL = 'MK4S-tall';
/** The files that eject by themselves: also most of those of PLA for an MK4S. */
const isMarked = (title: string) => title === TALL || /^MK4S-(?:400-1-[01]|600-1-1)$/.test(title);

/** Two objects of unequal size that taper. A second tool joins in halfway up, and prints only the smaller one. */
function slice(title: string, model: string, tools: readonly Filament[], totalMm: number, index: number) {
  const pieces = Array.from({ length: LAYERS }, (_, layer) =>
    [3, 2].map((size, object) => ({
      object,
      size: size * (2 * LAYERS - layer),
      tool: object === 1 && layer >= LAYERS / 2 ? tools.length - 1 : 0,
    })),
  );
  const mmOf = (some: readonly { size: number }[]) =>
    (totalMm * some.reduce((sum, { size }) => sum + size, 0)) /
    pieces.flat().reduce((sum, { size }) => sum + size, 0);
  const lines = pieces.flatMap((layer) => [
    ';LAYER_CHANGE',
    ...layer.flatMap((piece) => {
      const [begin, end] = OBJECT_MARKS[model]?.(piece.object + 1) ?? [];
      const move = `G1 X100.000 Y100.000 F1800 E${(mmOf([piece]) / MOVES).toFixed(3)}`;
      return [`T${piece.tool}`, begin, ...new Array<string>(MOVES).fill(move), end];
    }),
  ]);
  const filaments = tools.map(({ material, colourHex }, tool) => {
    const lengthMm = Math.round(mmOf(pieces.flat().filter((piece) => piece.tool === tool)));
    return { tool, material, colourHex, lengthMm, weightMg: Math.round(lengthMm * MG_PER_MM) };
  });
  const heightMm = tools[0] === PETG || title === TALL ? 80 : 20;
  const ending = [
    isMarked(title) ? EJECT : [],
    model === 'P1S' ? ['M73 P100', '; EXECUTABLE_BLOCK_END'] : [],
  ].flat();
  const gcode = Buffer.from([`; ${title}`, 'M83', `G1 Z${heightMm}`, ...lines, ...ending, ''].join('\n'));
  const scan = { heightMm, repeats: 1 };
  const requiredVolume = { widthMm: null, depthMm: null, heightMm };
  return {
    tools,
    gcode,
    profile: buildProfile(gcode, filaments),
    plate: plate({
      index,
      filaments,
      objectCount: 2,
      estimateSeconds: ESTIMATE_SECONDS,
      requiredVolume,
      scan,
    }),
  };
}

function pack(plates: readonly Buffer[]): Buffer {
  const archive = Object.fromEntries(plates.map((gcode, n) => [`Metadata/plate_${n + 1}.gcode`, gcode]));
  return Buffer.from(zipSync(archive, { level: 0, mtime: '2027-01-04' }));
}

/** @param fills a filament for each tool of each plate. Only the P1S has files with several plates. */
function design(
  name: string,
  model: string,
  nozzleUm: number,
  fills: readonly Filament[][],
  totalMm = FILE_MM,
) {
  const plates = fills.map((tools, n) => slice(name, model, tools, totalMm, n + 1));
  const content = model === 'P1S' ? pack(plates.map(({ gcode }) => gcode)) : (plates[0]?.gcode ?? []);
  const format = model === 'P1S' ? ('3mf' as const) : ('gcode' as const);
  const metadata = { format, printerModel: model, nozzleUm, plates: plates.map((sliced) => sliced.plate) };
  return { name, model, nozzleUm, plates, metadata, content: Buffer.from(content) };
}

function designsFor(model: string, plates: Filament[][]) {
  return NOZZLES_UM.flatMap((nozzleUm) =>
    (model === 'P1S' ? [plates] : plates.map((sliced) => [sliced])).map((some, n) =>
      design(`${model.slice(0, 4)}-${nozzleUm}-${plates[0]?.length}-${n}`, model, nozzleUm, some),
    ),
  );
}

const PAIRS = [
  [BLUE, BLACK],
  [BLACK, PETG],
];
const SINGLES = FILAMENTS.map((filament) => [filament]);
const DESIGNS = [
  design(TALL, 'MK4S', 400, [[BLACK]]),
  ...['P1S', 'Voron 2.4'].flatMap((model) => designsFor(model, PAIRS)),
  ...['P1S', 'Voron 2.4', 'MK4S'].flatMap((model) => designsFor(model, SINGLES)),
];

/** What people send from their slicers. The library has none of these. */
export const OUTSIDE_DESIGNS = Object.keys(OBJECT_MARKS).flatMap((model) => [
  design(`${model}-small`, model, 400, model === 'P1S' ? SINGLES : [[BLACK]], 0.4 * FILE_MM),
  design(`${model}-large`, model, 400, [[BLUE]], 1.2 * FILE_MM),
  design(`${model}-pair`, model, 400, [[BLACK, BLUE]], 0.7 * FILE_MM),
]);

/** One job for each plate, in queue order. Plates with the same `part` make the same thing on different models. */
export const ORDERS = DESIGNS.flatMap((design) =>
  design.plates.map(({ tools }, n) => {
    const filaments = tools.map(({ material, colour }) => `${material}-${colour}`);
    const part = design.name === TALL ? TALL : [design.nozzleUm, ...filaments].join('-');
    return { id: `${design.name}-${n + 1}`, part, design, plateIndex: n + 1, tools };
  }),
);

/** Merges the plates of each part, so that its jobs can run on every model. */
export const createParts = (): CommandInput[] =>
  Array.from(
    Map.groupBy(ORDERS, ({ part }) => part),
    ([id, orders]) => ({
      type: 'part.create',
      id,
      name: id,
      plates: orders.map(({ design, plateIndex }) => ({ fileId: fileId(design.name), plate: plateIndex })),
    }),
  );

export const createJobs = (): (CommandInput | InternalCommand)[] => [
  ...DESIGNS.map(({ name, metadata }) => file(name, metadata)),
  ...DESIGNS.filter(({ name }) => isMarked(name)).map(({ name }): CommandInput => ({
    type: 'file.edit',
    id: fileId(name),
    ejects: true,
  })),
  ...ORDERS.map(({ id, design, plateIndex }): CommandInput => ({
    type: 'job.create',
    id,
    plateIndex,
    copies: 200,
    fileId: fileId(design.name),
  })),
];

const SNIPPET = /\n; Ejection, added by PrintRaft\n[^]*\n; End of ejection\n;*\n/;

/** Which plate a printer prints, judging by the bytes that it has, apart from a snippet. Undefined if they are damaged. */
export function orderIn(content: Buffer | null, plateIndex: number) {
  const gcode = Buffer.from(
    (content && unpackGcode(content, plateIndex))?.toString().replace(SNIPPET, '') ?? '',
  );
  return ORDERS.find(
    (order) => order.plateIndex === plateIndex && order.design.plates[plateIndex - 1]?.gcode.equals(gcode),
  );
}

const FILES = new Map(DESIGNS.map((entry) => [fileId(entry.name), entry]));

function open(id: string) {
  const found = FILES.get(id);
  if (found === undefined) throw new Error(`no such file: ${id}`);
  const { name, content } = found;
  return Promise.resolve({
    file: fileRecord(name),
    sizeBytes: content.length,
    stream: Readable.from([content]),
  });
}

export const LIBRARY: PrintableFiles = {
  openGcode: open,
  openContent: open,
  // The real one compresses on other threads, which the virtual clock cannot wait for.
  async openPackage(id, plateIndex, addition) {
    const plates = FILES.get(id)?.plates.map(({ gcode }) => gcode) ?? [];
    const chunks = () => Readable.from(plates.slice(plateIndex - 1, plateIndex));
    const gcode = await buffer(withInsertions(chunks(), await placeEjection(chunks(), true, addition)));
    return Readable.from([pack(plates.with(plateIndex - 1, gcode))]);
  },
  usageProfile: (id, plateIndex) => Promise.resolve(FILES.get(id)?.plates[plateIndex - 1]?.profile ?? null),
  async inspect(_name, source, plateIndex) {
    const bytes = await buffer(source);
    const found =
      [...DESIGNS, ...OUTSIDE_DESIGNS].find(({ content }) => content.equals(bytes)) ??
      orderIn(bytes, plateIndex ?? 1)?.design;
    if (found === undefined) throw new LibraryError('unsupportedFile');
    const { name, metadata, plates } = found;
    const { plate = null, profile = null } = plates[plates.length === 1 ? 0 : (plateIndex ?? 0) - 1] ?? {};
    const id = FILES.has(fileId(name)) ? fileId(name) : null;
    return { fileId: id, metadata: file(name, metadata).metadata, plate, profile, thumbnail: null };
  },
};
