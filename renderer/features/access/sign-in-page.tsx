import { UserRound } from 'lucide-react';
import { useEffect, useState } from 'react';
import { Trans } from 'react-i18next';
import { z } from 'zod';
import type { SessionState } from '#shared/contract/access.ts';
import { ErrorAlert } from '../../components/error-alert.tsx';
import { CredentialField } from '../../components/forms/fields.tsx';
import { parseSignInLink } from '../../net/browser-session.ts';
import { useAuth } from '../../store/access/auth-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { OnboardingHeader } from '../onboarding/onboarding-header.tsx';
import { AccessForm } from './access-form.tsx';
import { Typed } from './schemas.ts';
import { useClients } from '../../store/clients.ts';

type People = SessionState['people'];

const PasswordForm = z.object({ name: Typed, secret: Typed });
const SecretForm = z.object({ secret: Typed });

/** Replaces the whole UI while nobody is signed in. In the app, this is the lock screen. */
export function SignInPage({ people }: Readonly<{ people: People }>) {
  const title = useTranslator().t('account.signIn.title');
  const inApp = useClients().desktop !== null;
  useEffect(() => {
    document.title = title;
  }, [title]);
  return (
    <main className="onboarding sign-in" tabIndex={-1}>
      <OnboardingHeader title={title} />
      {inApp ? <LockScreen people={people} /> : <BrowserSignIn />}
    </main>
  );
}

function BrowserSignIn() {
  const { t } = useTranslator();
  const { signIn } = useClients().access;
  const { acceptsPasswords, linkError } = useAuth();
  const [prefersToken, setPrefersToken] = useState(false);
  const withToken = prefersToken || !acceptsPasswords;
  return (
    <>
      <ErrorAlert message={linkError} />
      <div className="card sign-in-card" key={String(withToken)}>
        {withToken ? (
          <>
            {/* Only the LAN listener uses HTTPS, and sign-in links do not work there. */}
            <Help topic={location.protocol === 'https:' ? 'pair' : 'link'} />
            <AccessForm
              submit={t('account.signIn.submit')}
              schema={SecretForm}
              retype="secret"
              send={({ secret }) =>
                signIn(parseSignInLink(secret) ?? { method: 'token', token: secret.trim() })
              }
            >
              <CredentialField name="secret" kind="token" label={t('account.signIn.token')} autoFocus />
            </AccessForm>
          </>
        ) : (
          <AccessForm
            submit={t('account.signIn.submit')}
            schema={PasswordForm}
            retype="secret"
            send={({ name, secret }) => signIn({ method: 'password', name: name.trim(), password: secret })}
          >
            <CredentialField name="name" kind="name" label={t('account.name')} autoFocus />
            <CredentialField name="secret" kind="password" label={t('account.password.label')} />
          </AccessForm>
        )}
      </div>
      {acceptsPasswords && (
        <>
          <button type="button" className="button" onClick={() => setPrefersToken(!withToken)}>
            {t(withToken ? 'account.password.use' : 'account.signIn.useToken')}
          </button>
          <Forgotten />
        </>
      )}
    </>
  );
}

function LockScreen({ people }: Readonly<{ people: People }>) {
  const { t, locale } = useTranslator();
  const [chosen, setChosen] = useState<string | null>(null);
  const isAlone = people.length === 1;
  const person = people.find(({ id }) => isAlone || id === chosen);
  if (person !== undefined)
    return <Unlock person={person} onBack={isAlone ? undefined : () => setChosen(null)} />;
  const sorted = people.toSorted((a, b) => a.name.localeCompare(b.name, locale));
  return (
    <>
      <p>{t('account.signIn.choose')}</p>
      <ul className="sign-in-people" aria-label={t('settings.sections.people')}>
        {sorted.map(({ id, name }, index) => (
          <li key={id}>
            <button type="button" className="button" autoFocus={index === 0} onClick={() => setChosen(id)}>
              <UserRound size={18} />
              <span>{name}</span>
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}

function Unlock({ person, onBack }: Readonly<{ person: People[number]; onBack: (() => void) | undefined }>) {
  const { t } = useTranslator();
  const { unlock } = useClients().access;
  const { id, name, hasPin, hasPassword } = person;
  const [prefersPin, setPrefersPin] = useState(true);
  const method = hasPin && prefersPin ? 'pin' : 'password';
  return (
    <>
      <div className="card sign-in-card">
        <h2>{name}</h2>
        <AccessForm
          key={method}
          submit={t('account.signIn.submit')}
          schema={SecretForm}
          retype="secret"
          send={({ secret }) => unlock({ action: 'signIn', id, method, secret })}
        >
          <CredentialField name="secret" kind={method} label={t(`account.${method}.label`)} autoFocus />
        </AccessForm>
      </div>
      {hasPin && hasPassword && (
        <button type="button" className="button" onClick={() => setPrefersPin(!prefersPin)}>
          {t(prefersPin ? 'account.password.use' : 'account.pin.use')}
        </button>
      )}
      {onBack && (
        <button type="button" className="button" onClick={onBack}>
          {t('account.signIn.back')}
        </button>
      )}
      <Forgotten />
    </>
  );
}

function Forgotten() {
  const { t } = useTranslator();
  return (
    <details className="muted">
      <summary>{t('account.signIn.forgotten')}</summary>
      <Help topic="reset" />
    </details>
  );
}

function Help({ topic }: Readonly<{ topic: 'link' | 'pair' | 'reset' }>) {
  const { t } = useTranslator();
  return (
    <p>
      <Trans
        t={t}
        i18nKey={`account.signIn.help.${topic}`}
        values={{ host: location.host }}
        components={{ code: <code lang="en" /> }}
      />
    </p>
  );
}
