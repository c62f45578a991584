import { KeyRound, Lock, LogOut, UserRound } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import { useRef, useState } from 'react';
import { MenuContent } from '../../components/menu-content.tsx';
import { useAuth, useIdentity } from '../../store/access/auth-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord } from '../../store/replica/replica-store.ts';
import { showMessage } from '../../store/ui-store.ts';
import { SetCredential } from './person-dialogs.tsx';
import { useClients } from '../../store/clients.ts';

const CREDENTIALS = ['password', 'pin'] as const;
type Credential = (typeof CREDENTIALS)[number];

/** Shows who is signed in. It replaces the operator menu in a shop with people. */
export function UserMenu() {
  const { t } = useTranslator();
  const identity = useIdentity();
  const person = useRecord('users', identity?.id ?? '');
  const trigger = useRef<HTMLButtonElement>(null);
  const chosen = useRef<Credential | null>(null);
  const [changing, setChanging] = useState<Credential | null>(null);
  if (identity === null) return null;
  const name = identity.kind === 'owner' ? t('account.owner') : identity.name;
  return (
    <>
      <DropdownMenu.Root modal={false}>
        <DropdownMenu.Trigger
          ref={trigger}
          className="operator"
          aria-label={t('account.signedInAs', { name })}
        >
          <UserRound size={16} />
          <span className="truncate">{name}</span>
        </DropdownMenu.Trigger>
        <MenuContent
          trigger={trigger}
          align="start"
          onClosed={() => {
            setChanging(chosen.current);
            chosen.current = null;
          }}
        >
          <DropdownMenu.Label className="user-summary">
            <strong className="truncate">{name}</strong>
            <span className="muted">{t(`kinds.role.${identity.role}`)}</span>
          </DropdownMenu.Label>
          {person !== undefined &&
            CREDENTIALS.map((kind) => (
              <DropdownMenu.Item key={kind} className="menu-item" onSelect={() => (chosen.current = kind)}>
                <KeyRound size={15} />
                {t(`account.${kind}.change`)}
              </DropdownMenu.Item>
            ))}
          <SignOutItem />
        </MenuContent>
      </DropdownMenu.Root>
      {changing !== null && person !== undefined && (
        <SetCredential kind={changing} person={person} onClose={() => setChanging(null)} />
      )}
    </>
  );
}

/** The menu item that signs a browser out or locks the app. Absent where nobody had to sign in. */
export function SignOutItem() {
  const { t } = useTranslator();
  const client = useClients().access;
  const inApp = useClients().desktop !== null;
  const hasSignedIn = useAuth(({ session }) =>
    inApp ? session?.identity?.kind === 'user' : session?.noAuth === false,
  );
  if (!hasSignedIn) return null;
  const signOut = async () => {
    const answer = await client.signOut();
    if (!answer.ok) showMessage('page', t('account.notSignedOut'));
  };
  const Icon = inApp ? Lock : LogOut;
  return (
    <>
      <DropdownMenu.Separator className="menu-line" />
      <DropdownMenu.Item className="menu-item" onSelect={() => void signOut()}>
        <Icon size={15} />
        {t(inApp ? 'account.lock' : 'account.signOut')}
      </DropdownMenu.Item>
    </>
  );
}
