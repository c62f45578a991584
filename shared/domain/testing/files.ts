/** Library files for tests that need a record but no contents. */
import type { InternalCommand } from '../commands.ts';
import type { SlicerName } from '../files/profiles.ts';
import type { FileMetadata, Plate } from '../files/schema.ts';
import type { LibraryFile } from '../model.ts';

/** A well-formed id that stands in for the hash of the file called `name`. Only the first 32 characters count. */
export const fileId = (name: string): string =>
  Array.from(name, (character) => character.charCodeAt(0).toString(16))
    .join('')
    .padEnd(64, '0')
    .slice(0, 64);

/** Plate 1, scanned: one object that takes an hour and 100 g of black PLA. */
export const plate = (overrides: Partial<Plate> = {}): Plate => ({
  index: 1,
  estimateSeconds: 3_600,
  filaments: [{ tool: 0, material: 'PLA', colourHex: '#000000', weightMg: 100_000, lengthMm: 33_500 }],
  objectCount: 1,
  ...(overrides.objectCount !== null && { partCount: overrides.objectCount ?? 1 }),
  thumbnail: false,
  scan: { heightMm: null, repeats: 1 },
  ...overrides,
});

const METADATA: FileMetadata = {
  format: 'gcode',
  slicer: 'PrusaSlicer',
  slicerVersion: '2.9.0',
  printerModel: 'MK4S',
  nozzleUm: 400,
  plates: [plate()],
};

/** The command that adds a G-code file for an MK4S with one `plate()`. Its id is `fileId(name)`. */
export const file = (name: string, metadata: Partial<FileMetadata> = {}) =>
  ({
    type: 'file.add',
    id: fileId(name),
    name,
    tags: [],
    sizeBytes: 1_000,
    metadata: { ...METADATA, ...metadata },
    thumbnails: [],
    holder: 'node-1',
  }) satisfies InternalCommand;

/** The command that adds an STL of this size. Its id is `fileId(name)`. */
export const model = (name: string, sizeMm = [40, 20, 10]) =>
  file(name, { ...NO_SLICER, format: 'stl', mesh: { sizeMm, triangles: 12, isOpen: false } });

export const NO_SLICER = {
  slicer: null,
  slicerVersion: null,
  printerModel: null,
  nozzleUm: null,
  plates: [],
};

/** The command with which a workstation says that it has this slicer, or with null none. */
export const slicerReport = (version: string | null, name: SlicerName = 'PrusaSlicer', id = 'node-1') =>
  ({
    type: 'slicer.report',
    id,
    programs: version === null ? [] : [{ name, version, build: version }],
  }) satisfies InternalCommand;

/** The record that `file(name)` creates. */
export const fileRecord = (name: string, overrides: Partial<LibraryFile> = {}): LibraryFile => ({
  id: fileId(name),
  name,
  folder: '',
  ejects: false,
  inheritsEjection: false,
  acceptedAsWhole: false,
  profile: null,
  approvedVersions: [],
  tags: [],
  sizeBytes: 1_000,
  ...METADATA,
  mesh: null,
  thumbnails: [],
  holders: ['node-1'],
  unqueuedPlates: [],
  senders: [],
  createdAt: 0,
  ...overrides,
});
