/** Uploads files one at a time, tracks their progress and queues their jobs. */
import { createStore, type StoreApi } from 'zustand';
import { MAX_LIBRARY_FILE_BYTES } from '#shared/contract/library.ts';
import type { Attachment } from '#shared/domain/files/attachment-schema.ts';
import type { Attach, TransferError } from '#shared/contract/uploads.ts';
import type { CommandInput, SingleInput } from '#shared/domain/commands.ts';
import type { LibraryFile, Shop } from '#shared/domain/model.ts';
import { awaitsSlicing } from '#shared/domain/parts/plates.ts';
import type { Replica } from '../../../store/replica/replica-store.ts';
import type { LibraryClient } from '../library-client.ts';
import type { ItemOf } from '#shared/attention/item.ts';
import { suggestionItems } from '#shared/attention/same-part.ts';
import type { Allows } from '#shared/contract/requirements.ts';
import { isModel } from '#shared/domain/files/schema.ts';
import { demandsOf, profilesOf } from '#shared/domain/slicing/tasks.ts';
import { asOneCommand, isComplete, jobsFor } from '../queue-plates.ts';
import type { FillTarget } from '../../personalised/fill-target.ts';
import { plateFor, questionByName, questionOnPart } from './version-question.ts';
import { linesNamedIn } from '#shared/domain/orders/named-line.ts';
import { returnedPlates } from '#shared/domain/parts/returned-plates.ts';
import { waitingModels } from '#shared/domain/slicing/downloads.ts';
import {
  addToOf,
  attachOf,
  customerOf,
  draftOf,
  isQueue,
  lineOf,
  partIdOf,
  printerOf,
  type UploadTarget,
} from './upload-target.ts';
import { attachmentsIn, recordsOf, type Upload, type UploadStatus } from './upload.ts';

/** The question whether a sliced file is that of a model that work waits for, if there is one. */
export function offerFor(shop: Shop, { id }: LibraryFile): ItemOf<'samePart'> | undefined {
  const awaited = demandsOf(shop).filter(
    ({ part, material, isRequest }) => !isRequest && awaitsSlicing(shop, { part: part.id, material }),
  );
  return (awaited.length > 0 ? suggestionItems(shop) : []).find(
    ({ subject, files, version }) =>
      version === null &&
      files.some((file) => file.id === id) &&
      awaited.some(({ part }) => part.id === subject.id),
  );
}

/** Whether a file names none of its objects, while several models wait to be sliced by hand. */
function mayBeMixed(shop: Shop, { plates: [plate, another] }: LibraryFile): boolean {
  const isByHand = shop.slicers.size === 0 || profilesOf(shop).length === 0;
  return !another && plate?.partCount === undefined && isByHand && waitingModels(shop).length > 1;
}

export type Uploader = Readonly<{
  store: StoreApi<Readonly<{ uploads: readonly Upload[] }>>;
  /**
   * Uploads the files, then creates all their jobs in one command, so that one undo removes them. A file that fails
   * does not stop the others. Resolves with the uploads that were not cancelled; never rejects.
   * @param folder where files that are new to the library go
   */
  add: (files: readonly File[], target: UploadTarget, folder?: string) => Promise<readonly Upload[]>;
  /** The question whether these finished uploads are a new version of a part, if there is one. */
  questionFor: (uploads: readonly Upload[], target: UploadTarget) => ItemOf<'samePart'> | undefined;
  /** Removes an upload from the list, and cancels it if it has not finished. */
  remove: (key: number) => void;
}>;

type UploaderOptions = Readonly<{
  upload: LibraryClient['upload'];
  replica: Pick<StoreApi<Pick<Replica, 'tables'>>, 'getState' | 'subscribe'>;
  /** Runs a command and shows any failure. Resolves with whether it was accepted. */
  run: (command: CommandInput) => Promise<boolean>;
  allows: Allows;
}>;

