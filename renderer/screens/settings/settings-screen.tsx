import type { DesktopTold } from '../../../shared/contract/desktop.ts';
import { Problem } from '../../parts/problem.tsx';
import { ScreenHead } from '../../parts/screen-head.tsx';
import { useAskApp } from '../../store/ask-app.ts';
import type { AskApp } from '../../store/ask-app.ts';
import { useApp, useDesktop } from '../../store/desktop.ts';
import { useWords } from '../../store/language.ts';
import { About, AboutPage } from './about.tsx';
import { Appearance } from './appearance.tsx';
import { NoticeSettings, StartSetting } from './app-settings.tsx';
import { People } from './people.tsx';

/** Settings local to this browser or desktop app. */
export function SettingsScreen() {
  const { t } = useWords();
  const app = useApp();
  const told = useDesktop((desktop) => desktop.told);
  const { ask, problem } = useAskApp();
  return (
    <>
      <ScreenHead title={t('settings.title')} summary={t('settings.summary')} />
      <Problem sentence={problem} />
      <div className="settings">
        <Appearance inApp={app !== null} ask={ask} />
        <People />
        {told !== null ? <OfTheApp told={told} ask={ask} /> : app === null && <AboutPage />}
      </div>
    </>
  );
}

function OfTheApp({ told, ask }: Readonly<{ told: DesktopTold; ask: AskApp }>) {
  return (
    <>
      <NoticeSettings notices={told.settings.notices} ask={ask} />
      <StartSetting start={told.startAtLogin} ask={ask} />
      <About about={told.about} ask={ask} />
    </>
  );
}
