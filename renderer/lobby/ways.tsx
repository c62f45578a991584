import { CircleAlert, KeyRound, LogIn, Plus } from 'lucide-react';
import { useCallback, useRef, useState } from 'react';
import type { Action, Lobby } from '../../shared/contract/membership.ts';
import { useWords } from '../store/language.ts';
import type { Managing } from '../store/manager-context.ts';
import { checkAddress, checkName } from '../view/lobby.ts';
import type { Checked } from '../view/lobby.ts';
import { useHandedOver } from './handed-over.ts';
import { invitationFrom } from './invitation-from.ts';
import { SeenShops } from './seen-shops.tsx';
import { SmallForm } from './small-form.tsx';
import type { Typed } from './typed-here.ts';

type WaysProps = Readonly<{
  lobby: Lobby;
  managing: Managing;
  typed: Typed;
  onTyped: (typed: Partial<Typed>) => void;
}>;

/** The options for joining or creating a shop. Each requires an explicit user action. */
export function Ways({ lobby, managing, typed, onTyped }: WaysProps) {
  const words = useWords();
  const { t } = words;
  const { busy, sentence, manage } = managing;
  const others = useRef<HTMLElement>(null);
  const nameField = useRef<HTMLInputElement>(null);
  const [handed, setHanded] = useState<'invitation' | 'nothing' | null>(null);
  const name = typed.name ?? lobby.name;
  const checked = checkName(words, 'name', name);
  const act = (action: (name: string) => Action) => {
    if (checked.ok) void manage(action(checked.value));
    else nameField.current?.focus();
  };
  const take = useCallback(
    (text: string) => {
      const invitation = invitationFrom(text);
      setHanded(invitation === null ? 'nothing' : 'invitation');
      if (invitation !== null) onTyped({ invitation });
      others.current?.querySelector('textarea')?.focus();
    },
    [onTyped],
  );
  useHandedOver(take);
  const checkInvitation = (text: string): Checked<string> => {
    const found = invitationFrom(text);
    if (found !== null) return { ok: true, value: found };
    return {
      ok: false,
      sentence: t(text.trim() === '' ? 'lobby.invitation.empty' : 'lobby.invitation.none'),
    };
  };
  return (
    <>
      <div className="field lobby-name">
        <label htmlFor="lobby-name">{t('lobby.name.label')}</label>
        <input
          ref={nameField}
          id="lobby-name"
          type="text"
          autoComplete="off"
          spellCheck={false}
          value={name}
          aria-invalid={!checked.ok}
          aria-describedby="lobby-name-below"
          onChange={(event) => onTyped({ name: event.target.value })}
        />
        <p id="lobby-name-below" className={checked.ok ? 'hint' : 'field-error'}>
          {checked.ok ? t('lobby.name.hint') : checked.sentence}
        </p>
      </div>
      {sentence !== null && (
        <p className="lobby-said" role="alert">
          <CircleAlert aria-hidden size={16} />
          {sentence}
        </p>
      )}
      <SeenShops
        shops={lobby.shops}
        busy={busy}
        join={({ clusterId }) => act((chosen) => ({ action: 'join', name: chosen, clusterId }))}
      />
      <section aria-label={t('lobby.found.title')} className="lobby-others">
        <h2 className="section-title">{t('lobby.found.title')}</h2>
        <SmallForm
          label={t('lobby.found.label')}
          hint={t('lobby.found.hint')}
          placeholder={t('lobby.found.placeholder')}
          submit={t('lobby.found.submit')}
          icon={<Plus aria-hidden size={15} />}
          kind={lobby.shops.length === 0 ? 'primary' : 'plain'}
          busy={busy}
          text={typed.shop}
          onText={(shop) => onTyped({ shop })}
          check={(text) => checkName(words, 'found', text)}
          send={(shop) => act((chosen) => ({ action: 'found', name: chosen, shop }))}
        />
      </section>
      <section ref={others} aria-label={t('lobby.others')} className="lobby-others">
        <h2 className="section-title">{t('lobby.others')}</h2>
        <div role="status">
          {handed !== null && (
            <p className="lobby-handed">
              <KeyRound aria-hidden size={16} />
              {t(handed === 'invitation' ? 'lobby.invitation.handed' : 'lobby.invitation.handedNone')}
            </p>
          )}
        </div>
        <SmallForm
          label={t('lobby.invitation.label')}
          hint={t('lobby.invitation.hint')}
          placeholder="PR1-…"
          several
          submit={t('lobby.invitation.submit')}
          icon={<KeyRound aria-hidden size={15} />}
          busy={busy}
          text={typed.invitation}
          onText={(invitation) => onTyped({ invitation })}
          check={checkInvitation}
          send={(invitation) => act((chosen) => ({ action: 'joinWith', name: chosen, invitation }))}
        />
        <SmallForm
          label={t('lobby.address.label')}
          hint={t('lobby.address.hint')}
          placeholder="192.168.1.7"
          submit={t('lobby.address.submit')}
          icon={<LogIn aria-hidden size={15} />}
          busy={busy}
          text={typed.address}
          onText={(address) => onTyped({ address })}
          check={(text) => checkAddress(words, text)}
          send={(address) => act((chosen) => ({ action: 'joinAt', name: chosen, address }))}
        />
      </section>
    </>
  );
}
