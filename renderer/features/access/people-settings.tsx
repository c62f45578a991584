import { KeyRound, Pencil, UserPlus, UserRound, UserRoundX, UsersRound } from 'lucide-react';
import { useState } from 'react';
import { canSignIn } from '#shared/domain/access/permissions.ts';
import type { User } from '#shared/domain/access/schema.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { ActionMenu } from '../../components/action-menu.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { useIdentity, usePeople, useRequiresSignIn } from '../../store/access/auth-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopSetting } from '../../store/replica/replica-store.ts';
import { SettingsGroup, SettingsRow } from '../settings/settings-controls.tsx';
import { ShopToggle } from '../settings/shop-settings.tsx';
import { AddName, AddPerson, EditPerson, RevokeAccess, SetCredential } from './person-dialogs.tsx';

type PersonAction = 'edit' | 'password' | 'pin' | 'remove';
type Open = Readonly<{ action: 'name' | 'first' | 'add' } | { action: PersonAction; person: User }>;

/** Lists and manages the shop's people, and turns sign-in on. */
export function PeopleSettings() {
  const { t } = useTranslator();
  const people = usePeople();
  const signsIn = useRequiresSignIn();
  // A submitter's token turns approval on without sign-in.
  const hasApproval = [useShopSetting('approvalRequired'), useShopSetting('approvalWaived')].includes(true);
  const [open, setOpen] = useState<Open | null>(null);
  const state = signsIn ? 'on' : 'off';
  return (
    <SettingsGroup title={t('settings.sections.people')}>
      <SettingsRow
        name={t(`account.people.${state}.name`)}
        description={t(`account.people.${state}.description`)}
      >
        <button
          type="button"
          className="button"
          onClick={() => setOpen({ action: signsIn ? 'add' : 'name' })}
        >
          <UserPlus size={15} />
          {t('account.people.add.submit')}
        </button>
        {signsIn && (
          <DialogButton needs="access.manage" dialog={{ form: 'people.create' }}>
            <UsersRound size={15} />
            {t('account.class.title')}
          </DialogButton>
        )}
      </SettingsRow>
      <ul className="access-list" aria-label={t('settings.sections.people')}>
        {people.map((person) => (
          <PersonRow key={person.id} person={person} onAction={(action) => setOpen({ action, person })} />
        ))}
      </ul>
      {(signsIn || hasApproval) && (
        <ShopToggle
          setting="approvalRequired"
          name={t('account.approval.name')}
          description={t('account.approval.description')}
        />
      )}
      {!signsIn && (
        <SettingsRow
          name={t('account.people.signIn.name')}
          description={t('account.people.signIn.description')}
        >
          <button type="button" className="button" onClick={() => setOpen({ action: 'first' })}>
            {t('account.people.first.submit')}
          </button>
        </SettingsRow>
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
  const signsIn = useRequiresSignIn();
  const facts = [
    t(`kinds.role.${role}`),
    hasPassword && t('account.password.label'),
    hasPin && t('account.pin.label'),
    !canSignIn(person) && t('account.people.noAccess'),
  ];
  const credentials = (['password', 'pin'] as const).map((kind) => ({
    label: t(`account.${kind}.change`),
    icon: <KeyRound size={15} />,
    run: () => onAction(kind),
  }));
  return (
    <li className="settings-row">
      <UserRound size={16} />
      <p className="settings-text">
        <span className="settings-name">{isSelf ? t('account.people.self', { name }) : name}</span>
        {signsIn && <span className="muted">{joinFacts(...facts)}</span>}
      </p>
      <ActionMenu
        label={t('files.more', { name })}
        actions={[
          {
            label: t('components.edit'),
            icon: <Pencil size={15} />,
            run: () => onAction('edit'),
          },
          ...(signsIn ? credentials : []),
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
    case 'name':
      return <AddName onClose={onClose} />;
    case 'first':
    case 'add':
      return <AddPerson isFirst={open.action === 'first'} onClose={onClose} />;
    case 'edit':
      return <EditPerson person={open.person} onClose={onClose} />;
    case 'password':
    case 'pin':
      return <SetCredential kind={open.action} person={open.person} onClose={onClose} />;
    case 'remove':
      return <RevokeAccess type="removeUser" record={open.person} onClose={onClose} />;
  }
}
