/** The native file dialogs. */
import { extname, join } from 'node:path';
import { app, type BrowserWindow, dialog } from 'electron';
import type { Translator } from '#shared/i18n/translator.ts';
import { portableName } from '../platform/paths.ts';

const FILTER_LABELS = { '.csv': 'desktop.export.table', '.json': 'desktop.export.json' } as const;
const isKnownExtension = (extension: string): extension is keyof typeof FILTER_LABELS =>
  Object.hasOwn(FILTER_LABELS, extension);

/** Resolves with the chosen path, or null if the dialog was cancelled. */
export async function promptForSavePath(
  { t }: Translator,
  window: BrowserWindow,
  defaultName: string,
): Promise<string | null> {
  const extension = extname(defaultName);
  const { canceled, filePath } = await dialog.showSaveDialog(window, {
    ...(isKnownExtension(extension) && {
      title: t('desktop.export.title'),
      buttonLabel: t('desktop.export.button'),
    }),
    defaultPath: join(app.getPath('documents'), portableName(defaultName)),
    filters: [
      {
        name: isKnownExtension(extension) ? t(FILTER_LABELS[extension]) : extension,
        extensions: [extension.slice(1)],
      },
    ],
    properties: ['createDirectory', 'showOverwriteConfirmation'],
  });
  return canceled || filePath === '' ? null : filePath;
}

/** Asks for a backup or a folder. Resolves with null if the dialog was cancelled. */
export async function promptForOpenPath(
  window: BrowserWindow,
  kind: 'folder' | 'backup',
): Promise<string | null> {
  const { canceled, filePaths } = await dialog.showOpenDialog(
    window,
    kind === 'folder'
      ? { properties: ['openDirectory', 'createDirectory'] }
      : {
          properties: ['openFile'],
          filters: [
            { name: '.zip', extensions: ['zip'] },
            { name: '*', extensions: ['*'] },
          ],
        },
  );
  return canceled ? null : (filePaths[0] ?? null);
}
