import { Copy, Link, Terminal } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { NewInvitation } from '#shared/contract/membership.ts';
import { invitationLink } from '../../onboarding/invitation-link.ts';
import { BusyButton } from '../../../components/busy-button.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { copyText } from '../../../lib/clipboard.ts';
import { CloseButton } from '../../../components/modal.tsx';

/** It asks for the invitation, because sudo logs its arguments and other users can read them. */
const JOIN_COMMAND = 'sudo printraft join --always-on';

/** Shows a new invitation as a QR code, as text and as a link, and the command that uses it. */
export function ShareInvitation({ invitation }: Readonly<{ invitation: NewInvitation }>) {
  const { t } = useTranslator();
  const [copied, setCopied] = useState('');
  const { text, qr } = invitation;
  // The submit button that had the focus has been unmounted.
  const first = useRef<HTMLButtonElement>(null);
  useEffect(() => first.current?.focus(), []);
  const copy = (value: string) => setCopied(t(copyText(value) ? 'shop.add.copied' : 'shop.add.notCopied'));
  return (
    <div className="invitation">
      {qr !== null && (
        <img
          className="invitation-qr"
          alt={t('shop.add.qr')}
          src={`data:image/svg+xml,${encodeURIComponent(qr)}`}
        />
      )}
      <ShareOption name={t('shop.add.text')} text={text}>
        <BusyButton ref={first} busy={false} icon={<Copy size={15} />} onClick={() => copy(text)}>
          {t('shop.add.copy')}
        </BusyButton>
      </ShareOption>
      <ShareOption name={t('shop.add.command')} hint={t('shop.add.commandHint')} text={JOIN_COMMAND}>
        <BusyButton busy={false} icon={<Terminal size={15} />} onClick={() => copy(JOIN_COMMAND)}>
          {t('shop.add.copyCommand')}
        </BusyButton>
      </ShareOption>
      <ShareOption name={t('shop.add.link')} hint={t('shop.add.linkHint')} text={invitationLink(text)}>
        <BusyButton busy={false} icon={<Link size={15} />} onClick={() => copy(invitationLink(text))}>
          {t('shop.add.copyLink')}
        </BusyButton>
      </ShareOption>
      <footer className="modal-foot">
        <span role="status" className="muted invitation-copied">
          {copied}
        </span>
        <CloseButton />
      </footer>
    </div>
  );
}

type ShareOptionProps = Readonly<{ name: string; hint?: string; text: string; children: ReactNode }>;

function ShareOption({ name, hint: description, text, children }: ShareOptionProps) {
  return (
    <section className="invitation-method">
      <div className="invitation-method-head">
        <h3>{name}</h3>
        {children}
      </div>
      {description !== undefined && <p className="muted">{description}</p>}
      <p className="invitation-text" aria-label={name} tabIndex={0}>
        {text}
      </p>
    </section>
  );
}
