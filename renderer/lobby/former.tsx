import { MonitorOff } from 'lucide-react';
import { useState } from 'react';
import type { Lobby } from '../../shared/contract/membership.ts';
import { membershipWords } from '../../shared/contract/membership-words.ts';
import { BusyButton } from '../parts/busy-button.tsx';
import { Modal } from '../parts/modal.tsx';
import { useWords } from '../store/language.ts';
import type { Managing } from '../store/manager-context.ts';

type FormerProps = Readonly<{ former: NonNullable<Lobby['former']>; managing: Managing }>;

/** Shown when this workstation has left or been removed from its shop. */
export function Former({ former, managing }: FormerProps) {
  const words = useWords();
  const { t } = words;
  const [asking, setAsking] = useState(false);
  const { busy, sentence, manage } = managing;
  return (
    <section className="card lobby-attempt" aria-label={t('lobby.former.title')}>
      <div className="lobby-told">
        <MonitorOff aria-hidden size={22} />
        <h2 className="truncate">{former.shop}</h2>
        <p>{membershipWords(words, former)}</p>
        <p className="muted">{t('lobby.former.goesOn')}</p>
      </div>
      {sentence !== null && <p role="alert">{sentence}</p>}
      <div className="lobby-actions">
        <BusyButton kind="primary" busy={busy} onClick={() => setAsking(true)}>
          {t('lobby.former.ask')}
        </BusyButton>
      </div>
      {asking && (
        <Modal
          title={t('lobby.former.over')}
          description={t('lobby.former.description')}
          onClose={() => setAsking(false)}
        >
          <footer className="modal-foot">
            <BusyButton busy={false} onClick={() => setAsking(false)}>
              {t('lobby.former.cancel')}
            </BusyButton>
            <BusyButton
              kind="primary"
              busy={busy}
              onClick={() => void manage({ action: 'startOver' }).then(() => setAsking(false))}
            >
              {t('lobby.former.submit')}
            </BusyButton>
          </footer>
        </Modal>
      )}
    </section>
  );
}
