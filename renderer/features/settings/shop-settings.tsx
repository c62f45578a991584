import { useMemo, useState } from 'react';
import { distinct } from '#shared/lib/arrays.ts';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopTimeZone } from '../../store/replica/time-zone.ts';
import { SettingsGroup, SettingsRow, Toggle } from './settings-controls.tsx';
import { useShopSetting } from '../../store/replica/replica-store.ts';
import { usePendingCommands } from '../../store/commands/pending-store.ts';
import { PurposeChoice, useHidesSales } from '../checklist/purpose.tsx';
import { DispatchSettingsButton } from '../dispatch/dispatch-settings.tsx';
import { OrderSettingsButton } from '../orders/order-settings.tsx';
import { ShopDetailsButton } from '../quotes/shop-details.tsx';
import { CostSettingsButton } from '../reports/cost-settings.tsx';

const SCOPE = 'settings';

/** The settings that all workstations share. */
export function ShopSettings() {
  const { t } = useTranslator();
  const run = useRunCommand();
  const hidesSales = useHidesSales();
  const saved = useShopTimeZone();
  // Saved with a button, because the arrow keys select every zone on the way.
  const [chosen, setChosen] = useState<string | null>(null);
  if (chosen === saved) setChosen(null);
  const zones = useMemo(
    () => distinct([...Intl.supportedValuesOf('timeZone'), 'UTC', saved]).sort(),
    [saved],
  );
  return (
    <SettingsGroup title={t('settings.shop.title')} description={t('settings.shop.description')}>
      <PurposeChoice />
      <SettingsRow name={t('settings.shop.timeZone')} description={t('settings.shop.timeZoneDescription')}>
        <div className="settings-edit">
          <select
            aria-label={t('settings.shop.timeZone')}
            value={chosen ?? saved}
            onChange={(event) => setChosen(event.target.value)}
          >
            {zones.map((zone) => (
              <option key={zone} value={zone} translate="no">
                {zone.replaceAll('_', ' ')}
              </option>
            ))}
          </select>
          <button
            type="button"
            className="button"
            aria-disabled={chosen === null}
            onClick={() => {
              if (chosen !== null) run({ type: 'settings.edit', timeZone: chosen }, SCOPE);
            }}
          >
            {t(chosen === null ? 'settings.shop.saved' : 'settings.shop.save')}
          </button>
        </div>
      </SettingsRow>
      <InlineNotice scope={SCOPE} />
      <ShopToggle
        setting="printerControl"
        name={t('settings.shop.printerControl')}
        description={t('settings.shop.printerControlDescription')}
      />
      <ShopToggle
        setting="anyColour"
        name={t('materials.anyColour')}
        description={t('settings.shop.anyColourDescription')}
      />
      <SettingsRow name={t('schedule.dispatch')} description={t('schedule.settings.summary')}>
        <DispatchSettingsButton />
      </SettingsRow>
      {!hidesSales && (
        <SettingsRow name={t('shell.screens.orders')} description={t('optionScreens.settings.summary')}>
          <OrderSettingsButton />
        </SettingsRow>
      )}
      <SettingsRow name={t('sales.profit.cost')} description={t('reports.settings.summary')}>
        <CostSettingsButton />
      </SettingsRow>
      <SettingsRow name={t('sales.details.quotes')} description={t('sales.details.summary')}>
        <ShopDetailsButton />
      </SettingsRow>
    </SettingsGroup>
  );
}

type ShopToggleProps = Readonly<{
  setting: 'approvalRequired' | 'v1Enabled' | 'printerControl' | 'anyColour';
  name: string;
  description: string;
}>;

/** A switch for a setting that all workstations share. */
export function ShopToggle({ setting, ...text }: ShopToggleProps) {
  const run = useRunCommand();
  const saved = useShopSetting(setting);
  const pending = usePendingCommands(
    ({ byKey }) => [...byKey.values()].findLast((command) => command.type === 'settings.edit')?.[setting],
  );
  const scope = `${SCOPE}:${setting}`;
  const change = (on: boolean) => {
    run({ type: 'settings.edit', [setting]: on }, scope);
    return Promise.resolve();
  };
  return (
    <>
      <Toggle {...text} on={pending ?? saved} onChange={change} />
      <InlineNotice scope={scope} />
    </>
  );
}
