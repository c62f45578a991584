/**
 * Saves an export using the native dialog. The renderer only selects the records: the main process produces
 * the content and the user chooses the path.
 */
import { access } from 'node:fs/promises';
import { basename, extname } from 'node:path';
import type { Saved } from '../../shared/contract/files.ts';
import type { Logger } from '../logging/logger.ts';
import type { FileToSave, Saver } from '../viewer/files.ts';
import { gathered } from '../viewer/slices.ts';
import { openBeside } from '../write-beside.ts';
import type { Words } from '../../shared/words/words.ts';
import { fileTrouble } from '../file-trouble.ts';

/** Resolves with the chosen path, or null if cancelled. */
export type AskForPlace = (usualName: string) => Promise<string | null>;

export type SaveAsOptions = Readonly<{
  /** Returns the translator for error messages. */
  words: () => Words;
  ask: AskForPlace;
  /** Whether the window is visible. */
  isShown: () => boolean;
  /** Called for requests that a user is unlikely to have made. */
  breach: (what: string) => void;
  log: Logger;
  /** Monotonic time in ms. */
  now?: () => number;
}>;

/** Above normal use, but low enough that the user can still reach the menu during abuse. */
const PER_MINUTE = 10;
const MINUTE_MS = 60_000;

const failed = (sentence: string): Saved => ({ outcome: 'failed', sentence });

/** Dialogs are rate-limited and open one at a time, only while the window is visible. */
export function createSaveAs(options: SaveAsOptions): Saver {
  const { words, ask, isShown, breach, log, now = () => performance.now() } = options;
  let asked: number[] = [];
  let busy = false;
  return async (file) => {
    asked = asked.filter((at) => now() - at < MINUTE_MS);
    const { t } = words();
    if (busy) return failed(t('desktop.notSaved.busy'));
    if (!isShown() || asked.length >= PER_MINUTE) {
      breach('requested unsolicited file saves');
      return failed(t('desktop.notSaved.tooOften'));
    }
    asked.push(now());
    busy = true;
    try {
      const place = await ask(file.name);
      return place === null ? { outcome: 'dismissed' } : await write(words(), file, place);
    } catch (cause) {
      log.warn({ err: cause }, 'Could not save a file.');
      return failed(
        t('desktop.notSaved.because', { why: fileTrouble({ t }, cause) ?? t('desktop.why.fault') }),
      );
    } finally {
      busy = false;
    }
  };
}

async function write({ t }: Words, { name, parts }: FileToSave, chosen: string): Promise<Saved> {
  const kind = extname(name);
  // Enforce the CSV or JSON extension, so that an export is never an executable.
  const isNamed = extname(chosen).toLowerCase() === kind;
  const place = isNamed ? chosen : `${chosen}${kind}`;
  if (!isNamed && (await exists(place)))
    return failed(t('desktop.notSaved.taken', { name: basename(place) }));
  const file = await openBeside(place);
  try {
    for await (const piece of gathered(parts)) await file.write(piece);
    await file.keep();
  } finally {
    await file.drop();
  }
  return { outcome: 'saved', name: basename(place) };
}

const exists = (path: string) =>
  access(path).then(
    () => true,
    () => false,
  );
