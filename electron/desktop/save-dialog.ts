/** The native file dialogs. */
import { extname, join } from 'node:path';
import { app, type BrowserWindow, dialog, type OpenDialogOptions } from 'electron';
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
        extensions: [extension.slice(1) || '*'],
      },
    ],
    properties: ['createDirectory', 'showOverwriteConfirmation'],
  });
  return canceled || filePath === '' ? null : filePath;
}

const OPEN_DIALOGS = {
  folder: { properties: ['openDirectory', 'createDirectory'] },
  backup: {
    properties: ['openFile'],
    filters: [
      { name: '.zip', extensions: ['zip'] },
      { name: '*', extensions: ['*'] },
    ],
  },
  program: { title: 'Slicer', properties: ['openFile'] },
} satisfies Record<string, OpenDialogOptions>;

/** Resolves with null if the dialog was cancelled. */
export async function promptForOpenPath(
  window: BrowserWindow,
  kind: keyof typeof OPEN_DIALOGS,
): Promise<string | null> {
  const { canceled, filePaths } = await dialog.showOpenDialog(window, OPEN_DIALOGS[kind]);
  return canceled ? null : (filePaths[0] ?? null);
}
