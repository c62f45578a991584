/** The native save dialog. */
import { extname, join } from 'node:path';
import { app, type BrowserWindow, dialog } from 'electron';
import type { Words } from '../../shared/words/words.ts';

const KINDS = { '.csv': 'desktop.export.table', '.json': 'desktop.export.json' } as const;
const isKind = (kind: string): kind is keyof typeof KINDS => Object.hasOwn(KINDS, kind);

/** Resolves with the chosen path, or null if the dialog was cancelled. */
export async function askForPlace(
  { t }: Words,
  window: BrowserWindow,
  usualName: string,
): Promise<string | null> {
  const kind = extname(usualName);
  const { canceled, filePath } = await dialog.showSaveDialog(window, {
    title: t('desktop.export.title'),
    buttonLabel: t('desktop.export.button'),
    defaultPath: join(app.getPath('documents'), usualName),
    filters: [{ name: isKind(kind) ? t(KINDS[kind]) : kind, extensions: [kind.slice(1)] }],
    properties: ['createDirectory', 'showOverwriteConfirmation'],
  });
  return canceled || filePath === '' ? null : filePath;
}
