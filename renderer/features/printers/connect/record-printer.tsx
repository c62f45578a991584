import { useEffect, useRef, useState } from 'react';
import type { RecordingStatus } from '#shared/contract/recordings.ts';
import { BusyButton } from '../../../components/busy-button.tsx';
import { ErrorAlert } from '../../../components/error-alert.tsx';
import { CloseButton, Modal } from '../../../components/modal.tsx';
import { poll } from '../../../lib/poll.ts';
import { useClients } from '../../../store/clients.ts';
import { formatExportError } from '../../../store/files/format-file-error.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { closeDialog } from '../../../store/ui-store.ts';

const STATUS_INTERVAL_MS = 1_000;
const NEXT_ACTION = { none: 'start', recording: 'stop', finished: 'save' } as const;

const formatClock = (seconds: number) =>
  `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;

/** The recording runs on a workstation, so it continues after this dialog is closed. */
export function RecordPrinter({ id }: Readonly<{ id: string }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { ask, files } = useClients();
  const [recording, setRecording] = useState<RecordingStatus | null>(null);
  const [failure, setFailure] = useState<string | null>(null);
  const [busy, setBusy] = useState(false);
  /** Counts actions, so that a status that was asked for before one does not overwrite its result. */
  const actions = useRef(0);
  useEffect(
    () =>
      poll(async () => {
        const before = actions.current;
        const answer = await ask('record', { printer: id, action: 'status' });
        if (answer.ok && actions.current === before) setRecording(answer.recording);
      }, STATUS_INTERVAL_MS),
    [ask, id],
  );

  const run = async (action: 'start' | 'stop' | 'save') => {
    setBusy(true);
    setFailure(null);
    if (action === 'save') {
      const error = await files.saveRecording(id);
      setFailure(error && formatExportError(translator, error));
    } else {
      const answer = await ask('record', { printer: id, action });
      actions.current += 1;
      if (answer.ok) setRecording(answer.recording);
      else setFailure(answer.message);
    }
    setBusy(false);
  };
  const next = NEXT_ACTION[recording?.state ?? 'none'];
  return (
    <Modal
      title={t('connect.record.title', { printer: id })}
      description={t('connect.record.help')}
      onClose={closeDialog}
    >
      <div className="modal-text">
        <p className="muted">{t('connect.record.privacy')}</p>
        <p>
          <span role="status">
            {recording &&
              t(recording.state === 'recording' ? 'connect.record.running' : 'connect.record.ready')}
          </span>{' '}
          {recording?.state === 'recording' && (
            <strong role="timer">
              {t('connect.record.left', { time: formatClock(recording.remainingSeconds) })}
            </strong>
          )}
        </p>
        <ErrorAlert message={failure} />
      </div>
      <footer className="modal-foot">
        <CloseButton />
        {next === 'save' && (
          <button type="button" className="button" onClick={() => void run('start')}>
            {t('connect.record.again')}
          </button>
        )}
        <BusyButton kind="primary" busy={busy} onClick={() => void run(next)}>
          {t(`connect.record.${next}`)}
        </BusyButton>
      </footer>
    </Modal>
  );
}
