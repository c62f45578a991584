import { useEffect, useRef } from 'react';
import { Dialogs } from '../forms/dialogs.tsx';
import { OnboardingPage } from '../lobby/lobby-page.tsx';
import { ActivityScreen } from '../screens/activity/activity-screen.tsx';
import { FilamentScreen } from '../screens/filament/filament-screen.tsx';
import { JobsScreen } from '../screens/jobs/jobs-screen.tsx';
import { PrintersScreen } from '../screens/printers/printers-screen.tsx';
import { WallScreen } from '../screens/printers/wall-screen.tsx';
import { SettingsScreen } from '../screens/settings/settings-screen.tsx';
import { ShopScreen } from '../screens/shop/shop-screen.tsx';
import { CommandClientContext } from '../store/commander-context.ts';
import { closeDialog } from '../store/desk.ts';
import { useTranslator } from '../store/language.ts';
import type { UndoableMembershipClient } from '../store/telling-members.ts';
import { MembershipClientContext } from '../store/manager-context.ts';
import { closeOverlay } from '../store/overlay.ts';
import { type DesktopClient, DesktopContext } from '../store/desktop.ts';
import { type FileClient, FilesContext } from '../store/files.ts';
import { type ArchiveReader, ArchiveReaderContext, type ArchiveSearcher } from '../store/reader.ts';
import { useReplica } from '../store/replica.ts';
import type { UndoableCommandClient } from '../store/telling.ts';
import { Announcements } from './announcements.tsx';
import { Banner } from './banner.tsx';
import { DialogBoundary, PageBoundary } from './error-boundaries.tsx';
import { useFocusRecovery } from './focus-keeper.ts';
import { JoinLink } from './join-link.tsx';
import { JoinRequests } from './join-requests.tsx';
import { Overlays } from './overlays.tsx';
import { usePageFocus } from './page-focus.ts';
import { routeHref, useHash, useRoute, useWallRoute } from './route.ts';
import type { Screen } from './route.ts';
import { Sidebar } from './sidebar.tsx';
import { Toasts } from './toasts.tsx';
import { LoadingScreen } from './waiting.tsx';

const SCREENS: Readonly<Record<Screen, () => React.ReactNode>> = {
  printers: PrintersScreen,
  filament: FilamentScreen,
  jobs: JobsScreen,
  activity: ActivityScreen,
  shop: ShopScreen,
  settings: SettingsScreen,
};

type AppProps = Readonly<{
  commander: UndoableCommandClient;
  manager: UndoableMembershipClient;
  reader: ArchiveReader & ArchiveSearcher;
  files: FileClient;
  desktop: DesktopClient | null;
}>;

/** The root component. */
export function App({ commander, manager, reader, files, desktop }: AppProps) {
  const lobby = useReplica(({ health }) => health?.lobby ?? null);
  const address = useHash();
  useFocusRecovery();
  return (
    <CommandClientContext value={commander}>
      <MembershipClientContext value={manager}>
        <ArchiveReaderContext value={reader}>
          <FilesContext value={files}>
            <DesktopContext value={desktop}>
              <PageBoundary address={address}>
                {lobby === null ? <ShopApp /> : <OnboardingPage lobby={lobby} />}
              </PageBoundary>
            </DesktopContext>
          </FilesContext>
        </ArchiveReaderContext>
      </MembershipClientContext>
    </CommandClientContext>
  );
}

/** The UI of a joined workstation: the wall display or the regular screens. */
function ShopApp() {
  const group = useWallRoute();
  return (
    <>
      {group === undefined ? <AppFrame /> : <WallScreen group={group} banner={<Banner />} />}
      <Toasts />
      <DialogBoundary onClose={closeDialog}>
        <Dialogs />
      </DialogBoundary>
      <DialogBoundary onClose={closeOverlay}>
        <Overlays />
      </DialogBoundary>
    </>
  );
}

function AppFrame() {
  const { t } = useTranslator();
  const { screen, item } = useRoute();
  const main = useRef<HTMLElement>(null);
  const shop = useReplica(({ health }) => health?.shop ?? '');

  useEffect(() => {
    const titleParts = [item ?? '', t(`shell.screens.${screen}`), shop, 'PrintRaft'];
    document.title = titleParts.filter((part) => part !== '').join(' · ');
  }, [t, screen, item, shop]);

  usePageFocus(main, routeHref(screen, item));

  return (
    <>
      <button type="button" className="skip button primary" onClick={() => main.current?.focus()}>
        {t('shell.skip')}
      </button>
      <div className="frame">
        <Sidebar screen={screen} />
        <div className="content">
          <Banner />
          <JoinRequests />
          <JoinLink />
          <Announcements />
          <main ref={main} tabIndex={-1}>
            <PageBoundary address={routeHref(screen, item)}>
              <ActiveScreen screen={screen} />
            </PageBoundary>
          </main>
        </div>
      </div>
    </>
  );
}

function ActiveScreen({ screen }: Readonly<{ screen: Screen }>) {
  const loaded = useReplica(({ index }) => index !== null);
  const Content = SCREENS[screen];
  // Settings are local and do not need the records to load.
  return loaded || screen === 'settings' ? <Content /> : <LoadingScreen />;
}
