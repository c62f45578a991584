/**
 * Saves an export or a library file using the native dialog. The renderer only selects the records: the main process produces
 * the content and the user chooses the path.
 */
import { basename, extname } from 'node:path';
import type { SaveResult } from '#shared/contract/import-export.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { pathExists } from '../platform/files.ts';
import type { Logger } from '../platform/logging/logger.ts';
import type { FileToSave, Saver } from '../api/clients/files.ts';
import { coalesceChunks } from '../api/clients/time-slices.ts';
import { openAtomicFile } from '../platform/atomic-write.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { describeFsError } from '../platform/fs-errors.ts';
import { formatLibraryError } from '#shared/contract/library.ts';
import { LibraryError } from '../api/library-interface.ts';

/** Resolves with the chosen path, or null if cancelled. */
type PathPrompt = (defaultName: string) => Promise<string | null>;

export type SaveAsOptions = Readonly<{
  /** Returns the translator for error messages. */
  translator: () => Translator;
  promptForPath: PathPrompt;
  /** Whether the window is visible. */
  isVisible: () => boolean;
  /** Called for requests that a user is unlikely to have made. */
  reportViolation: (violation: string) => void;
  log: Logger;
  /** Monotonic time in ms. */
  now?: () => number;
}>;

/**
 * The most save dialogs in a minute. This is above normal use, but low enough that the user can still reach the menu
 * during abuse.
 */
const MAX_DIALOGS_PER_MINUTE = 10;

const failed = (message: string): SaveResult => ({ outcome: 'failed', message });

/** Dialogs are rate-limited and open one at a time, only while the window is visible. */
export function createSaveAs(options: SaveAsOptions): Saver {
  const {
    translator,
    promptForPath,
    isVisible,
    reportViolation,
    log,
    now = () => performance.now(),
  } = options;
  let promptTimes: number[] = [];
  let busy = false;
  return async (file) => {
    promptTimes = promptTimes.filter((at) => now() - at < MINUTE_MS);
    const { t } = translator();
    if (busy) return failed(t('desktop.notSaved.busy'));
    if (!isVisible() || promptTimes.length >= MAX_DIALOGS_PER_MINUTE) {
      reportViolation('requested unsolicited file saves');
      return failed(t('desktop.notSaved.tooOften'));
    }
    promptTimes.push(now());
    busy = true;
    try {
      const path = await promptForPath(file.name);
      return path === null ? { outcome: 'dismissed' } : await write(translator(), file, path);
    } catch (cause) {
      if (cause instanceof LibraryError) return failed(formatLibraryError(translator(), cause.code));
      log.warn({ err: cause }, 'Could not save a file.');
      return failed(
        t('desktop.notSaved.because', {
          reason: describeFsError({ t }, cause) ?? t('desktop.reason.internal'),
        }),
      );
    } finally {
      busy = false;
    }
  };
}

async function write({ t }: Translator, { name, parts }: FileToSave, chosen: string): Promise<SaveResult> {
  const extension = extname(name);
  // Enforce the extension, so that a saved file is never an executable.
  const hasExtension = extname(chosen).toLowerCase() === extension;
  const path = hasExtension ? chosen : `${chosen}${extension}`;
  if (!hasExtension && (await pathExists(path)))
    return failed(t('desktop.notSaved.taken', { name: basename(path) }));
  const file = await openAtomicFile(path);
  try {
    const chunks = Symbol.asyncIterator in parts ? parts : coalesceChunks(parts);
    for await (const chunk of chunks) await file.write(chunk);
    await file.commit();
  } finally {
    await file.discard();
  }
  return { outcome: 'saved', name: basename(path) };
}
