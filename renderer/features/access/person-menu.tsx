import { Check, KeyRound, Lock, LogOut, UserPlus, UserRound } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import { useEffect, useRef, useState } from 'react';
import { findUser } from '#shared/domain/access/permissions.ts';
import { MenuContent } from '../../components/menu-content.tsx';
import {
  useAllows,
  useAuth,
  useIdentity,
  usePeople,
  useRequiresSignIn,
} from '../../store/access/auth-store.ts';
import { useClients } from '../../store/clients.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { moveOldNames, pickPerson, usePickedPerson } from '../../store/preferences/person-store.ts';
import { selectHasRecords, useReplica } from '../../store/replica/replica-store.ts';
import { showMessage } from '../../store/ui-store.ts';
import { AddName, SetCredential } from './person-dialogs.tsx';

const CREDENTIALS = ['password', 'pin'] as const;
type Form = (typeof CREDENTIALS)[number] | 'name';

/** Shows who works here: the person who is signed in or, in a shop without sign-in, the one who was picked. */
export function PersonMenu() {
  const { t } = useTranslator();
  const { manage } = useClients().access;
  const identity = useIdentity();
  const people = usePeople();
  const signsIn = useRequiresSignIn();
  const loaded = useReplica(selectHasRecords);
  const mayAdd = useAllows()('access.manage') && loaded && !signsIn;
  const isAlone = useReplica(({ health }) => (health?.members.length ?? 1) === 1) && people.length === 0;
  const hasSignedIn = useHasSignedIn();
  const stored = usePickedPerson((state) => state.picked);
  const trigger = useRef<HTMLButtonElement>(null);
  const chosen = useRef<Form | null>(null);
  const [form, setForm] = useState<Form | null>(null);
  useEffect(() => {
    if (!mayAdd) return;
    void moveOldNames(
      async (name) =>
        findUser(useReplica.getState().tables, name) !== undefined ||
        (await manage({ type: 'createUser', name, role: 'operator' })).ok,
    );
  }, [mayAdd, manage]);
  // Someone who works alone needs the menu only to sign out.
  if (identity === null || (isAlone && !hasSignedIn)) return null;
  const self = people.find(({ id }) => id === identity.id);
  const picked = signsIn ? undefined : people.find(({ name }) => name === stored);
  const name =
    picked?.name ?? (identity.kind === 'owner' && (signsIn || isAlone) ? t('account.owner') : identity.name);
  const close = () => setForm(null);
  return (
    <>
      <DropdownMenu.Root modal={false}>
        <DropdownMenu.Trigger
          ref={trigger}
          className="person"
          aria-label={
            name === '' ? undefined : t(picked ? 'account.workingAs' : 'account.signedInAs', { name })
          }
        >
          <UserRound size={16} />
          <span>{name || t('account.who')}</span>
        </DropdownMenu.Trigger>
        <MenuContent
          trigger={trigger}
          align="start"
          onClosed={() => {
            setForm(chosen.current);
            chosen.current = null;
          }}
        >
          {signsIn || isAlone ? (
            <DropdownMenu.Label className="user-summary">
              <strong>{name}</strong>
              <span className="muted">{t(`kinds.role.${identity.role}`)}</span>
            </DropdownMenu.Label>
          ) : (
            <DropdownMenu.RadioGroup value={picked?.name ?? ''} onValueChange={pickPerson}>
              {[...people.map((person) => person.name), ''].map((value) => (
                <DropdownMenu.RadioItem key={value} value={value} className="menu-item">
                  <UserRound size={15} />
                  {value || t('account.nobody')}
                  <DropdownMenu.ItemIndicator className="menu-check">
                    <Check size={14} />
                  </DropdownMenu.ItemIndicator>
                </DropdownMenu.RadioItem>
              ))}
            </DropdownMenu.RadioGroup>
          )}
          {mayAdd && (
            <DropdownMenu.Item className="menu-item" onSelect={() => (chosen.current = 'name')}>
              <UserPlus size={15} />
              {t('account.people.add.submit')}
            </DropdownMenu.Item>
          )}
          {self &&
            CREDENTIALS.map((kind) => (
              <DropdownMenu.Item key={kind} className="menu-item" onSelect={() => (chosen.current = kind)}>
                <KeyRound size={15} />
                {t(`account.${kind}.change`)}
              </DropdownMenu.Item>
            ))}
          {hasSignedIn && <SignOutItem />}
        </MenuContent>
      </DropdownMenu.Root>
      {form === 'name' ? (
        <AddName onAdded={pickPerson} onClose={close} />
      ) : (
        form && self && <SetCredential kind={form} person={self} onClose={close} />
      )}
    </>
  );
}

function useHasSignedIn(): boolean {
  const inApp = useClients().desktop !== null;
  return useAuth(({ session }) => (inApp ? session?.identity?.kind === 'user' : session?.noAuth === false));
}

/** The menu item that signs a browser out or locks the app. */
function SignOutItem() {
  const { t } = useTranslator();
  const client = useClients().access;
  const inApp = useClients().desktop !== null;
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
