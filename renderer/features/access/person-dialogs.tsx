import { useWatch } from 'react-hook-form';
import { z } from 'zod';
import { type AccessAction, MIN_PASSWORD_LENGTH } from '#shared/contract/access.ts';
import { Role, ROLES, type User } from '#shared/domain/access/schema.ts';
import { CredentialField, SelectField, TextField } from '../../components/forms/fields.tsx';
import { Modal } from '../../components/modal.tsx';
import { useAuth, useIdentity, useRequiresSignIn } from '../../store/access/auth-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { usePickedPerson } from '../../store/preferences/person-store.ts';
import { useShopSetting, useTable } from '../../store/replica/replica-store.ts';
import { AccessForm } from './access-form.tsx';
import { credentialForm, newPersonForm, PersonForm } from './schemas.ts';
import { useClients } from '../../store/clients.ts';

type DialogProps = Readonly<{ onClose: () => void }>;
type PersonProps = DialogProps & Readonly<{ person: User }>;

/** Adds a person to a shop without sign-in. */
export function AddName({ onAdded, onClose }: DialogProps & Readonly<{ onAdded?: (name: string) => void }>) {
  const { t } = useTranslator();
  const { manage } = useClients().access;
  const send = async (person: z.output<typeof PersonForm>) => {
    const answer = await manage({ type: 'createUser', ...person });
    if (answer.ok) onAdded?.(person.name);
    return answer;
  };
  return (
    <Modal title={t('account.people.add.title')} onClose={onClose}>
      <AccessForm
        submit={t('account.people.add.submit')}
        schema={PersonForm}
        defaults={{ role: 'operator' }}
        send={send}
        onClose={onClose}
      >
        <TextField name="name" label={t('account.name')} />
      </AccessForm>
    </Modal>
  );
}

/** Adds a person who signs in. The first one is an admin, and turns sign-in on. */
export function AddPerson({ isFirst, onClose }: DialogProps & Readonly<{ isFirst: boolean }>) {
  const { t } = useTranslator();
  const { manage, signIn } = useClients().access;
  const inBrowser = useClients().desktop === null;
  const hasSession = useAuth(({ session }) => session?.noAuth === false);
  const picked = usePickedPerson((state) => state.picked);
  const closesV1 = useShopSetting('v1Enabled') && isFirst;
  const text = isFirst ? 'first' : 'add';
  const send = async (person: z.output<ReturnType<typeof newPersonForm>>) => {
    const answer = await manage({ type: 'createUser', ...person });
    const { name, password } = person;
    // Continue as the new admin, as the app window does. If this fails, the current session remains.
    if (answer.ok && isFirst && inBrowser && hasSession && password !== undefined)
      await signIn({ method: 'password', name, password });
    return answer;
  };
  return (
    <Modal
      title={t(`account.people.${text}.title`)}
      description={[
        t(`account.people.${text}.description`),
        ...(closesV1 ? [t('account.v1.closes')] : []),
      ].join(' ')}
      onClose={onClose}
    >
      <AccessForm
        submit={t(`account.people.${text}.submit`)}
        schema={newPersonForm(isFirst)}
        defaults={isFirst ? { name: picked, role: 'admin' } : { role: 'submitter' }}
        send={send}
        onClose={onClose}
      >
        <TextField name="name" label={t('account.name')} />
        {!isFirst && <RoleField name="role" label={t('account.role')} />}
        <CredentialField
          name="password"
          kind="newPassword"
          width={3}
          label={t('account.password.label')}
          hint={t('account.password.hint', { least: MIN_PASSWORD_LENGTH })}
        />
        <CredentialField name="repeat" kind="newPassword" width={3} label={t('account.password.repeat')} />
        <CredentialField name="pin" kind="pin" label={t('account.pin.label')} hint={t('account.pin.hint')} />
      </AccessForm>
    </Modal>
  );
}

