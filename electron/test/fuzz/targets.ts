/** What the fuzzer changes: whole files, and parts that are then packed again, so that no checksum shields a decoder. */
import { readFileSync } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { deflateSync } from 'node:zlib';
import { unzipSync } from 'fflate';
import { ZipFile } from 'yazl';
import { bgcode, block, pngHeader, pngOf } from '../../files/slicer/testing/binary.ts';
import { fixturePath, listFixtures, thumbnailComment, zip } from '../../files/slicer/testing/files.ts';
import { forkGcode } from '../../files/slicer/testing/forks.ts';
import { embeddedImages } from '../../files/slicer/thumbnails.ts';

type Target = Readonly<{ original: Buffer; pack: (changed: Buffer) => Buffer }>;

const load = (name: string) => readFileSync(fixturePath(name));
const whole = (original: Buffer): Target => ({ original, pack: (changed) => changed });
const BAMBU = unzipSync(load('bambustudio-two-nozzles.gcode.3mf'));
const PICK = 'Metadata/pick_1.png';

const entriesOf = (entries: Record<string, Uint8Array>, names: RegExp): Target[] =>
  Object.entries(entries)
    .filter(([name]) => names.test(name))
    .map(([name, bytes]) => ({
      original: Buffer.from(bytes),
      pack: (changed) => zip({ ...entries, [name]: changed }),
    }));

/** The blocks of a file without checksums, still compressed. */
function* blocksOf(file: Buffer): Generator<Target> {
  for (let at = 10; at < file.length;) {
    const type = file.readUInt16LE(at);
    const compression = file.readUInt16LE(at + 2);
    const size = compression === 0 ? undefined : file.readUInt32LE(at + 4);
    const parameters = at + (compression === 0 ? 8 : 12);
    const start = parameters + (type === 5 ? 6 : 2);
    at = start + file.readUInt32LE(parameters - 4);
    yield {
      original: file.subarray(start, at),
      pack: (changed) => bgcode(block(type, changed, compression, size, file.readUInt16LE(parameters))),
    };
  }
}

/** These printers flush by themselves, so their whole program is read. */
const FORKS = (
  [
    { slicer: 'ElegooSlicer 1.3.0', maker: 'Elegoo', model: 'Centauri Carbon 2' },
    { slicer: 'Creality_Print V6.0.3', maker: 'Creality', model: 'K2 Plus' },
    { slicer: 'Orca-Flashforge 1.4.2', maker: 'Flashforge', model: 'AD5X' },
  ] as const
).map((printer) =>
  forkGcode({
    ...printer,
    bed: [0, 0, 220, 220],
    heightMm: 220,
    filaments: ['PLA', 'PETG'].map((type) => ({ type, name: type, colour: '#2060C0' })),
    objects: [[20, 30, 20, 10]],
    layers: [
      [0, 1],
      [1, 0],
    ],
    outlineMm: 100,
    time: '5m',
  }),
);

/** Its sizes and offsets have 64 bits. */
export function zip64(): Promise<Buffer> {
  const file = new ZipFile();
  file.addBuffer(Buffer.from('G1 X1 E1\n'), 'Metadata/plate_1.gcode', {
    forceZip64Format: true,
    mtime: new Date(2020, 0),
    forceDosTimestamp: true,
  });
  file.end({ forceZip64Format: true, comment: '' });
  return buffer(file.outputStream);
}

/** A PNG's header and then its rows, before compression. */
const PICK_PIXELS: Target = {
  original: Buffer.concat([pngHeader(1, 4), Buffer.alloc(20, Buffer.from([0, 75, 0, 0, 255]))]),
  pack: (changed) =>
    zip({
      ...BAMBU,
      [PICK]: pngOf(['IHDR', changed.subarray(0, 13)], ['IDAT', deflateSync(changed.subarray(13))]),
    }),
};

const filesLike = (pattern: RegExp) =>
  listFixtures()
    .filter((name) => pattern.test(name))
    .map(load);
const UNCHECKED = ['stored', 'deflate', 'heatshrink11', 'heatshrink12'].map((name) =>
  load(`bgcode/${name}-meatpack.bgcode`),
);

export const TARGETS: Record<string, Target[]> = {
  'G-code': [...filesLike(/\.gcode$/), ...FORKS.map((text) => Buffer.from(text))].map(whole),
  'binary G-code': [...UNCHECKED.map(whole), ...UNCHECKED.flatMap((file) => [...blocksOf(file)])],
  'ZIP structures': [...filesLike(/\.(?:3mf|ufp)$/), await zip64()].map(whole),
  'package entries': [
    ...entriesOf(BAMBU, /\.(?:gcode|config|model)$/),
    // Without the picture, objects are placed by their boxes.
    ...entriesOf({ ...BAMBU, [PICK]: Buffer.alloc(0) }, /\.json$/),
    // Without extrusion, the usage profile follows the summary.
    ...entriesOf({ ...BAMBU, 'Metadata/plate_1.gcode': Buffer.from('G28\n') }, /\.config$/),
    ...entriesOf(unzipSync(load('cura-griffin.ufp')), /gcode|pla\.xml/),
  ],
  pictures: [
    ...embeddedImages(filesLike(/^prusa.*\.gcode$/).join('')).map((original): Target => ({
      original,
      pack: (changed) => Buffer.from(`${thumbnailComment(changed, 32)}G28\n`),
    })),
    ...entriesOf(BAMBU, /pick/),
    PICK_PIXELS,
  ],
};
