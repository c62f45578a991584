import { X } from 'lucide-react';
import { memo, useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import type { Tone } from '#shared/contract/health-messages.ts';
import type { TransferError } from '#shared/contract/uploads.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import type { LibraryFile } from '#shared/domain/model.ts';
import { ToneIcon } from '../../../components/tone-icon.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { formatTransferError } from '../library-client.ts';
import { useUploadFolder } from '../folders.tsx';
import { addFiles, askForDetails } from './upload-context.ts';
import { draftOf, printerOf } from './upload-target.ts';
import { offerFor } from './uploader.ts';
import type { Upload, UploadStatus } from './upload.ts';
import { useUiStore, openDialog } from '../../../store/ui-store.ts';
import { useClients } from '../../../store/clients.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { CommandButton } from '../../today/buttons.tsx';
import { asOneCommand, isComplete, jobsFor } from '../queue-plates.ts';
import { formatProblems } from '#shared/contract/mixed-messages.ts';

const TONES: Readonly<Record<UploadStatus['state'], Tone>> = {
  waiting: 'idle',
  sending: 'idle',
  uploaded: 'idle',
  added: 'good',
  known: 'good',
  queued: 'good',
  filled: 'good',
  attached: 'good',
  attachment: 'warn',
  incomplete: 'warn',
  model: 'warn',
  offered: 'warn',
  returned: 'good',
  strays: 'warn',
  unnamed: 'warn',
  notQueued: 'warn',
  skipped: 'warn',
  failed: 'bad',
};
export const isActive = ({ status }: Upload) => TONES[status.state] === 'idle';
const hasSucceeded = ({ status }: Upload) => TONES[status.state] === 'good';

/** Errors that are not the file's fault. */
const RETRYABLE: ReadonlySet<TransferError> = new Set([
  'unreachable',
  'unavailable',
  'unknownOutcome',
  'internal',
  'diskFull',
]);

const canRetry = (status: UploadStatus) => status.state === 'failed' && RETRYABLE.has(status.error);
/** Nothing can be done about it here, so it needs to be listed only until it has been seen. */
const isRefused = ({ status }: Upload) =>
  status.state === 'notQueued' ||
  status.state === 'skipped' ||
  (status.state === 'failed' && !canRetry(status));

/** How long an outcome stays listed. For a refusal this counts from the next thing that the person does. */
const SHOWN_MS = 4_000;

/** The progress and outcome of this window's uploads. */
export function UploadPanel({ showsQueued = true }: Readonly<{ showsQueued?: boolean }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { store, remove } = useClients().uploader;
  const all = useStore(store).uploads;
  const uploads = useMemo(
    () => all.filter(({ status }) => showsQueued || status.state !== 'queued'),
    [all, showsQueued],
  );
  // The open form lists its own.
  const draftId = useUiStore((ui) => ui.draftId);
  const listed = uploads.filter(({ target }) => draftOf(target) !== draftId);
  const isBusy = uploads.some(isActive);

  useEffect(() => {
    if (isBusy) return;
    const removeSoon = (which: readonly Upload[]) =>
      setTimeout(() => {
        for (const { key } of which) remove(key);
      }, SHOWN_MS);
    const timer = removeSoon(uploads.filter(hasSucceeded));
    // A form keeps its own refusals while it is open.
    const refused = uploads.filter((upload) => isRefused(upload) && draftOf(upload.target) !== draftId);
    const moveOn = () => removeSoon(refused);
    const listening = new AbortController();
    for (const type of ['click', 'hashchange'])
      addEventListener(type, moveOn, { once: true, signal: listening.signal });
    return () => {
      clearTimeout(timer);
      listening.abort();
    };
  }, [isBusy, uploads, draftId, remove]);

  useEffect(() => {
    if (!isBusy) return;
    const confirmLeaving = (event: Event) => event.preventDefault();
    addEventListener('beforeunload', confirmLeaving);
    return () => removeEventListener('beforeunload', confirmLeaving);
  }, [isBusy]);

  const active = uploads.filter(isActive);
  const cancelAll = () => {
    for (const { key } of active) remove(key);
  };
  return (
    <>
      {/* Announces outcomes, but not every step of progress. */}
      <div aria-live="polite" className="sr-only">
        {uploads
          .filter((upload) => !isActive(upload))
          .map((upload) => (
            <p key={upload.key}>{`${upload.file.name}: ${formatStatus(translator, upload)}`}</p>
          ))}
      </div>
      {listed.length > 0 && (
        <section className="uploads" aria-label={t('files.uploads.title')}>
          <ul>
            {listed.map((upload) => (
              <UploadRow key={upload.key} upload={upload} />
            ))}
          </ul>
          {active.length > 1 && (
            <button type="button" className="button small" onClick={cancelAll}>
              {t('files.uploads.cancelAll')}
            </button>
          )}
        </section>
      )}
    </>
  );
}

export const UploadRow = memo(function UploadRow({ upload }: Readonly<{ upload: Upload }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { uploader } = useClients();
  const { key, file, target, status } = upload;
  const { name, size } = file;
  const folder = useUploadFolder();
  const percent =
    status.state === 'sending' ? Math.floor((100 * status.sentBytes) / Math.max(1, size)) : null;
  const retry = () => {
    uploader.remove(key);
    void addFiles(uploader, [file], target, folder);
  };
  return (
    <li className="upload">
      <ToneIcon tone={TONES[status.state]} />
      <div>
        <p className="upload-name">{name}</p>
        {percent !== null && (
          <div role="progressbar" className="progress-bar" aria-label={name} aria-valuenow={percent}>
            <span style={{ inlineSize: `${percent}%` }} />
          </div>
        )}
        <p className={status.state === 'failed' ? 'field-error' : 'hint numeric'}>
          {formatStatus(translator, upload)}
        </p>
        {status.state === 'offered' && <Offer upload={upload} file={status.record} />}
        {status.state === 'unnamed' && <Unnamed upload={upload} file={status.record} />}
        {(status.state === 'incomplete' || status.state === 'model') && (
          <button type="button" className="button small" onClick={() => askForDetails(uploader, upload)}>
            {t(status.state === 'model' ? 'orderScreens.new' : 'files.uploads.addDetails')}
          </button>
        )}
        {canRetry(status) && (
          <button type="button" className="button small" onClick={retry}>
            {t('jobs.history.tryAgain')}
          </button>
        )}
      </div>
      <button
        type="button"
        className="button icon quiet small"
        aria-label={t(isActive(upload) ? 'files.uploads.cancel' : 'files.uploads.dismiss', { name })}
        onClick={() => uploader.remove(key)}
      >
        <X size={14} />
      </button>
    </li>
  );
});

/** Gives a sliced file to the model that it was made from, or else queues it after all. */
function Offer({ upload: { key, target }, file }: Readonly<{ upload: Upload; file: LibraryFile }>) {
  const { t } = useTranslator();
  const { remove } = useClients().uploader;
  const offer = offerFor(
    useReplica(({ tables }) => tables),
    file,
  );
  const isAnswered = offer === undefined;
  useEffect(() => {
    if (isAnswered) remove(key);
  }, [isAnswered, key, remove]);
  if (isAnswered) return null;
  const jobs = isComplete(file.plates) ? jobsFor(file.id, file.plates, {}, printerOf(target)) : [];
  return (
    <div className="task-action">
      <CommandButton needs="jobs.manage" kind="primary" command={asOneCommand(offer.yes)}>
        {t('files.uploads.useFor', { name: offer.subject.name })}
      </CommandButton>
      <CommandButton needs="jobs.manage" command={asOneCommand([...offer.no, ...jobs])}>
        {t('files.uploads.ownPart')}
      </CommandButton>
    </div>
  );
}

/** A sliced file without names may make several of the models that wait, or be a part of its own. */
function Unnamed({ upload, file }: Readonly<{ upload: Upload; file: LibraryFile }>) {
  const { t } = useTranslator();
  const { uploader } = useClients();
  const choose = () => {
    uploader.remove(upload.key);
    openDialog({ form: 'file.mix', id: file.id });
  };
  const queue = () => askForDetails(uploader, { ...upload, status: { state: 'incomplete', record: file } });
  return (
    <div className="task-action">
      <button type="button" className="button small" onClick={choose}>
        {t('mixed.returned.choose')}
      </button>
      <button type="button" className="button small" onClick={queue}>
        {t('files.uploads.ownPart')}
      </button>
    </div>
  );
}

function formatStatus(translator: Translator, { file, status }: Upload): string {
  const { t, fileSize } = translator;
  switch (status.state) {
    case 'returned':
    case 'strays': {
      const queued = status.plates.some(({ isQueued }) => isQueued) ? [t('mixed.returned.queued')] : [];
      return [...queued, ...status.plates.flatMap((plate) => formatProblems(translator, plate))].join(' ');
    }
    case 'unnamed':
      return t('mixed.returned.unnamed');
    case 'sending':
      return status.sentBytes < file.size
        ? t('files.uploads.sending', { sent: fileSize(status.sentBytes), size: fileSize(file.size) })
        : t('files.uploads.saving');
    case 'failed':
      return formatTransferError(translator, status.error);
    case 'skipped':
      return status.error === 'unsupportedFile'
        ? t('files.uploads.notPrintable')
        : t('files.uploads.skipped', { reason: formatTransferError(translator, status.error) });
    case 'queued':
      return t('files.uploads.queued', {
        count: Math.max(1, status.record.plates.length),
      });
    case 'known':
      return t('files.uploads.known', { name: status.record.name });
    default:
      return t(`files.uploads.${status.state}`);
  }
}
