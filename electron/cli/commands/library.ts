/** `files`: the library of sliced files. */
import { existsSync } from 'node:fs';
import { basename, win32 } from 'node:path';
import { Argument, type Command } from 'commander';
import { z } from 'zod';
import { LibraryFile } from '#shared/contract/v2.ts';
import { UsageError } from '../../platform/flags.ts';
import { type CliContext, keyOption } from '../context.ts';
import { CliError } from '../errors.ts';
import { openUpload, saveFile } from '../files.ts';
import { formatList, formatSize, NONE } from '../format.ts';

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
  const { reader, writer, progress, print, printSuccess } = context;
  const files = program.command('files').description('List, add, download and delete sliced files.');
  const FILE_HELP = 'name or ID, as shown by "files list"';

  files
    .command('list')
    .description('List the files in the library.')
    .option('--tag <tag>', 'show only files with this tag')
    .action(async (filter: { tag?: string }) => {
      const rows = await reader().list('files', LibraryFile, filter);
      print(
        rows,
        formatList('files', rows, [
          { title: 'ID', cell: ({ id }) => shortId(id) },
          { title: 'SIZE', cell: ({ sizeBytes }) => formatSize(sizeBytes), right: true },
          { title: 'PLATES', cell: ({ plates }) => String(plates.length), right: true },
          { title: 'COMPUTERS', cell: ({ holders }) => String(holders.length), right: true },
          { title: 'SLICED FOR', cell: ({ printerModel }) => printerModel ?? NONE },
          { title: 'NAME', cell: ({ name }) => name },
        ]),
      );
    });

  files
    .command('add <path>')
    .description('Add a sliced file to the library without queueing a job.')
    .option('--name <name>', 'name in the library (default: the file name)')
    .action(async (path: string, options: { name?: string }) => {
      const { id, name } = await uploadFile(context, path, options.name);
      printSuccess(`${name} is in the library with the ID ${shortId(id)}.`, { id });
    });

  files
    .command('get')
    .description('Download a file.')
    .argument('<file>', FILE_HELP)
    .option('--out <path>', 'file to create or replace (default: its name, in the current folder)')
    .action(async (file: string, { out }: { out?: string }) => {
      const shop = reader();
      const { id, name, sizeBytes } = await shop.findFile(file);
      // Anyone in the shop can edit the name, so it must not choose a folder, hide the file or replace another.
      const path = out ?? (win32.basename(name).replace(/^\.+/, '') || id);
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
    });

  files
    .command('ejects')
    .description('Mark a file as ejecting its part, for printers that clear their own plate.')
    .argument('<file>', FILE_HELP)
    .addArgument(new Argument('<answer>', 'whether it does').choices(['yes', 'no']))
    .addOption(keyOption())
    .action(async (file: string, answer: string) => {
      const shop = writer();
      const { id, name } = await shop.findFile(file);
      await shop.execute({ type: 'file.edit', id, ejects: answer === 'yes' }, z.unknown());
      printSuccess(`${name} is ${answer === 'yes' ? '' : 'not '}marked as ejecting its part.`, { id });
    });

  files
    .command('delete')
    .description('Delete a file from every workstation, unless an open job needs it.')
    .argument('<file>', FILE_HELP)
    .addOption(keyOption())
    .action(async (file: string) => {
      const shop = writer();
      const { id, name } = await shop.findFile(file);
      await shop.execute({ type: 'file.delete', id }, z.unknown());
      printSuccess(`Deleted ${name}.`, { id });
    });
}
