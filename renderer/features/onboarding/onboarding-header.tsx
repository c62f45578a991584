import { Info } from 'lucide-react';
import { useState } from 'react';
import { isShopless, type ShoplessActionId } from '#shared/contract/actions.ts';
import type { DesktopStatus } from '#shared/contract/desktop.ts';
import { ErrorAlert } from '../../components/error-alert.tsx';
import { Modal } from '../../components/modal.tsx';
import { LanguageMenu } from '../../shell/language-menu.tsx';
import { THEME_ACTIONS } from '../../shell/page-actions.ts';
import { ThemeMenu } from '../../shell/theme-menu.tsx';
import { useMenuActionHandler } from '../../shell/use-menu-action-handler.ts';
import { useDesktopRequest } from '../../store/desktop/use-desktop-request.ts';
import { useDesktopStore } from '../../store/desktop/desktop-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { AboutRows } from '../settings/about.tsx';

/** Page title and the settings available before joining a shop. Also handles their app menu items. */
export function OnboardingHeader({ title }: Readonly<{ title: string }>) {
  const { t } = useTranslator();
  const { request, problem } = useDesktopRequest();
  const about = useDesktopStore(({ state: desktopState }) => desktopState?.about ?? null);
  const [isAboutOpen, setAboutOpen] = useState(false);
  const actions: Readonly<Record<ShoplessActionId, () => void>> = {
    ...THEME_ACTIONS,
    about: () => setAboutOpen(true),
  };
  useMenuActionHandler((id) => {
    if (isShopless(id)) actions[id]();
  });
  return (
    <>
      <header className="onboarding-head">
        <img src="./icon.svg" alt="" width={36} height={36} />
        <h1>{title}</h1>
        <div className="onboarding-preferences">
          <LanguageMenu request={request} />
          <ThemeMenu />
          {about !== null && (
            <button
              type="button"
              className="button icon quiet"
              aria-label={t('settings.about.title')}
              title={t('settings.about.title')}
              onClick={actions.about}
            >
              <Info size={16} />
            </button>
          )}
        </div>
      </header>
      <ErrorAlert message={problem} />
      {isAboutOpen && about !== null && <AboutDialog about={about} onClose={() => setAboutOpen(false)} />}
    </>
  );
}

type AboutDialogProps = Readonly<{ about: DesktopStatus['about']; onClose: () => void }>;

/** The About section as a dialog, so users who cannot join a shop can still get diagnostics. */
function AboutDialog({ about, onClose }: AboutDialogProps) {
  const { t } = useTranslator();
  const { request, problem } = useDesktopRequest();
  return (
    <Modal title={t('settings.about.title')} onClose={onClose}>
      <div className="settings-rows onboarding-about">
        <AboutRows about={about} request={request} />
      </div>
      <ErrorAlert message={problem} />
    </Modal>
  );
}
