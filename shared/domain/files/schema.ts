import { z } from 'zod';
import { input, managed, type RecordOf } from '../fields.ts';
import { Count } from '../quantities.ts';
import { line, requiredLine, Tags } from '../text.ts';
import { FileMetadata, MAX_PLATES } from './metadata.ts';

export const Sha256 = z.string().regex(/^[0-9a-f]{64}$/, 'must be a SHA-256 hash in lower-case hex');

/** A file's name, for display and downloads only. Stored copies are named after their hash. */
export const FileName = requiredLine(255).refine((name) => !/[/\\]|^\.+$/.test(name), {
  message: 'must be a file name, not a path',
  params: { reason: 'path' },
});

/** A plate's picture. It is stored by its hash, like a file's contents. */
export const Thumbnail = z.strictObject({
  plateIndex: Count.min(1),
  hash: Sha256,
  type: z.enum(['image/png', 'image/jpeg']),
  sizeBytes: Count,
});
export type Thumbnail = z.output<typeof Thumbnail>;
export const Thumbnails = z.array(Thumbnail).max(MAX_PLATES);

/** A field that follows from the file's contents and never changes. */
const parsed = <S extends z.ZodType>(schema: S) => managed(schema, { derived: true });
const { format, slicer, slicerVersion, printerModel, nozzleUm, plates } = FileMetadata.shape;

export const fileFields = {
  id: managed(z.string(), { description: 'The SHA-256 hash of the contents, in lower-case hex.' }),
  name: input(FileName),
  folder: input(line(80).default(''), {
    description: 'Empty for none. Folders are not nested, and one exists as long as it holds a file.',
  }),
  tags: input(Tags.default([])),
  ejects: input(z.boolean().default(false), {
    description:
      'Every plate ends by ejecting its part or changing the build plate, so it never gets a snippet.',
  }),

  sizeBytes: parsed(Count),
  format: parsed(format),
  slicer: parsed(slicer),
  slicerVersion: parsed(slicerVersion),
  printerModel: parsed(printerModel),
  nozzleUm: parsed(nozzleUm),
  plates: parsed(plates),
  thumbnails: parsed(Thumbnails.default([])),

  holders: managed(z.array(z.string()).default([]), {
    description: 'The IDs of the workstations that have a verified copy on disk.',
    derived: true,
  }),
  unqueuedPlates: managed(z.array(Count).default([]), {
    description: 'Plates from a watched folder that wait for a person to create their job.',
    derived: true,
  }),
  createdAt: managed(z.number(), { unit: 'epochMs' }),
};

/** A sliced file in the library. Its contents are kept outside the log, by `electron/files/library/`. */
export type LibraryFile = RecordOf<typeof fileFields>;
