import { useEffect, useState } from 'react';
import type { DesktopStatus } from '#shared/contract/desktop.ts';
import { MAX_FEED_LENGTH, type UpdateAction, type UpdateState } from '#shared/contract/updates.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { ErrorAlert } from '../../components/error-alert.tsx';
import { useDesktopRequest } from '../../store/desktop/use-desktop-request.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { SettingsGroup, SettingsRow, Toggle } from './settings-controls.tsx';
import { useClients } from '../../store/clients.ts';

const POLL_MS = 1_000;

/** The feed, consent and progress of this computer's updates. */
export function UpdateSettings({ status }: Readonly<{ status: DesktopStatus }>) {
  const translator = useTranslator();
  const { t } = translator;
  const app = useClients().desktop;
  const { request, problem } = useDesktopRequest();
  const [draft, setDraft] = useState<string | null>(null);
  const { feed, state } = status.updates;
  const { phase } = state;
  const isSupported = phase !== 'unsupported';
  const isOn = isSupported && phase !== 'off';

  useEffect(() => {
    if (!isSupported) return;
    const timer = setInterval(() => {
      if (!document.hidden) void app?.request({ type: 'status' });
    }, POLL_MS);
    return () => clearInterval(timer);
  }, [app, isSupported]);

  const save = async (enabled: boolean, address = draft ?? feed) => {
    if (await request({ type: 'configureUpdates', settings: { enabled, feed: address.trim() } }))
      setDraft(null);
  };
  const button = (action: UpdateAction) => (
    <button
      type="button"
      className={action === 'restart' ? 'button primary' : 'button'}
      aria-disabled={phase === 'checking' || phase === 'downloading' || phase === 'restarting'}
      onClick={() => void request({ type: 'update', action })}
    >
      {t(`updates.actions.${action}`)}
    </button>
  );

  return (
    <SettingsGroup title={t('updates.title')}>
      {isSupported && (
        <>
          <SettingsRow name={t('updates.feed')} description={t('updates.feedDescription')}>
            <form
              className="settings-edit"
              noValidate
              onSubmit={(event) => {
                event.preventDefault();
                if (draft !== null) void save(isOn);
              }}
            >
              <input
                type="text"
                inputMode="url"
                aria-label={t('updates.feed')}
                maxLength={MAX_FEED_LENGTH}
                value={draft ?? feed}
                onChange={(event) => setDraft(event.target.value)}
              />
              <button type="submit" className="button" aria-disabled={draft === null}>
                {t('settings.shop.save')}
              </button>
            </form>
            {problem !== null && <ErrorAlert message={problem} />}
          </SettingsRow>
          <Toggle
            name={t('updates.enabled')}
            description={t('updates.enabledDescription')}
            on={isOn}
            onChange={(on) => (on ? save(true) : save(false, feed))}
          />
        </>
      )}
      <SettingsRow
        name={t('updates.installed', { version: status.about.version })}
        description={
          <span aria-live={phase === 'downloading' ? 'off' : 'polite'}>{describe(translator, state)}</span>
        }
      >
        {phase === 'waiting' && button('restartNow')}
        {isOn && button(mainAction(state))}
      </SettingsRow>
    </SettingsGroup>
  );
}

function mainAction({ phase }: UpdateState): UpdateAction {
  if (phase === 'waiting') return 'cancel';
  return phase === 'ready' || phase === 'restarting' ? 'restart' : 'check';
}

function describe({ t, andList }: Translator, state: UpdateState): string {
  switch (state.phase) {
    case 'failed':
      return t(`updates.failed.${state.step}`);
    case 'waiting':
      return t(`updates.waiting.${state.blocker.reason}`, { names: andList(state.blocker.names) });
    case 'downloading':
      return t('updates.phase.downloading', { version: state.version, percent: String(state.percent) });
    case 'manual':
    case 'ready':
    case 'restarting':
      return t(`updates.phase.${state.phase}`, { version: state.version });
    default:
      return t(`updates.phase.${state.phase}`);
  }
}
