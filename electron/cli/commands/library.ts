/** `files`: the library of sliced files and models. */
import { existsSync } from 'node:fs';
import { basename, win32 } from 'node:path';
import { Argument, type Command } from 'commander';
import { z } from 'zod';
import { LibraryFile } from '#shared/contract/v2.ts';
import { isExperimental } from '#shared/domain/files/profiles.ts';
import { UsageError } from '../../platform/flags.ts';
import type { CliContext } from '../context.ts';
import { actionsOn, addCommand } from '../declare.ts';
import { CliError } from '../errors.ts';
import { openUpload, saveFile } from '../files.ts';
import { argument, textOption, withChoices } from '../options.ts';
import { portableName } from '../../platform/paths.ts';

const shortId = (id: string) => id.slice(0, 12);

/** Streams a file into the library and shows the progress. */
export async function uploadFile({ writer, progress }: CliContext, path: string, name = basename(path)) {
  const { sizeBytes, chunks, close } = await openUpload(path);
  const bar = progress(`Uploading ${name}`, sizeBytes);
  async function* counted() {
    for await (const chunk of chunks) {
      yield chunk;
      bar.advance(chunk.length);
    }
  }
  try {
    return await writer().upload(name, { sizeBytes, chunks: counted() });
  } catch (cause) {
    if (!(cause instanceof CliError) || cause.reason !== 'refused') throw cause;
    throw new CliError('refused', `${path}: ${cause.message}`, {
      cause,
      problem: cause.problem ?? undefined,
    });
  } finally {
    bar.end();
    await close();
  }
}

export function addLibraryCommands(program: Command, context: CliContext): void {
  const { reader, writer, progress, printList, printSuccess } = context;
  const files = program
    .command('files')
    .description('List, add, download and delete sliced files and models.');
  const target = argument('<file>', 'name or ID, as shown by "files list"');

  addCommand(files, 'list', {
    description: 'List the files in the library.',
    params: { tag: textOption('--tag <tag>', 'show only files with this tag') },
    run: async (filter) => {
      const rows = await reader().list('files', LibraryFile, filter);
      printList('files', rows, {
        ID: ({ id }) => shortId(id),
        SIZE: 'sizeBytes',
        PLATES: ({ plates }) => plates.length,
        COMPUTERS: ({ holders }) => holders.length,
        'SLICED FOR': 'printerModel',
        NAME: 'name',
      });
    },
  });

  addCommand(files, 'add', {
    description: 'Add a sliced file or a model to the library without queueing a job.',
    params: {
      path: argument('<path>'),
      name: textOption('--name <name>', 'name in the library (default: the file name)'),
    },
    run: async (values) => {
      const { id, name } = await uploadFile(context, values.path, values.name);
      printSuccess(`${name} is in the library with the ID ${shortId(id)}.`, { id });
    },
  });

  addCommand(files, 'get', {
    description: 'Download a file.',
    params: {
      file: target,
      out: textOption('--out <path>', 'file to create or replace (default: its name, in the current folder)'),
    },
    run: async ({ file, out }) => {
      const shop = reader();
      const { id, name, sizeBytes } = await shop.findFile(file);
      // Anyone in the shop can edit the name, so it must not choose a folder, hide the file or replace another.
      const path = out ?? (portableName(win32.basename(name).replace(/^\.+/, '')) || id);
      if (out === undefined && existsSync(path))
        throw new UsageError(`${path} already exists. Choose a path with --out.`);
      const bar = progress(`Downloading ${name}`, sizeBytes);
      await saveFile(path, (write) =>
        shop.download(id, async (chunk) => {
          await write(chunk);
          bar.advance(chunk.length);
        }),
      ).finally(bar.end);
      printSuccess(`Saved ${path}.`, { id, path });
    },
  });

  const action = actionsOn(files, context, {
    target,
    find: (_, file) => writer().findFile(file),
    schema: z.unknown(),
  });
  action('file.edit', {
    name: 'ejects',
    description: 'Mark a file as ejecting its part, for printers that clear their own plate.',
    params: { ejects: withChoices(new Argument('<answer>', 'whether it does'), { yes: true, no: false }) },
    message: ({ name }, _, { ejects }) => `${name} is ${ejects ? '' : 'not '}marked as ejecting its part.`,
  });
  action('file.edit', {
    name: 'profile',
    description: 'Slice models with the settings of a file from PrusaSlicer, OrcaSlicer or Bambu Studio.',
    params: {
      profile: withChoices(
        new Argument('<mode>', "with review, a person approves each model's first slice"),
        {
          review: 'review',
          automatic: 'automatic',
          off: null,
        } as const,
      ),
    },
    message: (file, _, { profile }) =>
      profile && isExperimental(file)
        ? `Models are sliced like ${file.name} once a test part has come out right. If it does not, "today" says why.`
        : `Models are ${profile ? '' : 'not '}sliced like ${file.name}.`,
  });
  action('file.delete', {
    description: 'Delete a file from every workstation, unless an open job needs it.',
    message: ({ name }) => `Deleted ${name}.`,
  });
}
