import type { ReactNode } from 'react';
import { ScreenHeader } from '../../components/screen-header.tsx';
import { REPORT_TABS, routeHref, useScreen } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';

/** The header of each tab of Reports. */
export function ReportsHeader({ summary, children }: Readonly<{ summary: string; children?: ReactNode }>) {
  const { t } = useTranslator();
  const screen = useScreen();
  return (
    <>
      <ScreenHeader title={t('shell.screens.reports')} summary={summary}>
        {children}
      </ScreenHeader>
      <nav className="screen-tabs" aria-label={t('shell.screens.reports')}>
        {REPORT_TABS.map((tab) => (
          <a key={tab} href={routeHref(tab)} aria-current={tab === screen ? 'page' : undefined}>
            {t(tab === 'reports' ? 'shell.overview' : `shell.screens.${tab}`)}
          </a>
        ))}
      </nav>
    </>
  );
}
