import { FlaskConical, Trash2 } from 'lucide-react';
import { useRef, useState } from 'react';
import type { CommandInput } from '../../shared/domain/commands.ts';
import { BusyButton } from '../parts/busy-button.tsx';
import { FormSaid } from '../parts/form-said.tsx';
import { Modal } from '../parts/modal.tsx';
import { newKey } from '../store/commander.ts';
import { useCommander } from '../store/commander-context.ts';
import { useWords } from '../store/language.ts';
import { useReplica } from '../store/replica.ts';
import { outcomeWords } from '../view/outcome.ts';
import { sampleRecords, sampleState, withoutSamples } from './records.ts';

/** Offers to add sample records to an empty shop, or to remove them. */
export function SampleRecords() {
  const { t } = useWords();
  const state = useReplica(({ tables }) => sampleState(tables));
  if (state === 'none') return null;
  return (
    <section className="samples" aria-label={t('shop.samples.label')}>
      {state === 'offer' && <Offer />}
      {state === 'there' && <There />}
      {state === 'inUse' && <p className="muted">{t('shop.samples.inUse')}</p>}
    </section>
  );
}

function Offer() {
  const words = useWords();
  const { t } = words;
  const { busy, sentence, send } = useSending();
  return (
    <>
      <BusyButton
        busy={busy}
        icon={<FlaskConical aria-hidden size={16} />}
        onClick={() => void send(sampleRecords(words, Date.now()))}
      >
        {t('shop.samples.add')}
      </BusyButton>
      <p className="muted">{t('shop.samples.explained')}</p>
      <FormSaid sentence={sentence} />
    </>
  );
}

function There() {
  const { t } = useWords();
  const [asking, setAsking] = useState(false);
  return (
    <>
      <button type="button" className="button" onClick={() => setAsking(true)}>
        <Trash2 aria-hidden size={16} />
        {t('shop.samples.remove')}
      </button>
      <p className="muted">{t('shop.samples.removeWhy')}</p>
      {asking && <Removal onClose={() => setAsking(false)} />}
    </>
  );
}

function Removal({ onClose }: Readonly<{ onClose: () => void }>) {
  const { t } = useWords();
  const { busy, sentence, send } = useSending();
  const remove = async () => {
    if (await send(withoutSamples(useReplica.getState().tables))) onClose();
  };
  return (
    <Modal title={t('shop.samples.remove')} description={t('shop.samples.removeWhy')} onClose={onClose}>
      <FormSaid sentence={sentence} />
      <footer className="modal-foot">
        <BusyButton busy={false} onClick={onClose}>
          {t('shop.cancel')}
        </BusyButton>
        <BusyButton kind="danger" busy={busy} onClick={() => void remove()}>
          {t('shop.samples.remove')}
        </BusyButton>
      </footer>
    </Modal>
  );
}

/** Sends one command at a time. After an unknown outcome, the next call retries that command with its key. */
function useSending() {
  const words = useWords();
  const commander = useCommander();
  const [busy, setBusy] = useState(false);
  const [sentence, setSentence] = useState<string | null>(null);
  const doubt = useRef<Readonly<{ key: string; command: CommandInput }> | null>(null);
  const send = async (wanted: CommandInput): Promise<boolean> => {
    const { key, command } = doubt.current ?? { key: newKey(), command: wanted };
    setBusy(true);
    setSentence(null);
    const outcome = await commander.send(command, key);
    setBusy(false);
    doubt.current = outcome.kind === 'unknown' ? { key, command } : null;
    if (outcome.kind !== 'accepted') setSentence(outcomeWords(words, outcome));
    return outcome.kind === 'accepted';
  };
  return { busy, sentence, send } as const;
}
