/** `folder`: watches a folder for exported plates. */
import { resolve } from 'node:path';
import type { Command } from 'commander';
import { FOLDER_PATH, FolderStatus } from '#shared/contract/folder.ts';
import { Settings } from '#shared/contract/v2.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import type { CliContext } from '../context.ts';
import { escapeText } from '../format.ts';

export function addFolderCommands(program: Command, { client, writer, print }: CliContext): void {
  const read = () => client().read(FOLDER_PATH, FolderStatus);
  const show = (status: FolderStatus) => print(status, formatStatus(status));

  const command = program
    .command('folder')
    .description('Show the folders that are watched for exported plates.')
    .action(async () => show(await read()));

  command
    .command('watch')
    .description('Queue the plates that are saved to a folder on this workstation from now on.')
    .argument('<dir>', 'the folder', (text) => resolve(text))
    .option('--include-existing', 'also queue the files that are there now')
    .action(async (path: string, { includeExisting }: { includeExisting?: true }) => {
      const status = await client().writeWithoutRetry({
        method: 'PUT',
        path: FOLDER_PATH,
        body: { path, includeExisting },
        schema: FolderStatus,
        hint: 'Check with "printraft folder".',
        slow: true,
      });
      const isIncluded = status.folders.some(
        ({ id, includeExisting }) => id === status.workstation && includeExisting,
      );
      const note = isIncluded ? '' : 'To queue files that were already there, add --include-existing.\n';
      print(status, formatStatus(status) + note);
    });

  command
    .command('stop')
    .description('Stop watching. Files and jobs are kept.')
    .argument('[workstation]', "the workstation's ID, if not this one")
    .action(async (id: string | undefined) => {
      const workstation = id ?? (await read()).workstation;
      await writer().execute({ type: 'folder.stop', workstation }, Settings);
      show(await read());
    });
}

function formatStatus({ workstation, folders }: FolderStatus): string {
  const { t } = ENGLISH;
  const lines = folders.flatMap(({ id, path, problem, skipped, rejected }) => [
    `Watching ${path} on ${id === workstation ? 'this workstation' : id}.`,
    ...(problem === null ? [] : [`  ${t(`folder.problems.${problem}`)}`]),
    ...(skipped === 0 ? [] : [`  ${t('folder.skipped', { count: skipped })}`]),
    ...rejected.map(({ name, reason }) => `  ${name}: ${t(`folder.reasons.${reason}`)}`),
  ]);
  return (lines.length > 0 ? lines : ['No folder is watched.'])
    .map((line) => `${escapeText(line)}\n`)
    .join('');
}
