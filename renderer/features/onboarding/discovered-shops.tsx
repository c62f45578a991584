import { LogIn, Radar, Store } from 'lucide-react';
import type { DiscoveredShop } from '#shared/contract/membership.ts';
import { BusyButton } from '../../components/busy-button.tsx';
import { NetworkHelp } from '../../components/network-help.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { formatDiscoverySource, formatWorkstationNames } from './format-onboarding.ts';

type DiscoveredShopsProps = Readonly<{
  shops: readonly DiscoveredShop[];
  busy: boolean;
  join: (shop: DiscoveredShop) => void;
}>;

/** Shops discovered on the local network. */
export function DiscoveredShops({ shops, busy, join }: DiscoveredShopsProps) {
  const translator = useTranslator();
  const { t } = translator;
  return (
    <section aria-label={t('onboarding.discovered.title')}>
      <h2 className="section-title">{t('onboarding.discovered.title')}</h2>
      <div aria-live="polite">
        {shops.length === 0 && (
          <p className="onboarding-searching">
            <Radar size={18} />
            <span>{t('onboarding.discovered.searching')}</span>
          </p>
        )}
        <ul className="onboarding-shops">
          {shops.map((shop) => (
            <li key={shop.clusterId} className="onboarding-shop">
              <Store size={22} />
              <div className="card-title">
                <h3>{shop.shop}</h3>
                <p className="muted">{formatWorkstationNames(translator, shop)}</p>
                <p className="muted">{formatDiscoverySource(translator, shop)}</p>
              </div>
              <BusyButton
                kind="primary"
                busy={busy}
                icon={<LogIn size={15} />}
                aria-label={t('onboarding.discovered.joinShop', { shop: shop.shop })}
                onClick={() => join(shop)}
              >
                {t('onboarding.discovered.join')}
              </BusyButton>
            </li>
          ))}
        </ul>
      </div>
      {shops.length === 0 && <NetworkHelp />}
    </section>
  );
}
