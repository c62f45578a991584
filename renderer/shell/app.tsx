import { useEffect, useRef } from 'react';
import { CommandPalette } from './command-palette.tsx';
import { Dialogs } from './dialogs.tsx';
import { OnboardingPage } from '../features/onboarding/onboarding-page.tsx';
import { ActivityScreen } from '../features/activity/activity-screen.tsx';
import { FilamentScreen } from '../features/filament/filament-screen.tsx';
import { JobsScreen } from '../features/jobs/jobs-screen.tsx';
import { OrdersScreen } from '../features/orders/orders-screen.tsx';
import { StockScreen } from '../features/stock/stock-screen.tsx';
import { ProductsScreen } from '../features/products/products-screen.tsx';
import { PrintersScreen } from '../features/printers/printers-screen.tsx';
import { WallScreen } from '../features/printers/wall/wall-screen.tsx';
import { PrintsScreen } from '../features/history/prints-screen.tsx';
import { ReportsScreen } from '../features/reports/reports-screen.tsx';
import { TodayScreen } from '../features/today/today-screen.tsx';
import { SettingsScreen } from '../features/settings/settings-screen.tsx';
import { useClients } from '../store/clients.ts';
import { closeDialog, showMessage } from '../store/ui-store.ts';
import { useShownPart } from '../features/files/parts.ts';
import { useTranslator } from '../store/preferences/language-store.ts';
import { closeOverlay, useOverlay } from './overlay-store.ts';
import { selectHasRecords, useReplica, useShopName } from '../store/replica/replica-store.ts';
import { Announcements } from './announcements.tsx';
import { viewJob } from '#shared/domain/jobs/figures.ts';
import { Banner } from './banner.tsx';
import { DialogBoundary, PageBoundary } from './error-boundaries.tsx';
import { usePageActions } from './page-actions.ts';
import { ShortcutsDialog } from './shortcuts-dialog.tsx';
import { useFocusRecovery } from './use-focus-recovery.ts';
import { JoinRequests } from './join-requests.tsx';
import { usePageFocus } from './use-page-focus.ts';
import { routeHref, type Screen, useHash, useRoute, useWallRoute } from './route.ts';
import { Sidebar } from './sidebar.tsx';
import { Toasts } from './toasts.tsx';
import { LoadingScreen } from './loading-screen.tsx';
import { FilesScreen } from '../features/files/files-screen.tsx';
import { UploadPanel } from '../features/files/uploads/upload-panel.tsx';
import { WindowDrop } from '../features/files/uploads/window-drop.tsx';
import { NoAuthNotice } from '../features/access/no-auth-notice.tsx';
import { SignInPage } from '../features/access/sign-in-page.tsx';
import { SubmitterPage } from '../features/submitter/submitter-page.tsx';
import { useAuth, useIdentity } from '../store/access/auth-store.ts';
import { KeptRecordsNotice } from '../features/recovery/rejoin.tsx';
import { useShortcuts } from './use-shortcuts.ts';

const SCREENS: Readonly<Record<Screen, () => React.ReactNode>> = {
  today: TodayScreen,
  printers: PrintersScreen,
  filament: FilamentScreen,
  jobs: JobsScreen,
  orders: OrdersScreen,
  products: ProductsScreen,
  stock: StockScreen,
  files: FilesScreen,
  prints: PrintsScreen,
  reports: ReportsScreen,
  activity: ActivityScreen,
  settings: SettingsScreen,
};

/** The root component. */
export function App() {
  const address = useHash();
  useFocusRecovery();
  useReportUsable();
  return (
    <PageBoundary address={address}>
      <Page />
    </PageBoundary>
  );
}

/** Tells the desktop app that the first screen is shown. It holds back menu actions and its servers until then. */
function useReportUsable(): void {
  const { desktop } = useClients();
  const isLocked = useAuth(({ session }) => session?.identity === null);
  const isLive = useReplica(({ live, health }) => live && health !== null);
  useEffect(() => {
    if (desktop === null || !(isLocked || isLive)) return;
    // Today's rows follow the records by a moment.
    requestIdleCallback(() => void desktop.request({ type: 'usable' }), { timeout: 1_000 });
  }, [desktop, isLocked, isLive]);
}

function Page() {
  const { session, ended } = useAuth();
  const unjoined = useReplica(({ health }) => health?.unjoined ?? null);
  if (ended) return null;
  if (session?.identity === null) return <SignInPage people={session.people} />;
  return unjoined === null ? (
    <ShopApp />
  ) : (
    <>
      <NoAuthNotice />
      <OnboardingPage unjoined={unjoined} />
    </>
  );
}

/** The UI of a joined workstation: the submitter's page, the wall display or the regular screens. */
function ShopApp() {
  const group = useWallRoute();
  const identity = useIdentity();
  if (identity?.role === 'submitter')
    return (
      <>
        <SubmitterPage />
        <DialogBoundary onClose={closeDialog}>
          <Dialogs />
        </DialogBoundary>
      </>
    );
  return (
    <>
      {group === undefined ? <AppFrame /> : <WallScreen group={group} banner={<Banner />} />}
      <WindowDrop />
      <UploadPanel />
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
  const { t, printerName } = useTranslator();
  const { screen, item } = useRoute();
  const main = useRef<HTMLElement>(null);
  const part = useShownPart();
  const recordName = useReplica(({ tables }) =>
    screen === 'orders'
      ? tables.orders.get(item)?.customer
      : (screen === 'files' ? part : viewJob(tables, tables.jobs.get(item)))?.name,
  );
  const shop = useShopName();

  useEffect(() => {
    const subject = screen === 'printers' ? printerName(item ?? '') : (recordName ?? '');
    const titleParts = [subject, t(`shell.screens.${screen}`), shop, 'PrintRaft'];
    document.title = titleParts.filter((part) => part !== '').join(' · ');
  }, [t, printerName, screen, item, recordName, shop]);

  usePageFocus(main, routeHref(screen, item));

  return (
    <>
      <button type="button" className="skip button primary" onClick={() => main.current?.focus()}>
        {t('shell.skip')}
      </button>
      <div className="frame">
        <Sidebar screen={screen} />
        <div className="content">
          <NoAuthNotice />
          <Banner />
          <JoinRequests />
          <JoinLink />
          <KeptRecordsNotice />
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
  const loaded = useReplica(selectHasRecords);
  const Content = SCREENS[screen];
  // Settings stays open to a workstation whose records never arrive, so that it can see why, or leave.
  return loaded || screen === 'settings' ? <Content /> : <LoadingScreen />;
}

/** Shows a notice and discards a join link opened on a workstation that is already in a shop. */
function JoinLink() {
  const { t } = useTranslator();
  const shop = useShopName();
  const isInvited = useHash().startsWith('#/join');
  useEffect(() => {
    // Keep the invitation until we know that there is a shop.
    if (!isInvited || shop === '') return;
    showMessage('page', t('settings.join.member', { shop }));
    // An invitation is a secret, so remove it from the URL.
    location.replace('#/today');
  }, [isInvited, shop, t]);
  return null;
}

/** Renders the command palette or the shortcuts dialog, and installs the global shortcuts. */
function Overlays() {
  const open = useOverlay((overlay) => overlay.open);
  const actions = usePageActions();
  useShortcuts(actions);
  switch (open) {
    case 'palette':
    case 'weigh':
      return <CommandPalette key={open} weigh={open === 'weigh'} actions={actions} onClose={closeOverlay} />;
    case 'shortcuts':
      return <ShortcutsDialog onClose={closeOverlay} />;
    case null:
      return null;
  }
}
