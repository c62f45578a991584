import { ArchiveRestore, CircleAlert, KeyRound, LogIn, Plus } from 'lucide-react';
import { useCallback, useEffect, useRef, useState } from 'react';
import type { BackupFile } from '#shared/contract/backups.ts';
import type { MembershipAction, UnjoinedState } from '#shared/contract/membership.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import type { MembershipActionState } from '../../store/membership/membership-context.ts';
import { checkAddress, checkName, type ValidationResult } from './format-onboarding.ts';
import { extractInvitation } from './extract-invitation.ts';
import { DiscoveredShops } from './discovered-shops.tsx';
import { InlineForm } from './inline-form.tsx';
import type { OnboardingValues } from './use-onboarding-draft.ts';
import { OldDataOffer } from '../backups/old-data-offer.tsx';
import { RestoreDialog } from '../backups/restore-dialog.tsx';

type JoinOptionsProps = Readonly<{
  unjoined: UnjoinedState;
  membershipAction: MembershipActionState;
  values: OnboardingValues;
  onChange: (values: Partial<OnboardingValues>) => void;
}>;

/** The options for joining, creating or restoring a shop. Each requires an explicit user action. */
export function JoinOptions({ unjoined, membershipAction, values, onChange }: JoinOptionsProps) {
  const translator = useTranslator();
  const { t } = translator;
  const { busy, errorMessage, manage } = membershipAction;
  const others = useRef<HTMLElement>(null);
  const nameField = useRef<HTMLInputElement>(null);
  const [linkResult, setLinkResult] = useState<'invitation' | 'nothing' | null>(null);
  const [restoring, setRestoring] = useState<Readonly<{ offered: BackupFile | null }> | null>(null);
  const name = values.name ?? unjoined.name;
  const checked = checkName(translator, 'name', name);
  const runCommand = (action: (name: string) => MembershipAction) => {
    if (checked.ok) void manage(action(checked.value));
    else nameField.current?.focus();
  };
  const openRestore = (offered: BackupFile | null) => {
    if (checked.ok) setRestoring({ offered });
    else nameField.current?.focus();
  };
  const handleJoinLink = useCallback(
    (text: string) => {
      const invitation = extractInvitation(text);
      setLinkResult(invitation === null ? 'nothing' : 'invitation');
      if (invitation !== null) onChange({ invitation });
      others.current?.querySelector('textarea')?.focus();
    },
    [onChange],
  );
  useJoinLink(handleJoinLink);
  const checkInvitation = (text: string): ValidationResult<string> => {
    const found = extractInvitation(text);
    if (found !== null) return { ok: true, value: found };
    return {
      ok: false,
      message: t(text.trim() === '' ? 'onboarding.invitation.empty' : 'onboarding.invitation.none'),
    };
  };
  return (
    <>
      <OldDataOffer onRestore={openRestore} />
      <div className="field onboarding-name">
        <label htmlFor="onboarding-name">{t('onboarding.name.label')}</label>
        <input
          ref={nameField}
          id="onboarding-name"
          type="text"
          autoComplete="off"
          spellCheck={false}
          value={name}
          aria-invalid={!checked.ok}
          aria-describedby="unjoined-name-below"
          onChange={(event) => onChange({ name: event.target.value })}
        />
        <p id="unjoined-name-below" className={checked.ok ? 'hint' : 'field-error'}>
          {checked.ok ? t('onboarding.name.hint') : checked.message}
        </p>
      </div>
      {errorMessage !== null && (
        <p className="onboarding-message" role="alert">
          <CircleAlert size={16} />
          {errorMessage}
        </p>
      )}
      <DiscoveredShops
        shops={unjoined.shops}
        busy={busy}
        join={({ clusterId }) => runCommand((chosen) => ({ action: 'join', name: chosen, clusterId }))}
      />
      <section aria-label={t('onboarding.create.title')} className="onboarding-others">
        <h2 className="section-title">{t('onboarding.create.title')}</h2>
        <InlineForm
          label={t('onboarding.create.label')}
          hint={t('onboarding.create.hint')}
          placeholder={t('onboarding.create.placeholder')}
          submit={t('onboarding.create.submit')}
          icon={<Plus size={15} />}
          kind={unjoined.shops.length === 0 ? 'primary' : 'plain'}
          busy={busy}
          text={values.shop}
          onText={(shop) => onChange({ shop })}
          check={(text) => checkName(translator, 'create', text)}
          send={(shop) => runCommand((chosen) => ({ action: 'create', name: chosen, shop }))}
        />
      </section>
      <section ref={others} aria-label={t('onboarding.others')} className="onboarding-others">
        <h2 className="section-title">{t('onboarding.others')}</h2>
        <div role="status">
          {linkResult !== null && (
            <p className="onboarding-link-notice">
              <KeyRound size={16} />
              {t(
                linkResult === 'invitation'
                  ? 'onboarding.invitation.received'
                  : 'onboarding.invitation.missingFromLink',
              )}
            </p>
          )}
        </div>
        <InlineForm
          label={t('onboarding.invitation.label')}
          hint={t('onboarding.invitation.hint')}
          placeholder="PR1-…"
          multiline
          submit={t('onboarding.invitation.submit')}
          icon={<KeyRound size={15} />}
          busy={busy}
          text={values.invitation}
          onText={(invitation) => onChange({ invitation })}
          check={checkInvitation}
          send={(invitation) => runCommand((chosen) => ({ action: 'joinWith', name: chosen, invitation }))}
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
          send={(address) => runCommand((chosen) => ({ action: 'joinAt', name: chosen, address }))}
        />
      </section>
      <section aria-label={t('backups.restore.section')}>
        <h2 className="section-title">{t('backups.restore.section')}</h2>
        <button type="button" className="button" onClick={() => openRestore(null)}>
          <ArchiveRestore size={15} />
          {t('backups.restore.open')}
        </button>
      </section>
      {restoring !== null && checked.ok && (
        <RestoreDialog name={checked.value} {...restoring} onClose={() => setRestoring(null)} />
      )}
    </>
  );
}

/** The deep link `#/join/INVITATION`. */
const JOIN = /^#\/join\/(.+)$/s;

/** Removes the invitation from the URL and returns it, or null if there is none. */
function consumeJoinLink(): string | null {
  const [, text = null] = JOIN.exec(location.hash) ?? [];
  // An invitation is a secret, so keep it out of the URL and the history.
  if (text !== null) history.replaceState(null, '', location.pathname + location.search);
  return text;
}

/**
 * Calls `onInvitation` with the raw text of the current or any later join link. It may be encoded or have
 * surrounding text.
 */
function useJoinLink(onInvitation: (text: string) => void): void {
  useEffect(() => {
    const check = () => {
      const text = consumeJoinLink();
      if (text !== null) onInvitation(text);
    };
    check();
    addEventListener('hashchange', check);
    return () => removeEventListener('hashchange', check);
  }, [onInvitation]);
}
