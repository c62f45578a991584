import type { ReactNode } from 'react';
import { ScreenHeader } from '../../components/screen-header.tsx';
import { ORDER_TABS, routeHref, useScreen } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';

/** The header of each tab of Orders. */
export function OrdersHeader({ summary, children }: Readonly<{ summary: string; children?: ReactNode }>) {
  const { t } = useTranslator();
  const screen = useScreen();
  return (
    <div className="tabbed-head">
      <ScreenHeader compact title={t('shell.screens.orders')} summary={summary}>
        {children}
      </ScreenHeader>
      <nav className="screen-tabs" aria-label={t('shell.screens.orders')}>
        {ORDER_TABS.map((tab) => (
          <a key={tab} href={routeHref(tab)} aria-current={tab === screen ? 'page' : undefined}>
            {t(`shell.screens.${tab}`)}
          </a>
        ))}
      </nav>
    </div>
  );
}
