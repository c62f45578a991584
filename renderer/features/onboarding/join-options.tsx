import { KeyRound, LogIn } from 'lucide-react';
import type { ReactNode } from 'react';
import type { MembershipAction, UnjoinedState } from '#shared/contract/membership.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { extractInvitation } from './extract-invitation.ts';
import { checkAddress, checkName, type ValidationResult } from './format-onboarding.ts';
import { InlineForm } from './inline-form.tsx';
import type { OnboardingValues } from './use-onboarding-draft.ts';

/** What a join link held, or null if none was opened. */
export type LinkResult = 'received' | 'missingFromLink' | null;

type JoinOptionsProps = Readonly<{
  unjoined: UnjoinedState;
  /** The name to join under. */
  name: string;
  values: OnboardingValues;
  onChange: (values: Partial<OnboardingValues>) => void;
  link: LinkResult;
  busy: boolean;
  run: (action: MembershipAction) => void;
  /** The shops on the network. */
  children: ReactNode;
}>;

/** The ways to join a shop. Each requires an explicit user action. */
export function JoinOptions({
  unjoined,
  name,
  values,
  onChange,
  link,
  busy,
  run,
  children,
}: JoinOptionsProps) {
  const translator = useTranslator();
  const { t } = translator;
  const checked = checkName(translator, values.name, unjoined.name);
  const checkInvitation = (text: string): ValidationResult<string> => {
    const value = extractInvitation(text);
    return value === null ? { ok: false, message: t('onboarding.invitation.none') } : { ok: true, value };
  };
  return (
    <div className="card onboarding-choice">
      {children}
      <InlineForm
        // A link takes the focus to its invitation.
        key={link}
        autoFocus
        label={t('onboarding.invitation.label')}
        hint={t(`onboarding.invitation.${link ?? 'hint'}`)}
        placeholder="PR1-…"
        multiline
        submit={t('onboarding.invitation.submit')}
        icon={<KeyRound size={15} />}
        busy={busy}
        text={values.invitation}
        onText={(invitation) => onChange({ invitation })}
        check={checkInvitation}
        send={(invitation) => run({ action: 'joinWith', name, invitation })}
      />
      <InlineForm
        label={t('onboarding.address.label')}
        hint={t('onboarding.address.hint')}
        placeholder={t('forms.example', { example: '192.168.1.7' })}
        submit={t('onboarding.address.submit')}
        icon={<LogIn size={15} />}
        busy={busy}
        text={values.address}
        onText={(address) => onChange({ address })}
        check={(text) => checkAddress(translator, text)}
        send={(address) => run({ action: 'joinAt', name, address })}
      />
      <div className="onboarding-form">
        <div className="field" data-width={6}>
          <label htmlFor="onboarding-name">{t('onboarding.name.label')}</label>
          <input
            id="onboarding-name"
            type="text"
            autoComplete="off"
            spellCheck={false}
            placeholder={unjoined.name}
            value={values.name}
            aria-invalid={!checked.ok}
            aria-describedby="onboarding-name-below"
            onChange={(event) => onChange({ name: event.target.value })}
          />
          <p id="onboarding-name-below" className={checked.ok ? 'hint' : 'field-error'}>
            {checked.ok ? t('onboarding.name.hint') : checked.message}
          </p>
        </div>
      </div>
    </div>
  );
}
