import { QrCode } from 'lucide-react';
import { useState } from 'react';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { SettingsGroup, SettingsRow } from '../settings/settings-controls.tsx';
import { LanControls, useLan } from './lan-controls.tsx';
import { CreateToken } from './token-dialog.tsx';
import { isOverLan } from '../../lib/browser.ts';

/** Turns this workstation's LAN access on or off, and pairs tablets with it. */
export function TabletSettings() {
  const { t } = useTranslator();
  const [pairing, setPairing] = useState(false);
  const lan = useLan('tablets', pairing);
  if (lan === null) return null;

  const { overridden, endpoint } = lan.status;
  // Over the LAN, a change would cut off this page.
  const fixed = overridden ? 'overridden' : isOverLan() ? 'remote' : null;
  return (
    <SettingsGroup title={t('account.tablets.title')} description={t('account.tablets.description')}>
      <LanControls {...lan} text="account.tablets" disabledReason={fixed && t(`account.tablets.${fixed}`)}>
        {endpoint !== null && (
          <>
            <SettingsRow name={t('account.tablets.address')} description={endpoint.origins.join(', ')}>
              <button type="button" className="button" onClick={() => setPairing(true)}>
                <QrCode size={15} />
                {t('account.tablets.create')}
              </button>
            </SettingsRow>
            <SettingsRow
              name={t('account.tablets.fingerprint')}
              description={<span className="fingerprint">{endpoint.fingerprint}</span>}
            />
            {pairing && <CreateToken endpoint={endpoint} onClose={() => setPairing(false)} />}
          </>
        )}
      </LanControls>
    </SettingsGroup>
  );
}
