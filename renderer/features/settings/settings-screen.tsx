import { ArrowLeft, ChevronRight, Download } from 'lucide-react';
import { type ReactNode, useEffect, useRef } from 'react';
import { ErrorAlert } from '../../components/error-alert.tsx';
import { ScreenHeader } from '../../components/screen-header.tsx';
import { languageOptions } from '../../lib/language-options.ts';
import {
  routeHref,
  SETTINGS_SECTIONS,
  settingsHref,
  type SettingsSection,
  useRoute,
} from '../../shell/route.ts';
import { useAllows } from '../../store/access/auth-store.ts';
import { useClients } from '../../store/clients.ts';
import { useDesktopStore } from '../../store/desktop/desktop-store.ts';
import {
  changeLanguage,
  type DesktopRequestFn,
  useDesktopRequest,
} from '../../store/desktop/use-desktop-request.ts';
import { useLanguage, useTranslator } from '../../store/preferences/language-store.ts';
import { setTheme, THEMES, useTheme } from '../../store/preferences/theme-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { IntegrationSettings } from '../access/integration-settings.tsx';
import { PeopleSettings } from '../access/people-settings.tsx';
import { TabletSettings } from '../access/tablet-settings.tsx';
import { TokenSettings } from '../access/token-settings.tsx';
import { BackupsSection } from '../backups/backups-section.tsx';
import { ChannelsSection } from '../channels/channels-section.tsx';
import { useHidesSales } from '../checklist/purpose.tsx';
import { DetectorSettings } from '../detector/detector-settings.tsx';
import { FolderSettings } from '../files/folder-settings.tsx';
import { ImportButton, useExport } from '../imports/import-export-menu.tsx';
import { SlicingSettings } from '../models/profiles.tsx';
import { OrderFileSettings } from '../personalised/order-files.tsx';
import { SampleRecords } from '../samples/sample-records.tsx';
import { ComputerSettings } from '../shop/computer-settings.tsx';
import { StoresSection } from '../stores/stores-section.tsx';
import { About, BrowserAbout } from './about.tsx';
import { NotificationSettings, StartupSettings } from './app-settings.tsx';
import { RadioSetting, SettingsGroup } from './settings-controls.tsx';
import { ShopSettings } from './shop-settings.tsx';
import { UpdateSettings } from './update-settings.tsx';

/** The list of sections beside the open one. A narrow window shows one or the other. */
export function SettingsScreen() {
  const { t } = useTranslator();
  const { item } = useRoute();
  const { request, problem } = useDesktopRequest();
  const contents = useSections(request);
  const sections = SETTINGS_SECTIONS.filter((section) => contents[section] !== false);
  const chosen = sections.find((section) => section === item);
  const open = chosen ?? 'general';
  const page = useRef<HTMLDivElement>(null);
  // Runs after the layout effect that focuses a new page, so that Tab does not pass through the list again.
  useEffect(() => {
    if (chosen !== undefined) page.current?.focus({ preventScroll: true });
  }, [chosen]);
  return (
    <div className="settings" data-chosen={chosen !== undefined}>
      <a className="back" href={routeHref('settings')}>
        <ArrowLeft size={15} />
        {t('settings.all')}
      </a>
      <ScreenHeader title={t('settings.title')} summary="" />
      <ErrorAlert message={problem} />
      <div className="settings-columns">
        <nav className="side-list" aria-label={t('settings.title')}>
          {sections.map((section) => (
            <a
              key={section}
              href={settingsHref(section)}
              aria-current={section === open ? 'page' : undefined}
            >
              {t(`settings.sections.${section}`)}
              <ChevronRight size={16} />
            </a>
          ))}
        </nav>
        <div key={open} ref={page} tabIndex={-1} className="settings-page">
          {contents[open]}
        </div>
      </div>
    </div>
  );
}

/** What each section shows, or false if it has nothing for this person on this device. */
function useSections(request: DesktopRequestFn): Readonly<Record<SettingsSection, ReactNode>> {
  const inApp = useClients().desktop !== null;
  const desktop = useDesktopStore(({ state }) => state);
  const loaded = useReplica(({ index }) => index !== null);
  const allows = useAllows();
  const hidesSales = useHidesSales();
  const managesApp = desktop !== null && allows('settings.manage');
  const managesAccess = loaded && allows('access.manage');
  const managesShop = loaded && allows('settings.manage');
  return {
    general: (
      <>
        <Appearance inApp={inApp} request={request} />
        {managesShop && <ShopSettings />}
        {managesApp && <StartupSettings status={desktop} request={request} />}
      </>
    ),
    people: managesAccess && <PeopleSettings />,
    notifications: (managesShop || desktop !== null) && (
      <>
        {managesShop && <ChannelsSection />}
        {desktop !== null && <NotificationSettings notices={desktop.settings.notices} request={request} />}
      </>
    ),
    integrations: managesAccess && (
      <>
        <TabletSettings />
        <IntegrationSettings />
        {!hidesSales && <StoresSection />}
        <DetectorSettings />
        <FolderSettings />
        <TokenSettings />
      </>
    ),
    slicing: loaded && allows('file.edit') && (
      <SlicingSettings app={managesApp ? desktop.settings : null} request={request} />
    ),
    computers: loaded && <ComputerSettings />,
    backups: loaded && allows('data.export') && (
      <>
        {allows('backups.manage') && <BackupsSection />}
        <DataSettings />
        {managesShop && <OrderFileSettings />}
        <SampleRecords />
      </>
    ),
    about: (
      <>
        {desktop === null ? !inApp && <BrowserAbout /> : <About about={desktop.about} request={request} />}
        {managesApp && <UpdateSettings status={desktop} />}
      </>
    ),
  };
}

/** Theme and language. Both apply immediately. */
function Appearance({ inApp, request }: Readonly<{ inApp: boolean; request: DesktopRequestFn }>) {
  const translator = useTranslator();
  const { t } = translator;
  const theme = useTheme((state) => state.theme);
  const choice = useLanguage((state) => state.choice);
  return (
    <SettingsGroup title={t('settings.appearance.title')} description={t('settings.appearance.description')}>
      <RadioSetting
        name={t('settings.appearance.theme')}
        description={t('settings.appearance.themeDescription')}
        options={THEMES.map((value) => ({ value, label: t(`settings.appearance.${value}`) }))}
        value={theme}
        choose={setTheme}
      />
      <RadioSetting
        name={t('settings.appearance.language')}
        description={t(
          inApp ? 'settings.appearance.languageDescriptionApp' : 'settings.appearance.languageDescription',
        )}
        options={languageOptions(translator)}
        value={choice}
        choose={(language) => changeLanguage(request, language)}
      />
    </SettingsGroup>
  );
}

/** Full export and import of the shop's data. */
function DataSettings() {
  const { t } = useTranslator();
  const save = useExport();
  return (
    <SettingsGroup title={t('settings.data.title')} description={t('settings.data.description')}>
      <div className="settings-row">
        <button type="button" className="button" onClick={() => save('everything')}>
          <Download size={16} />
          {t('settings.data.everything')}
        </button>
        <ImportButton />
      </div>
    </SettingsGroup>
  );
}
