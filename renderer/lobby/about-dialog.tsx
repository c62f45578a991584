import type { DesktopTold } from '../../shared/contract/desktop.ts';
import { Modal } from '../parts/modal.tsx';
import { Problem } from '../parts/problem.tsx';
import { AboutRows } from '../screens/settings/about.tsx';
import { useAskApp } from '../store/ask-app.ts';
import { useWords } from '../store/language.ts';

type AboutDialogProps = Readonly<{ about: DesktopTold['about']; onClose: () => void }>;

/** The About section as a dialog, so users who cannot join a shop can still get diagnostics. */
export function AboutDialog({ about, onClose }: AboutDialogProps) {
  const { t } = useWords();
  const { ask, problem } = useAskApp();
  return (
    <Modal title={t('settings.about.title')} onClose={onClose}>
      <div className="settings-rows lobby-about">
        <AboutRows about={about} ask={ask} />
      </div>
      <Problem sentence={problem} />
    </Modal>
  );
}
