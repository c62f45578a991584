import type { DesktopStatus } from '#shared/contract/desktop.ts';
import { Modal } from '../../components/modal.tsx';
import { ErrorAlert } from '../../components/error-alert.tsx';
import { AboutRows } from '../settings/about.tsx';
import { useDesktopRequest } from '../../store/desktop/use-desktop-request.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';

type AboutDialogProps = Readonly<{ about: DesktopStatus['about']; onClose: () => void }>;

/** The About section as a dialog, so users who cannot join a shop can still get diagnostics. */
export function AboutDialog({ about, onClose }: AboutDialogProps) {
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
