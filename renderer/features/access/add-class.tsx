import { useState } from 'react';
import { useFormContext, useWatch } from 'react-hook-form';
import { z } from 'zod';
import { NewUser } from '#shared/contract/access.ts';
import { canSignIn, findUser } from '#shared/domain/access/permissions.ts';
import { Role } from '#shared/domain/access/schema.ts';
import { CheckboxField, Field } from '../../components/forms/fields.tsx';
import type { Values } from '../../components/forms/resolver.ts';
import { Modal } from '../../components/modal.tsx';
import { useRequiresSignIn } from '../../store/access/auth-store.ts';
import { useClients } from '../../store/clients.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import type { Answer } from '../../store/request-client.ts';
import { closeDialog } from '../../store/ui-store.ts';
import { AccessForm } from './access-form.tsx';
import { MAX_CLASS, newPassword, readNames, repeatedName } from './class-list.ts';
import { AddPerson, RoleField } from './person-dialogs.tsx';
import { type Card, SignInCards } from './sign-in-cards.tsx';

const ClassForm = z.object({
  names: z.string().trim().min(1).transform(readNames),
  role: Role,
  renew: z.string(),
});

/** A class needs sign-in, so whoever adds it first becomes the admin. */
export function AddClass() {
  const [signsIn] = useState(useRequiresSignIn());
  return signsIn ? <ClassDialog /> : <AddPerson isFirst onClose={closeDialog} />;
}

/** The account that a name already signs in to. */
function accountOf(name: string) {
  const user = findUser(useReplica.getState().tables, name);
  return user && canSignIn(user) ? user : undefined;
}

/** Gives each pasted name an account and a password, and then shows their cards. */
function ClassDialog() {
  const { t, andList } = useTranslator();
  const { manage } = useClients().access;
  const [result, setResult] = useState<Readonly<{ cards: readonly Card[]; problems: readonly string[] }>>();
  const [progress, setProgress] = useState<Readonly<{ done: number; all: number }> | null>(null);
  const objectionTo = (names: readonly string[]) => {
    if (names.length === 0) return t('account.class.noNames');
    if (names.length > MAX_CLASS) return t('account.class.tooMany', { limit: MAX_CLASS });
    const invalid = names.find((name) => !NewUser.shape.name.safeParse(name).success);
    if (invalid !== undefined) return t('account.class.invalid', { name: invalid.slice(0, 80) });
    const repeated = repeatedName(names);
    return repeated === undefined ? null : t('account.class.repeated', { name: repeated });
  };
  const send = async ({ names, role, renew }: z.output<typeof ClassForm>): Promise<Answer> => {
    const objection = objectionTo(names);
    if (objection !== null) return { ok: false, message: objection };
    const kept = names.filter((name) => accountOf(name) && !(renew && mayRenew(name, role)));
    const wanted = names.filter((name) => !kept.includes(name));
    const cards: Card[] = [];
    const problems: string[] = kept.length > 0 ? [t('account.class.kept', { names: andList(kept) })] : [];
    for (const [done, name] of wanted.entries()) {
      setProgress({ done, all: wanted.length });
      const password = newPassword();
      const id = accountOf(name)?.id;
      const answer = await manage(
        id ? { type: 'setPassword', id, password } : { type: 'createUser', name, role, password },
      );
      if (!answer.ok) {
        problems.push(
          t('account.class.stopped', { names: andList(wanted.slice(done)), reason: answer.message }),
        );
        break;
      }
      cards.push({ name, password });
    }
    setProgress(null);
    if (cards.length === 0) return { ok: false, message: problems.join(' ') };
    setResult({ cards, problems });
    return { ok: true };
  };
  // Closing it now would leave accounts whose passwords nobody has seen.
  const close = () => progress === null && closeDialog();
  return (
    <Modal
      title={t(result ? 'account.class.cards' : 'account.class.title')}
      description={t(result ? 'account.class.once' : 'account.class.description')}
      wide={result !== undefined}
      onClose={close}
    >
      {result ? (
        <SignInCards {...result} />
      ) : (
        <AccessForm
          staysOpen
          submit={progress ? t('account.class.progress', progress) : t('account.class.submit')}
          schema={ClassForm}
          defaults={{ names: '', role: 'submitter', renew: '' }}
          send={send}
          onClose={close}
        >
          <ClassFields />
        </AccessForm>
      )}
    </Modal>
  );
}

/** A pupil who has a teacher's name must not get a card for the teacher's account. */
const mayRenew = (name: string, role: string) => role !== 'admin' && accountOf(name)?.role === role;

function ClassFields() {
  const { t } = useTranslator();
  const { register } = useFormContext<Values>();
  const { names: text = '', role = '' } = useWatch<Values>();
  const names = readNames(text);
  const known = names.slice(0, MAX_CLASS).filter((name) => mayRenew(name, role));
  return (
    <>
      <Field
        name="names"
        label={t('account.class.names')}
        hint={names.length > 0 ? t('account.class.count', { count: names.length }) : t('account.class.hint')}
      >
        {(control) => (
          <textarea
            {...control}
            {...register('names')}
            className="prose"
            data-first
            rows={8}
            spellCheck={false}
          />
        )}
      </Field>
      {known.length > 0 && (
        <CheckboxField name="renew" label={t('account.class.renew', { count: known.length })} />
      )}
      <RoleField name="role" label={t('account.role')} />
    </>
  );
}
