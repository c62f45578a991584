/** Uploads files one at a time, tracks their progress and queues their jobs. */
import { createStore, type StoreApi } from 'zustand';
import { MAX_LIBRARY_FILE_BYTES } from '#shared/contract/library.ts';
import type { TransferError } from '#shared/contract/uploads.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import type { LibraryFile } from '#shared/domain/model.ts';
import { findPlate } from '#shared/domain/parts/plates.ts';
import type { Replica } from '../../../store/replica/replica-store.ts';
import type { LibraryClient } from '../library-client.ts';
import { distinctBy } from '#shared/lib/arrays.ts';
import { learnModel } from '../../printers/new-printer.ts';
import { asOneCommand, isComplete, jobsFor } from '../queue-plates.ts';

/**
 * `queue` adds a file to the library and also creates a job for each of its plates. So does a printer, for itself.
 * `draft` adds it to the library for the form with that draft id, which takes it from the list of uploads.
 * `part` adds it to the library as a plate of that part.
 */
export type UploadTarget =
  'library' | 'queue' | Readonly<{ printer: string } | { draft: string } | { part: string }>;

export const printerOf = (target: UploadTarget) =>
  typeof target === 'object' && 'printer' in target ? target.printer : undefined;

export const draftOf = (target: UploadTarget) =>
  typeof target === 'object' && 'draft' in target ? target.draft : undefined;

const partIdOf = (target: UploadTarget) =>
  typeof target === 'object' && 'part' in target ? target.part : undefined;

export type UploadStatus = Readonly<
  | { state: 'waiting' }
  | { state: 'sending'; sentBytes: number }
  | { state: 'failed'; error: TransferError }
  /**
   * The file is in the library. `known`: it was there already. `uploaded`: its jobs wait for the files that were
   * dropped with it. `incomplete`: its jobs need details that it does not state.
   */
  | { state: 'added' | 'known' | 'uploaded' | 'queued' | 'notQueued' | 'incomplete'; record: LibraryFile }
>;

export type Upload = Readonly<{
  key: number;
  file: File;
  target: UploadTarget;
  status: UploadStatus;
  /** The model that a printer has taken from this file. */
  learnt?: Readonly<{ printer: string; model: string }>;
}>;

export type Uploader = Readonly<{
  store: StoreApi<Readonly<{ uploads: readonly Upload[] }>>;
  /**
   * Uploads the files, then creates all their jobs in one command, so that one undo removes them. A file that fails
   * does not stop the others. Resolves with the uploads that were not cancelled; never rejects.
   * @param folder where files that are new to the library go
   */
  add: (files: readonly File[], target: UploadTarget, folder?: string) => Promise<readonly Upload[]>;
  /** Removes an upload from the list, and cancels it if it has not finished. */
  remove: (key: number) => void;
}>;

type UploaderOptions = Readonly<{
  upload: LibraryClient['upload'];
  replica: Pick<StoreApi<Pick<Replica, 'tables'>>, 'getState' | 'subscribe'>;
  /** Runs a command and shows any failure. Resolves with whether it was accepted. */
  run: (command: CommandInput) => Promise<boolean>;
  mayEditPrinters?: () => boolean;
}>;

