import {
  CalendarClock,
  FileBox,
  History,
  Layers,
  ListChecks,
  MonitorCheck,
  Printer,
  SlidersHorizontal,
} from 'lucide-react';
import { useTranslator } from '../store/preferences/language-store.ts';
import { jobCounts } from '../features/jobs/selectors.ts';
import { freePrinters } from '../store/replica/printer-selectors.ts';
import { SCREENS } from './route.ts';
import type { Screen } from './route.ts';
import { summaryIn } from '../store/live/live-state.ts';
import { useLiveShop } from '../store/live/use-live-shop.ts';

const ICONS = {
  printers: Printer,
  filament: Layers,
  jobs: ListChecks,
  schedule: CalendarClock,
  files: FileBox,
  activity: History,
  shop: MonitorCheck,
  settings: SlidersHorizontal,
} as const;

export function Navigation({ screen }: Readonly<{ screen: Screen }>) {
  const { t } = useTranslator();
  return (
    <nav aria-label={t('shell.screensLabel')} className="nav">
      {SCREENS.map((target) => {
        const Icon = ICONS[target];
        return (
          <a key={target} href={`#/${target}`} aria-current={target === screen ? 'page' : undefined}>
            <Icon aria-hidden size={17} />
            {t(`shell.screens.${target}`)}
            <Count screen={target} />
          </a>
        );
      })}
    </nav>
  );
}

/** Count badge. Hidden from screen readers because each screen states the same numbers. */
function Count({ screen }: Readonly<{ screen: Screen }>) {
  const { t, number } = useTranslator();
  const text = useLiveShop((shop) => {
    const { tables } = shop;
    if (screen === 'printers')
      return tables.printers.size === 0
        ? ''
        : t('shell.free', { number: number(freePrinters(tables.printers, summaryIn(shop))) });
    if (screen === 'jobs')
      return jobCounts(tables.jobs).Queued > 0 ? number(jobCounts(tables.jobs).Queued) : '';
    return '';
  });
  return text === '' ? null : (
    <span aria-hidden className="nav-count">
      {text}
    </span>
  );
}
