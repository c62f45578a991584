import { useState } from 'react';
import type { SingleInput } from '#shared/domain/commands.ts';
import type { Job } from '#shared/domain/model.ts';
import { BusyButton } from '../../../components/busy-button.tsx';
import { CloseButton, Modal } from '../../../components/modal.tsx';
import { useRunCommand } from '../../../store/commands/command-context.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';

/** Actions for the selected queued jobs. Each is one batch, so it applies to all of them or to none. */
export function BulkActions({ jobs }: Readonly<{ jobs: readonly Job[] }>) {
  const { t, number } = useTranslator();
  const runCommand = useRunCommand();
  const [confirming, setConfirming] = useState(false);
  const run = (commands: SingleInput[]) => runCommand({ type: 'batch', commands }, 'page');
  const cancel = () => {
    setConfirming(false);
    run(jobs.map(({ id }) => ({ type: 'job.cancel', id })));
  };
  const selected = t('jobs.bulk.selected', { count: jobs.length });
  return (
    <section className="selected-bar" aria-label={t('jobs.bulk.bar')}>
      <p role="status" className="selected-count">
        <strong>{selected}</strong>
      </p>
      <div className="selected-actions">
        {[true, false].map((held) => {
          const targets = jobs.filter((job) => job.held !== held);
          return (
            targets.length > 0 && (
              <button
                key={String(held)}
                type="button"
                className="button"
                onClick={() => run(targets.map(({ id }) => ({ type: 'job.hold', id, held })))}
              >
                {t(held ? 'jobs.hold' : 'jobs.resume')} ({number(targets.length)})
              </button>
            )
          );
        })}
        <button type="button" className="button" onClick={() => setConfirming(true)}>
          {t('jobs.bulk.cancel')}
        </button>
      </div>
      {confirming && (
        <Modal title={t('jobs.bulk.confirm')} description={selected} onClose={() => setConfirming(false)}>
          <footer className="modal-foot">
            <CloseButton />
            <BusyButton kind="danger" busy={false} onClick={cancel}>
              {t('jobs.bulk.cancel')}
            </BusyButton>
          </footer>
        </Modal>
      )}
    </section>
  );
}
