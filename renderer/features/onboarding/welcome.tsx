import { CircleAlert, LogIn, Plus } from 'lucide-react';
import { useCallback, useEffect, useState } from 'react';
import type { MembershipAction, UnjoinedState } from '#shared/contract/membership.ts';
import { localCurrency } from '#shared/i18n/currency.ts';
import { useClients } from '../../store/clients.ts';
import { newKey } from '../../store/commands/command-client.ts';
import type { MembershipActionState } from '../../store/membership/membership-context.ts';
import { useLanguage, useTranslator } from '../../store/preferences/language-store.ts';
import { RestoreDialog } from '../backups/restore-dialog.tsx';
import { DiscoveredShops } from './discovered-shops.tsx';
import { extractInvitation } from './extract-invitation.ts';
import { checkName } from './format-onboarding.ts';
import { InlineForm } from './inline-form.tsx';
import { JoinOptions, type LinkResult } from './join-options.tsx';
import { JoinProgress } from './join-progress.tsx';
import { useOnboardingDraft } from './use-onboarding-draft.ts';

type WelcomeProps = Readonly<{ unjoined: UnjoinedState; membershipAction: MembershipActionState }>;

/** The choice between a new shop and an existing one. It holds the input, which must outlive a failed attempt to join. */
export function Welcome({ unjoined, membershipAction }: WelcomeProps) {
  const translator = useTranslator();
  const { t } = translator;
  const { commandClient } = useClients();
  const { busy, errorMessage, manage } = membershipAction;
  const [values, onChange] = useOnboardingDraft();
  const [isJoining, setJoining] = useState<boolean>();
  // A draft may be restored after the first render.
  if (isJoining === undefined && values.address !== '') setJoining(true);
  const [link, setLink] = useState<LinkResult>(null);
  const [isRestoring, setRestoring] = useState(false);
  useJoinLink(
    useCallback(
      (text: string) => {
        const invitation = extractInvitation(text);
        setLink(invitation === null ? 'missingFromLink' : 'received');
        setJoining(true);
        if (invitation !== null) onChange({ invitation });
      },
      [onChange],
    ),
  );
  const { shops, joining } = unjoined;
  if (joining.phase !== 'idle') return <JoinProgress joining={joining} membershipAction={membershipAction} />;

  const checked = checkName(translator, values.name, unjoined.name);
  const name = checked.ok ? checked.value : unjoined.name;
  const run = (action: MembershipAction) => void manage(action);
  const create = async (shop: string) => {
    const currency = localCurrency(useLanguage.getState().preferred[0] ?? 'en');
    const { ok } = await manage({ action: 'create', name, shop });
    if (ok) await commandClient.send({ type: 'settings.edit', currency }, newKey());
  };
  const found = (
    <DiscoveredShops
      shops={shops}
      busy={busy}
      join={({ clusterId }) => run({ action: 'join', name, clusterId })}
    />
  );
  return (
    <>
      {errorMessage !== null && (
        <p className="onboarding-message" role="alert">
          <CircleAlert size={16} />
          {errorMessage}
        </p>
      )}
      {isJoining ? (
        <JoinOptions
          unjoined={unjoined}
          name={name}
          values={values}
          onChange={onChange}
          link={link}
          busy={busy}
          run={run}
        >
          {found}
        </JoinOptions>
      ) : (
        <>
          <div className="card onboarding-choice">
            <InlineForm
              label={t('onboarding.create.label')}
              hint={t('onboarding.create.hint')}
              placeholder={t('onboarding.create.unnamed')}
              autoFocus
              submit={t('onboarding.create.submit')}
              icon={<Plus size={15} />}
              kind={shops.length === 0 ? 'primary' : 'plain'}
              busy={busy}
              text={values.shop}
              onText={(shop) => onChange({ shop })}
              check={(text) => checkName(translator, text, t('onboarding.create.unnamed'))}
              send={(shop) => void create(shop)}
            />
          </div>
          <div className="card onboarding-choice">
            <div className="onboarding-form onboarding-join">
              <p>{t('onboarding.join.question')}</p>
              <button type="button" className="button" onClick={() => setJoining(true)}>
                <LogIn size={15} />
                {t('onboarding.join.open')}
              </button>
            </div>
            {shops.length > 0 && found}
          </div>
        </>
      )}
      <div className="onboarding-actions">
        <button
          type="button"
          className="button quiet"
          onClick={() => (isJoining ? setJoining(false) : setRestoring(true))}
        >
          {t(isJoining ? 'onboarding.joining.back' : 'backups.restore.open')}
        </button>
      </div>
      {isRestoring && <RestoreDialog name={name} onClose={() => setRestoring(false)} />}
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
