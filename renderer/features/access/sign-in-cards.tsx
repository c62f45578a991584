import { Printer } from 'lucide-react';
import { useState } from 'react';
import { formatLanError } from '#shared/contract/lan.ts';
import { FormError } from '../../components/forms/form-error.tsx';
import { CloseButton } from '../../components/modal.tsx';
import { QrCode } from '../../components/qr-code.tsx';
import { PrintPages } from '../../components/paper.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopName } from '../../store/replica/replica-store.ts';
import { useLan } from './lan-controls.tsx';

export type Card = Readonly<{ name: string; password: string }>;

type SignInCardsProps = Readonly<{ cards: readonly Card[]; problems: readonly string[] }>;

/** Cards to print and cut out. They have an address once this computer can be reached from other devices. */
export function SignInCards({ cards, problems }: SignInCardsProps) {
  const translator = useTranslator();
  const { t } = translator;
  const lan = useLan('tablets', null);
  const [failure, setFailure] = useState<string | null>(null);
  const turnOn = async () => {
    const answer = await lan?.change({ enabled: true });
    setFailure(answer?.ok === false ? answer.message : null);
  };
  const lanError = lan?.status.error ? formatLanError(translator, lan.status.error) : null;
  const messages = [...problems, failure ?? lanError].filter((message) => message !== null);
  const sheet = <Sheet cards={cards} address={lan?.status.endpoint?.origins[0]} />;
  return (
    <>
      <FormError message={messages.join(' ') || null} />
      {lan?.status.enabled === false && (
        <div className="settings-row">
          <p className="settings-text">{t('account.class.noAddress')}</p>
          <button type="button" className="button" onClick={() => void turnOn()}>
            {t('account.class.turnOnLan')}
          </button>
        </div>
      )}
      {sheet}
      <footer className="modal-foot">
        <CloseButton />
        <button type="button" className="button primary" autoFocus onClick={() => window.print()}>
          <Printer size={15} />
          {t('account.class.print', { count: cards.length })}
        </button>
      </footer>
      <PrintPages>{sheet}</PrintPages>
    </>
  );
}

function Sheet({ cards, address }: Readonly<{ cards: readonly Card[]; address: string | undefined }>) {
  const { t } = useTranslator();
  const shop = useShopName();
  return (
    <ul className="sign-in-cards">
      {cards.map(({ name, password }) => (
        <li key={name}>
          <div>
            <p>{shop}</p>
            <dl>
              <dt>{t('account.name')}</dt>
              <dd>{name}</dd>
              <dt>{t('account.password.label')}</dt>
              <dd>
                <code>{password}</code>
              </dd>
            </dl>
            {address && <p>{address}</p>}
          </div>
          {address && <QrCode text={address} />}
        </li>
      ))}
    </ul>
  );
}