export function EditPerson({ person: { id, name, role }, onClose }: PersonProps) {
  const { t } = useTranslator();
  const { manage } = useClients().access;
  const hasRoles = useRequiresSignIn();
  // Only edited fields are sent, so that a rename cannot revert another admin's change of role.
  const send = (edited: z.output<typeof PersonForm>) =>
    manage({
      type: 'editUser',
      id,
      ...(edited.name !== name && { name: edited.name }),
      ...(edited.role !== role && { role: edited.role }),
    });
  return (
    <Modal title={t('account.people.edit', { name })} onClose={onClose}>
      <AccessForm
        submit={t('account.save')}
        schema={PersonForm}
        defaults={{ name, role }}
        send={send}
        onClose={onClose}
      >
        <TextField name="name" label={t('account.name')} />
        {hasRoles && <RoleField name="role" label={t('account.role')} />}
      </AccessForm>
    </Modal>
  );
}

/** Sets a password or PIN. Changing one's own asks for the current one. */
export function SetCredential({
  kind,
  person,
  onClose,
}: PersonProps & Readonly<{ kind: 'password' | 'pin' }>) {
  const { t } = useTranslator();
  const { manage } = useClients().access;
  const { id, name, hasPassword } = person;
  const isSelf = useIdentity()?.id === id;
  const proof = hasPassword ? 'password' : 'pin';
  const input = kind === 'pin' ? kind : 'newPassword';
  return (
    <Modal
      title={isSelf ? t(`account.${kind}.change`) : t(`account.${kind}.resetFor`, { name })}
      description={t(`account.${kind}.description`)}
      onClose={onClose}
    >
      <AccessForm
        submit={t('account.save')}
        schema={credentialForm(kind)}
        send={({ current, secret }) =>
          manage(
            kind === 'pin'
              ? { type: 'setPin', id, current, pin: secret || null }
              : { type: 'setPassword', id, current, password: secret },
          )
        }
        onClose={onClose}
      >
        {isSelf && <CredentialField name="current" kind={proof} label={t(`account.${proof}.current`)} />}
        <CredentialField
          name="secret"
          kind={input}
          label={t(`account.${kind}.new`)}
          hint={t(`account.${kind}.hint`, { least: MIN_PASSWORD_LENGTH })}
        />
        <CredentialField name="repeat" kind={input} label={t(`account.${kind}.repeat`)} />
      </AccessForm>
    </Modal>
  );
}

type RevokeProps = DialogProps &
  Readonly<{
    type: Extract<AccessAction['type'], 'removeUser' | 'revokeToken'>;
    record: Pick<User, 'id' | 'name'>;
  }>;

/** Confirms removing a person or revoking a token. */
export function RevokeAccess({ type, record: { id, name }, onClose }: RevokeProps) {
  const { t, andList } = useTranslator();
  const tokens = [...useTable('tokens').values()].flatMap((token) => (token.person === id ? token.name : []));
  const { manage } = useClients().access;
  return (
    <Modal
      title={t(`account.${type}.title`, { name })}
      description={[
        t(`account.${type}.description`),
        ...(tokens.length > 0 ? [t('account.removeUser.tokens', { names: andList(tokens) })] : []),
      ].join(' ')}
      onClose={onClose}
    >
      <AccessForm
        danger
        submit={t(`account.${type}.submit`)}
        schema={z.unknown()}
        send={() => manage({ type, id })}
        onClose={onClose}
      />
    </Modal>
  );
}

/** Selects a role and explains it. */
export function RoleField({ name, label }: Readonly<{ name: string; label: string }>) {
  const { t } = useTranslator();
  const selected = Role.parse(useWatch({ name }));
  return (
    <SelectField name={name} label={label} hint={t(`account.roleHints.${selected}`)}>
      {ROLES.map((role) => (
        <option key={role} value={role}>
          {t(`kinds.role.${role}`)}
        </option>
      ))}
    </SelectField>
  );
}
