/** `backup`: writes backups and manages the automatic ones. */
import { resolve } from 'node:path';
import { type Command, Option } from 'commander';
import { z } from 'zod';
import {
  BackupDownload,
  BACKUPS_PATH,
  type BackupSettings,
  BackupStatus,
  type BackupSummary,
  MAX_KEPT_BACKUPS,
} from '#shared/contract/backups.ts';
import { errorDetail, toErrorReport } from '#shared/contract/system-errors.ts';
import { matchesChecksum } from '../../node/backup/checksum.ts';
import type { CliContext } from '../context.ts';
import { CliError } from '../errors.ts';
import { saveFile } from '../files.ts';
import { escapeText } from '../format.ts';
import { integerParser } from '../../platform/flags.ts';

export function addBackupCommands(program: Command, context: CliContext): void {
  const { client, print } = context;
  const show = (status: BackupStatus) => print(status, formatStatus(status));
  const write = { schema: BackupStatus, hint: 'Check with "printraft backup".' };
  const configure = async (body: Partial<BackupSettings>) =>
    show(await client().writeWithoutRetry({ ...write, method: 'PATCH', path: BACKUPS_PATH, body }));

  const command = program
    .command('backup')
    .description('Back up the whole shop, or show the automatic backups.')
    .addHelpText('after', '\nTo restore a backup, start a workstation with --data DIR --restore FILE.')
    .action(async () => show(await client().read(BACKUPS_PATH, BackupStatus)));

  command
    .command('create')
    .description('Write a verified backup with all records, history, people and files.')
    .argument('<file>', 'ZIP file to create or replace')
    .option(
      '--passphrase',
      'ask for a passphrase, encrypt the backup and include secrets (or set PRINTRAFT_BACKUP_PASSPHRASE)',
    )
    .action(async (path: string, { passphrase = false }: { passphrase?: boolean }) =>
      create(context, path, await context.readNewPassphrase(passphrase)),
    );

  command
    .command('run')
    .description('Make an automatic backup now.')
    .action(async () =>
      show(
        await client().writeWithoutRetry({
          ...write,
          method: 'POST',
          path: `${BACKUPS_PATH}/run`,
          body: {},
          slow: true,
        }),
      ),
    );

  command
    .command('on')
    .description('Turn daily backups on, or change their settings.')
    .option('--folder <dir>', 'where to store them', (text) => resolve(text))
    .addOption(new Option('--default-folder', 'store them in the data folder').conflicts('folder'))
    .option('--keep <count>', 'how many to keep', integerParser('--keep', 1, MAX_KEPT_BACKUPS))
    .option(
      '--copied-elsewhere',
      'another program copies them off this computer, so do not ask for another place',
    )
    .action(({ folder, defaultFolder, ...rest }: Partial<BackupSettings> & { defaultFolder?: true }) =>
      configure({ ...rest, enabled: true, folder: defaultFolder ? null : folder }),
    );

  command
    .command('off')
    .description('Turn daily backups off. Existing ones are kept.')
    .action(() => configure({ enabled: false }));
}

async function create(
  { client, warn, printSuccess }: CliContext,
  path: string,
  passphrase: string | undefined,
): Promise<void> {
  const verify = async (written: string) => {
    if (!(await matchesChecksum(written)))
      throw new CliError('fault', toErrorReport(errorDetail('backupNotVerified', { path })).message);
  };
  const backup = await saveFile(
    path,
    async (download) => {
      const { url, name, ...summary } = await client().query(
        {
          method: 'POST',
          path: BACKUPS_PATH,
          body: { passphrase },
          confidential: passphrase !== undefined,
          slow: true,
        },
        BackupDownload,
      );
      await client().query({ method: 'GET', path: url, download }, z.unknown());
      return summary;
    },
    { mode: 0o600, verify },
  );
  for (const line of missingFiles(backup)) warn(line);
  if (backup.secrets === 'omitted')
    warn('Printer keys and other secrets are left out. Use --passphrase to include them.');
  printSuccess(`Saved and verified ${path} (jobs: ${backup.jobs}, files: ${backup.files}).`, {
    ...backup,
    path,
  });
}

const missingFiles = (backup: BackupSummary) =>
  backup.missingFiles.map(({ name }) => `Missing from the backup: ${name}`);

function formatStatus({ enabled, folder, keep, lastSuccess: last, error }: BackupStatus): string {
  return [
    enabled ? `Daily backups are on, keeping the last ${keep}.` : 'Daily backups are off.',
    `Folder: ${folder}`,
    ...(last === null
      ? ['Last success: never']
      : [
          `Last success: ${new Date(last.createdAt).toISOString()}`,
          `File: ${last.path}`,
          ...missingFiles(last),
        ]),
    ...(error === null ? [] : [`The last attempt failed. ${error.message}`]),
  ]
    .map((line) => `${escapeText(line)}\n`)
    .join('');
}
