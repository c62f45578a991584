import { MonitorCheck } from 'lucide-react';
import { Trans } from 'react-i18next';
import { InlineNotice } from '../components/inline-notice.tsx';
import { Timestamp, Elapsed } from '../components/time.tsx';
import { ToneIcon } from '../components/tone-icon.tsx';
import { ConfirmClock } from '../features/shop/confirm-clock.tsx';
import { useFreshness } from '../store/replica/freshness-store.ts';
import { useTranslator } from '../store/preferences/language-store.ts';
import { useReplica } from '../store/replica/replica-store.ts';
import { type BannerAlert, selectAlerts, selectControlOff } from './banner-selectors.ts';
import { ReloadButton } from './reload-button.tsx';
import { settingsHref, useRoute } from './route.ts';
import { isOverLan } from '../lib/browser.ts';
import { useAllows } from '../store/access/auth-store.ts';
import { type OpenDialog, openDialog } from '../store/ui-store.ts';

/** Shows ongoing shop-wide problems and the age of the displayed data on every screen. */
export function Banner() {
  const translator = useTranslator();
  const health = useReplica((replica) => replica.health);
  const connection = useReplica((replica) => replica.connection);
  const loaded = useReplica(({ index }) => index !== null);
  const isControlOff = useReplica(selectControlOff);
  // Until the records load, the loading screen shows the problem instead.
  const alerts = loaded ? selectAlerts(translator, health, connection, isControlOff) : [];
  const [worst] = alerts;
  return (
    <>
      <div
        className="banner"
        data-tone={worst?.tone}
        data-shown={worst !== undefined}
        {...(worst === undefined ? {} : { role: 'region', 'aria-label': translator.t('shell.banner.label') })}
      >
        {/* Screen readers only announce a live region that existed before its content. */}
        <div role="status" className="banner-lines">
          {alerts.map(({ key, tone, message, help }) => (
            <p key={key} data-tone={tone}>
              <ToneIcon tone={tone} size={16} />
              <span>
                {message}
                {help !== '' && <span className="banner-help"> {help}</span>}
              </span>
            </p>
          ))}
        </div>
        {worst !== undefined && <DataAge />}
        <BannerActions alerts={alerts} />
      </div>
      <InlineNotice scope="page" />
    </>
  );
}

function DataAge() {
  const { t } = useTranslator();
  const until = useFreshness((freshness) => freshness.until);
  if (until === null) return null;
  return (
    <p className="banner-fresh">
      <Trans
        t={t}
        i18nKey="shell.banner.shown"
        components={{ moment: <Timestamp at={until} />, since: <Elapsed at={until} /> }}
      />
    </p>
  );
}

/** The alerts' recovery actions, deduplicated. */
function BannerActions({ alerts }: Readonly<{ alerts: readonly BannerAlert[] }>) {
  const { t } = useTranslator();
  const { item } = useRoute();
  const allows = useAllows();
  const mayRecover = allows('workstations.manage') && !isOverLan();
  const hasAction = (action: BannerAlert['action']) => alerts.some((alert) => alert.action === action);
  return (
    <>
      {hasAction('reload') && <ReloadButton />}
      {(hasAction('shop') || hasAction('recover')) && item !== 'computers' && (
        <a href={settingsHref('computers')} className="button small">
          <MonitorCheck size={13} />
          {t('settings.sections.computers')}
        </a>
      )}
      {hasAction('backups') && allows('backups.manage') && item !== 'backups' && (
        <a href={settingsHref('backups')} className="button small">
          {t('backups.title')}
        </a>
      )}
      {hasAction('recover') &&
        (mayRecover ? (
          <DialogButton form="recovery.recover" label={t('recovery.open')} />
        ) : (
          <p>{t('recovery.askAdmin')}</p>
        ))}
      {hasAction('rejoin') && mayRecover && (
        <DialogButton form="recovery.rejoin" label={t('recovery.rejoin.open')} />
      )}
      {(hasAction('rejoin') || hasAction('staySeparate')) && mayRecover && (
        <DialogButton form="recovery.staySeparate" label={t('recovery.separate.open')} />
      )}
      {hasAction('confirmClock') && mayRecover && <ConfirmClock />}
      {hasAction('printerControl') && allows('settings.edit') && (
        <DialogButton form="recovery.printerControl" label={t('recovery.control.open')} />
      )}
    </>
  );
}

type DialogButtonProps = Readonly<{ form: Extract<OpenDialog['form'], `recovery.${string}`>; label: string }>;

function DialogButton({ form, label }: DialogButtonProps) {
  return (
    <button type="button" className="button small" onClick={() => openDialog({ form })}>
      {label}
    </button>
  );
}
