import { Check, CircleAlert, LoaderCircle } from 'lucide-react';
import type { Joining } from '../../shared/contract/membership.ts';
import { membershipWords } from '../../shared/contract/membership-words.ts';
import { BusyButton } from '../parts/busy-button.tsx';
import { useWords } from '../store/language.ts';
import type { Managing } from '../store/manager-context.ts';
import { grouped } from '../view/lobby.ts';

type UnderWayProps = Readonly<{
  joining: Exclude<Joining, { phase: 'idle' }>;
  managing: Managing;
}>;

/** Shows the state of the current join attempt. */
export function UnderWay({ joining, managing }: UnderWayProps) {
  const { t } = useWords();
  const { busy, sentence, manage } = managing;
  const cancel = () => void manage({ action: 'cancel' });
  return (
    <section className="card lobby-attempt" aria-label={t('lobby.underWay.title')}>
      <div role="status" className="lobby-told">
        <Told joining={joining} />
      </div>
      {sentence !== null && <p role="alert">{sentence}</p>}
      <div className="lobby-actions">
        {joining.phase === 'compare' && !joining.confirmed && (
          <BusyButton
            kind="primary"
            busy={busy}
            icon={<Check aria-hidden size={15} />}
            onClick={() => void manage({ action: 'confirm' })}
          >
            {t('lobby.underWay.same')}
          </BusyButton>
        )}
        <BusyButton busy={busy} onClick={cancel}>
          {t(joining.phase === 'failed' ? 'lobby.underWay.back' : 'lobby.underWay.cancel')}
        </BusyButton>
      </div>
    </section>
  );
}

function Told({ joining }: Pick<UnderWayProps, 'joining'>) {
  const words = useWords();
  switch (joining.phase) {
    case 'connecting':
      return (
        <>
          <LoaderCircle aria-hidden size={22} className="spin" />
          <p>{membershipWords(words, joining)}</p>
        </>
      );
    case 'failed':
      return (
        <>
          <CircleAlert aria-hidden size={22} className="tone" data-tone="bad" />
          <p>{membershipWords(words, joining)}</p>
        </>
      );
    case 'compare':
      return <Compare {...joining} />;
  }
}

function Compare({ shop, member, digits, confirmed }: Extract<Joining, { phase: 'compare' }>) {
  const { t } = useWords();
  return (
    <>
      <h2 className="truncate">{shop}</h2>
      <p
        className="lobby-digits"
        aria-label={t('lobby.underWay.digits', { digits: digits.split('').join(' ') })}
      >
        {grouped(digits)}
      </p>
      {confirmed ? (
        <p>
          <LoaderCircle aria-hidden size={16} className="spin" /> {t('lobby.underWay.waiting', { member })}
        </p>
      ) : (
        <p>{t('lobby.underWay.compare', { member })}</p>
      )}
    </>
  );
}
