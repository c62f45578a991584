import { KeyRound, Pencil, UserPlus, UserRound, UserRoundX } from 'lucide-react';
import { useState } from 'react';
import type { User } from '#shared/domain/access/schema.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { ActionMenu } from '../../components/action-menu.tsx';
import { useIdentity } from '../../store/access/auth-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { SettingsGroup, SettingsRow } from '../settings/settings-controls.tsx';
import { ShopToggle } from '../settings/shop-settings.tsx';
import { AddPerson, EditPerson, RevokeAccess, SetCredential } from './person-dialogs.tsx';

type PersonAction = 'edit' | 'password' | 'pin' | 'remove';
type Open = Readonly<{ action: 'add' } | { action: PersonAction; person: User }>;

/** Lists and manages the people who can sign in. */
export function PeopleSettings() {
  const { t, locale } = useTranslator();
  const users = useTable('users');
  const people = [...users.values()].sort((a, b) => a.name.localeCompare(b.name, locale));
  const [open, setOpen] = useState<Open | null>(null);
  const state = people.length > 0 ? 'on' : 'off';
  return (
    <SettingsGroup title={t('account.people.title')} description={t('settings.shop.description')}>
      <SettingsRow
        name={t(`account.people.${state}.name`)}
        description={t(`account.people.${state}.description`)}
      >
        <button type="button" className="button" onClick={() => setOpen({ action: 'add' })}>
          <UserPlus size={15} />
          {t(`account.people.${state}.action`)}
        </button>
      </SettingsRow>
      {state === 'on' && (
        <>
          <ul className="access-list" aria-label={t('account.people.title')}>
            {people.map((person) => (
              <PersonRow key={person.id} person={person} onAction={(action) => setOpen({ action, person })} />
            ))}
          </ul>
          <ShopToggle
            setting="approvalRequired"
            name={t('account.approval.name')}
            description={t('account.approval.description')}
          />
        </>
      )}
      {open !== null && <PeopleDialog open={open} onClose={() => setOpen(null)} />}
    </SettingsGroup>
  );
}

function PersonRow({
  person,
  onAction,
}: Readonly<{ person: User; onAction: (action: PersonAction) => void }>) {
  const { t } = useTranslator();
  const { id, name, role, hasPassword, hasPin } = person;
  const isSelf = useIdentity()?.id === id;
  const facts = [
    t(`kinds.role.${role}`),
    hasPassword && t('account.password.label'),
    hasPin && t('account.pin.label'),
  ];
  const key = <KeyRound size={15} />;
  return (
    <li className="settings-row">
      <UserRound size={16} />
      <p className="settings-text">
        <span className="settings-name">{isSelf ? t('account.people.self', { name }) : name}</span>
        <span className="muted">{joinFacts(...facts)}</span>
      </p>
      <ActionMenu
        label={t('files.more', { name })}
        actions={[
          {
            label: t('components.edit'),
            icon: <Pencil size={15} />,
            run: () => onAction('edit'),
          },
          { label: t('account.password.change'), icon: key, run: () => onAction('password') },
          { label: t('account.pin.change'), icon: key, run: () => onAction('pin') },
          {
            label: t('account.removeUser.submit'),
            icon: <UserRoundX size={15} />,
            danger: true,
            run: () => onAction('remove'),
          },
        ]}
      />
    </li>
  );
}

function PeopleDialog({ open, onClose }: Readonly<{ open: Open; onClose: () => void }>) {
  switch (open.action) {
    case 'add':
      return <AddPerson onClose={onClose} />;
    case 'edit':
      return <EditPerson person={open.person} onClose={onClose} />;
    case 'password':
    case 'pin':
      return <SetCredential kind={open.action} person={open.person} onClose={onClose} />;
    case 'remove':
      return <RevokeAccess type="removeUser" record={open.person} onClose={onClose} />;
  }
}
