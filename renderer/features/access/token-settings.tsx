import { KeyRound, Plus } from 'lucide-react';
import { useState } from 'react';
import type { Token } from '#shared/domain/access/schema.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopSetting, useTable } from '../../store/replica/replica-store.ts';
import { MoreSettings, SettingsGroup, SettingsRow } from '../settings/settings-controls.tsx';
import { ShopToggle } from '../settings/shop-settings.tsx';
import { RevokeAccess } from './person-dialogs.tsx';
import { CreateToken } from './token-dialog.tsx';

/** The API tokens, including those of tablets, and the switch for the original API. */
export function TokenSettings() {
  const { t, dateAndTime, printerName } = useTranslator();
  const tokens = useTable('tokens');
  const offersV1 = [useShopSetting('purpose') !== 'class', useShopSetting('v1Enabled')].includes(true);
  const [creating, setCreating] = useState(false);
  const [revoking, setRevoking] = useState<Token | null>(null);
  return (
    <SettingsGroup title={t('account.tokens.title')} description={t('settings.shop.description')}>
      <SettingsRow name={t('account.tokens.name')} description={t('account.tokens.description')}>
        <button type="button" className="button" onClick={() => setCreating(true)}>
          <Plus size={15} />
          {t('account.tokens.create')}
        </button>
      </SettingsRow>
      <ul className="access-list" aria-label={t('account.tokens.name')}>
        {[...tokens.values()].map((token) => (
          <li key={token.id} className="settings-row">
            <KeyRound size={16} />
            <p className="settings-text">
              <span className="settings-name">{token.name}</span>
              <span className="muted">
                {joinFacts(
                  t(`kinds.role.${token.scope}`),
                  token.printer && printerName(token.printer),
                  dateAndTime(token.createdAt),
                  token.createdBy,
                )}
              </span>
            </p>
            <button
              type="button"
              className="button small"
              aria-label={t('account.revokeToken.label', { name: token.name })}
              onClick={() => setRevoking(token)}
            >
              {t('account.revokeToken.submit')}
            </button>
          </li>
        ))}
      </ul>
      {offersV1 && (
        <MoreSettings>
          <ShopToggle
            setting="v1Enabled"
            name={t('account.v1.name')}
            description={t('account.v1.description')}
          />
        </MoreSettings>
      )}
      {creating && <CreateToken onClose={() => setCreating(false)} />}
      {revoking !== null && (
        <RevokeAccess type="revokeToken" record={revoking} onClose={() => setRevoking(null)} />
      )}
    </SettingsGroup>
  );
}
