import { KeyRound, Ticket } from 'lucide-react';
import { useState } from 'react';
import type { OpenInvitation } from '#shared/contract/membership.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { formatInvitation } from '../format-membership.ts';
import { ActionDialog } from './action-dialog.tsx';

/** Invitations and key files that are still valid. */
export function Invitations({ invitations }: Readonly<{ invitations: readonly OpenInvitation[] }>) {
  const { t } = useTranslator();
  if (invitations.length === 0) return null;
  return (
    <section aria-label={t('shop.invitations.title')} className="open-invitations">
      <h2 className="section-title">{t('shop.invitations.title')}</h2>
      <ul>
        {invitations.map((invitation) => (
          <InvitationRow key={invitation.id} invitation={invitation} />
        ))}
      </ul>
    </section>
  );
}

function InvitationRow({ invitation }: Readonly<{ invitation: OpenInvitation }>) {
  const translator = useTranslator();
  const { t } = translator;
  const [isConfirming, setConfirming] = useState(false);
  const { id, label, kind } = invitation;
  const name = label === '' ? t(`shop.invitations.${kind}`) : label;
  const Icon = kind === 'keyFile' ? KeyRound : Ticket;
  return (
    <li className="open-invitation">
      <Icon size={16} />
      <p>
        {name} <span className="muted">{formatInvitation(translator, invitation)}</span>
      </p>
      <button
        type="button"
        className="button"
        aria-label={t('shop.invitations.revokeNamed', { name })}
        onClick={() => setConfirming(true)}
      >
        {t('shop.invitations.revoke')}
      </button>
      {isConfirming && (
        <ActionDialog
          title={t('shop.invitations.revokeTitle', { name })}
          description={t('shop.invitations.revokeText')}
          submit={t('shop.invitations.revoke')}
          danger
          action={{ action: 'revoke', id }}
          onClose={() => setConfirming(false)}
        />
      )}
    </li>
  );
}
