import { GraduationCap, Handshake, ShoppingCart, UserRound } from 'lucide-react';
import { useId } from 'react';
import type { Shop } from '#shared/domain/model.ts';
import { PURPOSES, settingsOf } from '#shared/domain/settings/schema.ts';
import { weakMemo } from '#shared/lib/weak-memo.ts';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useShopSetting } from '../../store/replica/replica-store.ts';

const SCOPE = 'settings:purpose';
const ICONS = { selling: ShoppingCart, service: Handshake, class: GraduationCap, personal: UserRound };

/** Asks what the shop is for. The buttons stay after the answer, so that it can be changed. */
export function PurposeChoice() {
  const { t } = useTranslator();
  const id = useId();
  const run = useRunCommand();
  const chosen = useShopSetting('purpose');
  return (
    <div role="group" className="purposes" aria-labelledby={id} data-answered={chosen !== null}>
      <p id={id} className="settings-name">
        {t('checklist.purpose')}
      </p>
      {PURPOSES.map((purpose) => {
        const Icon = ICONS[purpose];
        return (
          <button
            key={purpose}
            type="button"
            className="button"
            aria-pressed={purpose === chosen}
            onClick={() => run({ type: 'settings.edit', purpose }, SCOPE)}
          >
            <Icon size={16} />
            {t(`checklist.purposes.${purpose}`)}
          </button>
        );
      })}
      <InlineNotice scope={SCOPE} />
    </div>
  );
}

const keepsStock = weakMemo((parts: Shop['parts']) =>
  parts.values().some(({ bought, stock }) => bought !== null || stock.length > 0),
);

const hasSales = (shop: Shop) =>
  shop.orders.size + shop.products.size + shop.stores.size > 0 || keepsStock(shop.parts);

/** Whether the shop has said that it has no customers, and has no records that only the screens for sales show. */
export const useHidesSales = (): boolean =>
  useReplica(({ tables }) => {
    const { purpose } = settingsOf(tables);
    return (purpose === 'class' || purpose === 'personal') && !hasSales(tables);
  });
