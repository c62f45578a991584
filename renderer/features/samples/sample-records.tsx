import { FlaskConical, Trash2 } from 'lucide-react';
import { useState } from 'react';
import { BusyButton } from '../../components/busy-button.tsx';
import { FormError } from '../../components/forms/form-error.tsx';
import { CloseButton, Modal } from '../../components/modal.tsx';
import { useSendCommand } from '../../store/commands/use-send-command.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { selectHasRecords, useReplica } from '../../store/replica/replica-store.ts';
import { addSamplesCommand, getSampleState, removeSamplesCommand } from './sample-data.ts';
import { Allowed } from '../../components/allowed.tsx';

/** Offers to add sample records to an empty shop, or to remove them. */
export function SampleRecords() {
  const { t } = useTranslator();
  const state = useReplica((replica) =>
    selectHasRecords(replica) ? getSampleState(replica.tables) : 'none',
  );
  if (state === 'none') return null;
  return (
    <Allowed needs="printer.create">
      <section className="samples" aria-label={t('shop.samples.label')}>
        {state === 'offer' && <AddSamples />}
        {state === 'there' && <RemoveSamples />}
        {state === 'inUse' && <p className="muted">{t('shop.samples.inUse')}</p>}
      </section>
    </Allowed>
  );
}

function AddSamples() {
  const translator = useTranslator();
  const { t } = translator;
  const { busy, errorMessage, send } = useSendCommand();
  return (
    <>
      <BusyButton
        busy={busy}
        icon={<FlaskConical size={16} />}
        onClick={() => void send(addSamplesCommand(translator, Date.now()))}
      >
        {t('shop.samples.add')}
      </BusyButton>
      <p className="muted">{t('shop.samples.explained')}</p>
      <FormError message={errorMessage} />
    </>
  );
}

function RemoveSamples() {
  const { t } = useTranslator();
  const [confirming, setConfirming] = useState(false);
  return (
    <>
      <button type="button" className="button" onClick={() => setConfirming(true)}>
        <Trash2 size={16} />
        {t('shop.samples.remove')}
      </button>
      <p className="muted">{t('shop.samples.removeText')}</p>
      {confirming && <RemoveSamplesDialog onClose={() => setConfirming(false)} />}
    </>
  );
}

function RemoveSamplesDialog({ onClose }: Readonly<{ onClose: () => void }>) {
  const { t } = useTranslator();
  const { busy, errorMessage, send } = useSendCommand();
  const remove = async () => {
    if (await send(removeSamplesCommand(useReplica.getState().tables))) onClose();
  };
  return (
    <Modal title={t('shop.samples.remove')} description={t('shop.samples.removeText')} onClose={onClose}>
      <FormError message={errorMessage} />
      <footer className="modal-foot">
        <CloseButton />
        <BusyButton kind="danger" busy={busy} onClick={() => void remove()}>
          {t('shop.samples.remove')}
        </BusyButton>
      </footer>
    </Modal>
  );
}