export function createUploader({ upload, replica, run, mayEditPrinters }: UploaderOptions): Uploader {
  const store: Uploader['store'] = createStore(() => ({ uploads: [] as readonly Upload[] }));
  let nextKey = 0;
  let sending: Readonly<{ key: number; controller: AbortController }> | null = null;
  let previous: Promise<unknown> = Promise.resolve();

  const find = (key: number) => store.getState().uploads.find((entry) => entry.key === key);
  const update = (key: number, change: Partial<Upload>) =>
    store.setState(({ uploads }) => ({
      uploads: uploads.map((entry) => (entry.key === key ? { ...entry, ...change } : entry)),
    }));
  const setStatus = (key: number, status: UploadStatus) => update(key, { status });

  const send = async ({ key, file, target }: Upload): Promise<void> => {
    const fail = (error: TransferError) => setStatus(key, { state: 'failed', error });
    const error = await checkFile(file);
    if (error !== null) fail(error);
    if (find(key)?.status.state !== 'waiting') return;
    const known = replica.getState().tables.files;
    const onProgress = (sentBytes: number) => setStatus(key, { state: 'sending', sentBytes });
    sending = { key, controller: new AbortController() };
    onProgress(0);
    const result = await upload(file, { signal: sending.controller.signal, onProgress });
    const record = result.ok ? await waitForRecord(replica, result.id) : undefined;
    if (record === undefined) fail(result.ok ? 'unknownOutcome' : result.error);
    else if (target !== 'queue' && printerOf(target) === undefined)
      setStatus(key, { state: known.has(record.id) ? 'known' : 'added', record });
    else setStatus(key, { state: isComplete(record.plates) ? 'uploaded' : 'incomplete', record });
  };

  const queueUploaded = async (printer: string | undefined) => {
    const ready = store
      .getState()
      .uploads.flatMap(({ key, status }) =>
        status.state === 'uploaded' ? { key, record: status.record } : [],
      );
    if (ready.length === 0) return;
    const accepted = await run(
      asOneCommand(ready.flatMap(({ record }) => jobsFor(record.id, record.plates, {}, printer))),
    );
    for (const { key, record } of ready) setStatus(key, { state: accepted ? 'queued' : 'notQueued', record });
  };

  /** Files for several models leave it open which one a new printer is. */
  const completePrinter = async (uploads: readonly Upload[]) => {
    const printers = [...replica.getState().tables.printers.values()];
    const modelOf = ({ status }: Upload) => ('record' in status && status.record.printerModel) || '';
    const [lesson, another] = distinctBy(uploads, modelOf).flatMap((one) => {
      const edit = modelOf(one) && learnModel(printers, modelOf(one));
      return edit ? { key: one.key, edit } : [];
    });
    if (!lesson || another || !mayEditPrinters?.()) return;
    const { key, edit } = lesson;
    if (await run(edit)) update(key, { learnt: { printer: edit.id, model: edit.model } });
  };

  /** The other plates of a project are other things, so it gives only the plate with the number that the part's have. */
  const addPlates = async (id: string, uploads: readonly Upload[]) => {
    const plateIndex = replica.getState().tables.parts.get(id)?.plates[0]?.plateIndex;
    const commands = uploads
      .flatMap(({ status }) => ('record' in status ? status.record : []))
      .map(
        (file) =>
          ({
            type: 'part.setPlate',
            id,
            fileId: file.id,
            plate: findPlate(file, plateIndex)?.index,
          }) as const,
      );
    if (commands.length > 0) await run(asOneCommand(commands));
  };

  return {
    store,
    add(files, target, folder = '') {
      const added = files.map((file): Upload => ({
        key: nextKey++,
        file,
        target,
        status: { state: 'waiting' },
      }));
      store.setState(({ uploads }) => ({ uploads: [...uploads, ...added] }));
      const done = previous.then(async () => {
        for (const entry of added) await send(entry);
        await completePrinter(added.flatMap(({ key }) => find(key) ?? []));
        await queueUploaded(printerOf(target));
        const uploads = added.flatMap(({ key }) => find(key) ?? []);
        const ids = uploads.flatMap(({ status }) => (status.state === 'added' ? status.record.id : []));
        if (folder !== '' && ids.length > 0)
          await run(asOneCommand(ids.map((id) => ({ type: 'file.edit', id, folder }))));
        const part = partIdOf(target);
        if (part !== undefined) await addPlates(part, uploads);
        return uploads;
      });
      previous = done;
      return done;
    },
    remove(key) {
      store.setState(({ uploads }) => ({ uploads: uploads.filter((entry) => entry.key !== key) }));
      if (sending?.key === key) sending.controller.abort();
    },
  };
}

/** Finds the problems that a browser would report as a network error. A dropped folder is a file that cannot be read. */
async function checkFile(file: File): Promise<TransferError | null> {
  if (file.size > MAX_LIBRARY_FILE_BYTES) return 'fileTooLarge';
  try {
    await file.slice(0, 1).arrayBuffer();
    return null;
  } catch {
    return 'cannotOpen';
  }
}

const RECORD_TIMEOUT_MS = 10_000;

/** The reply to an upload can overtake the change stream. Resolves with undefined if the record does not follow. */
function waitForRecord(replica: UploaderOptions['replica'], id: string): Promise<LibraryFile | undefined> {
  const read = () => replica.getState().tables.files.get(id);
  return new Promise((resolve) => {
    const finish = () => {
      clearTimeout(timer);
      unsubscribe();
      resolve(read());
    };
    const check = () => {
      if (read() !== undefined) finish();
    };
    const timer = setTimeout(finish, RECORD_TIMEOUT_MS);
    const unsubscribe = replica.subscribe(check);
    check();
  });
}
