import type { DesktopStatus } from '../../../shared/contract/desktop.ts';
import { ErrorAlert } from '../../components/error-alert.tsx';
import { ScreenHeader } from '../../components/screen-header.tsx';
import { useDesktopRequest } from '../../store/desktop/use-desktop-request.ts';
import type { DesktopRequestFn } from '../../store/desktop/use-desktop-request.ts';
import { useDesktopStore } from '../../store/desktop/desktop-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { About, BrowserAbout } from './about.tsx';
import { Appearance } from './appearance.tsx';
import { NotificationSettings, StartAtLoginSetting } from './app-settings.tsx';
import { OperatorSettings } from './operator-settings.tsx';
import { ShopSettings } from './shop-settings.tsx';
import { UpdateSettings } from './update-settings.tsx';
import { useAllows, useHasPeople } from '../../store/access/auth-store.ts';
import { IntegrationSettings } from '../access/integration-settings.tsx';
import { PeopleSettings } from '../access/people-settings.tsx';
import { TabletSettings } from '../access/tablet-settings.tsx';
import { TokenSettings } from '../access/token-settings.tsx';
import { Allowed } from '../../components/allowed.tsx';
import { ChannelsSection } from '../channels/channels-section.tsx';
import { useClients } from '../../store/clients.ts';

/** The settings of this browser or desktop app, and those of the shop. */
export function SettingsScreen() {
  const { t } = useTranslator();
  const app = useClients().desktop;
  const desktopState = useDesktopStore((desktop) => desktop.state);
  const loaded = useReplica(({ index }) => index !== null);
  const allows = useAllows();
  const hasPeople = useHasPeople();
  const { request, problem } = useDesktopRequest();
  return (
    <>
      <ScreenHeader title={t('settings.title')} summary={t('settings.summary')} />
      <ErrorAlert message={problem} />
      <div className="settings">
        <Appearance inApp={app !== null} request={request} />
        {!hasPeople && <OperatorSettings />}
        {loaded && allows('settings.edit') && <ShopSettings />}
        {loaded && allows('access.manage') && (
          <>
            <PeopleSettings />
            <TabletSettings />
            <IntegrationSettings />
            <TokenSettings />
          </>
        )}
        {loaded && allows('settings.manage') && <ChannelsSection />}
        {desktopState !== null ? (
          <DesktopSections desktopState={desktopState} request={request} />
        ) : (
          app === null && <BrowserAbout />
        )}
      </div>
    </>
  );
}

function DesktopSections({
  desktopState,
  request,
}: Readonly<{ desktopState: DesktopStatus; request: DesktopRequestFn }>) {
  return (
    <>
      <NotificationSettings notices={desktopState.settings.notices} request={request} />
      <Allowed needs="settings.manage">
        <StartAtLoginSetting start={desktopState.startAtLogin} request={request} />
        <UpdateSettings status={desktopState} />
      </Allowed>
      <About about={desktopState.about} request={request} />
    </>
  );
}