export function createUploader({ upload, replica, run, allows }: UploaderOptions): Uploader {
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

  const statusOf = async (id: string, target: UploadTarget, known: Shop['files']): Promise<UploadStatus> => {
    const record = await waitForRecord(replica, id);
    if (record === undefined) return { state: 'failed', error: 'unknownOutcome' };
    const plates = returnedPlates(replica.getState().tables, record);
    const isFine = plates.every(
      ({ isQueued, objects }) => isQueued && objects.every(({ problem }) => !problem),
    );
    if (plates.length > 0) return { state: isFine ? 'returned' : 'strays', plates };
    if (lineOf(target)) return { state: 'uploaded', record };
    if (!isQueue(target)) return { state: known.has(record.id) ? 'known' : 'added', record };
    return { state: nextStep(record, target), record };
  };

  /** Resolves with the uploads that take the place of a ZIP file: one for each file in it. */
  const send = async (entry: Upload, attach: Attach | undefined): Promise<readonly Upload[]> => {
    const { key, file, target } = entry;
    const error = await checkFile(file);
    if (error !== null) setStatus(key, { state: 'failed', error });
    if (find(key)?.status.state !== 'waiting') return [];
    const known = replica.getState().tables.files;
    const onProgress = (sentBytes: number) => setStatus(key, { state: 'sending', sentBytes });
    sending = { key, controller: new AbortController() };
    onProgress(0);
    const result = await upload(file, { signal: sending.controller.signal, onProgress, attach });
    if (result.ok && attach === 'file') {
      setStatus(key, {
        state: 'attachment',
        attachment: { id: result.id, name: file.name.normalize('NFC') },
      });
      return [];
    }
    // A ZIP file of drawings is kept as it is.
    if (!result.ok && result.error === 'nothingInZip' && attach === 'rest' && !isQueue(target)) {
      setStatus(key, { state: 'waiting' });
      return send(entry, 'file');
    }
    if (!result.ok || result.zip === undefined) {
      setStatus(
        key,
        result.ok ? await statusOf(result.id, target, known) : { state: 'failed', error: result.error },
      );
      return [];
    }
    const inZip = (name: string, status: UploadStatus): Upload => ({
      key: nextKey++,
      file: new File([], name),
      target,
      status,
    });
    const { repeats = [], attachments = [] } = result.zip;
    const statuses = await Promise.all(result.zip.files.map((id) => statusOf(id, target, known)));
    const unconfirmed = statuses.find(({ state }) => state === 'failed');
    const contents = unconfirmed
      ? [{ key, file, target, status: unconfirmed }]
      : [
          ...statuses.flatMap((status) =>
            'record' in status
              ? {
                  ...inZip(status.record.name, status),
                  copies: 1 + repeats.filter((id) => id === status.record.id).length,
                }
              : [],
          ),
          ...attachments.map((attachment) => inZip(attachment.name, { state: 'attachment', attachment })),
          ...result.zip.skipped.map(({ name, code }) => inZip(name, { state: 'skipped', error: code })),
        ];
    store.setState(({ uploads }) => ({
      uploads: uploads.flatMap((queued) => (queued.key === key ? contents : queued)),
    }));
    return unconfirmed ? [] : contents;
  };

  /** A file with an order's number in its name fills that order's personalised line, as it does from a slicer. */
  const namedLine = ({ name }: LibraryFile): FillTarget | undefined => {
    const { tables } = replica.getState();
    const [named, another] = allows('jobs.manage') ? linesNamedIn(tables, tables.orders.values(), name) : [];
    return named && !another ? { order: named.order.id, line: named.line.id } : undefined;
  };

  const nextStep = (file: LibraryFile, target: UploadTarget) => {
    if (namedLine(file)) return 'uploaded';
    if (isModel(file)) return customerOf(target) === undefined ? 'model' : 'uploaded';
    if (allows('jobs.manage') && offerFor(replica.getState().tables, file)) return 'offered';
    if (allows('jobs.manage') && mayBeMixed(replica.getState().tables, file)) return 'unnamed';
    return isComplete(file.plates) ? 'uploaded' : 'incomplete';
  };

  const queueUploaded = async (target: UploadTarget, attachments: Attachment[]) => {
    const lineFor = (file: LibraryFile) => lineOf(target) ?? namedLine(file);
    const commandsFor = (file: LibraryFile, copies: number): readonly SingleInput[] => {
      const to = lineFor(file);
      if (to) return [{ type: 'order.fill', id: to.order, line: to.line, part: to.own, fileId: file.id }];
      return isModel(file)
        ? [
            {
              type: 'order.create',
              customer: customerOf(target) ?? '',
              lines: [{ fileId: file.id, quantity: copies }],
              ...(attachments.length > 0 && { attachments }),
            },
          ]
        : jobsFor(file.id, file.plates, {}, printerOf(target)).map((job) => ({
            ...job,
            ...(copies > 1 && { copies }),
          }));
    };
    const ready = store
      .getState()
      .uploads.flatMap(({ key, status, copies = 1 }) =>
        status.state === 'uploaded' ? { key, copies, record: status.record } : [],
      );
    if (ready.length === 0) return;
    const accepted = await run(
      asOneCommand(ready.flatMap(({ record, copies }) => commandsFor(record, copies))),
    );
    for (const { key, record } of ready) {
      const done = lineFor(record) ? 'filled' : 'queued';
      setStatus(key, { state: accepted ? done : 'notQueued', record });
    }
  };

  /** Gives the attachments to the order that they were dropped on, or says what has become of them. */
  const placeAttachments = async (uploads: readonly Upload[], target: UploadTarget) => {
    const added = attachmentsIn(uploads);
    const isForForm = draftOf(target) !== undefined || uploads.some(({ status }) => status.state === 'model');
    if (added.length === 0 || isForForm) return;
    const order = replica.getState().tables.orders.get(addToOf(target));
    const isAttached = order
      ? await run({ type: 'order.edit', id: order.id, attachments: [...order.attachments, ...added] })
      : uploads.some(({ status }) => status.state === 'queued' && isModel(status.record));
    for (const { key, status } of uploads)
      if (status.state === 'attachment')
        setStatus(
          key,
          isAttached ? { ...status, state: 'attached' } : { state: 'skipped', error: 'unsupportedFile' },
        );
  };

  const questionFor: Uploader['questionFor'] = (uploads, target) => {
    const { tables } = replica.getState();
    const part = partIdOf(target);
    if (part !== undefined) return questionOnPart(tables, part, recordsOf(uploads));
    return allows('jobs.manage') ? questionByName(tables, recordsOf(uploads), addToOf(target)) : undefined;
  };

  const addPlates = async (id: string, uploads: readonly Upload[]) => {
    const { tables } = replica.getState();
    const commands = recordsOf(uploads)
      .filter((file) => !isModel(file))
      .map((file): SingleInput => ({
        type: 'part.setPlate',
        id,
        fileId: file.id,
        plate: plateFor(tables, id, file)?.index,
      }));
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
        const sent: Upload[] = [];
        for (const entry of added)
          sent.push(entry, ...(await send(entry, attachOf(entry.file, target, files))));
        const current = () => sent.flatMap(({ key }) => find(key) ?? []);
        await queueUploaded(target, attachmentsIn(current()));
        await placeAttachments(current(), target);
        const uploads = current();
        const ids = uploads.flatMap(({ status }) => (status.state === 'added' ? status.record.id : []));
        if (folder !== '' && ids.length > 0)
          await run(asOneCommand(ids.map((id) => ({ type: 'file.edit', id, folder }))));
        const part = partIdOf(target);
        if (part !== undefined && !questionFor(uploads, target)) await addPlates(part, uploads);
        return uploads;
      });
      previous = done;
      return done;
    },
    questionFor,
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
