import {
  CalendarClock,
  ChartColumn,
  ClipboardList,
  Ellipsis,
  FileBox,
  History,
  Layers,
  ListChecks,
  MonitorCheck,
  Printer,
  SlidersHorizontal,
} from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import { useRef } from 'react';
import { MenuContent } from '../components/menu-content.tsx';
import { useTranslator } from '../store/preferences/language-store.ts';
import { jobCounts } from '../features/jobs/selectors.ts';
import { uncheckedCount } from '../features/history/selectors.ts';
import { freePrinters } from '../store/replica/printer-selectors.ts';
import { routeHref, SCREENS } from './route.ts';
import type { Screen } from './route.ts';
import { summaryIn } from '../store/live/live-state.ts';
import { useLiveShop } from '../store/live/use-live-shop.ts';

const ICONS = {
  printers: Printer,
  filament: Layers,
  jobs: ListChecks,
  schedule: CalendarClock,
  files: FileBox,
  prints: ClipboardList,
  reports: ChartColumn,
  activity: History,
  shop: MonitorCheck,
  settings: SlidersHorizontal,
} as const;

/** A phone's bar has room for four screens. These go in its More menu. */
const SECONDARY: readonly Screen[] = SCREENS.slice(4);

export function Navigation({ screen }: Readonly<{ screen: Screen }>) {
  const { t } = useTranslator();
  return (
    <nav aria-label={t('shell.screensLabel')} className="nav">
      {SCREENS.map((target) => {
        const Icon = ICONS[target];
        return (
          <a
            key={target}
            href={routeHref(target)}
            data-secondary={SECONDARY.includes(target)}
            aria-current={target === screen ? 'page' : undefined}
          >
            <Icon aria-hidden size={17} />
            {t(`shell.screens.${target}`)}
            <Count screen={target} />
          </a>
        );
      })}
      <MoreMenu screen={screen} />
    </nav>
  );
}

function MoreMenu({ screen }: Readonly<{ screen: Screen }>) {
  const { t } = useTranslator();
  const trigger = useRef<HTMLButtonElement>(null);
  const chosen = useRef<Screen>(null);
  // Navigates after the menu has closed, so that the new page keeps the focus.
  const navigate = () => {
    if (chosen.current !== null) location.assign(routeHref(chosen.current));
    chosen.current = null;
  };
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger
        ref={trigger}
        className="nav-more"
        aria-current={SECONDARY.includes(screen) || undefined}
      >
        <Ellipsis aria-hidden size={17} />
        {t('shell.moreScreens')}
      </DropdownMenu.Trigger>
      <MenuContent trigger={trigger} align="end" onClosed={navigate}>
        {SECONDARY.map((target) => {
          const Icon = ICONS[target];
          return (
            <DropdownMenu.Item
              key={target}
              className="menu-item nav-menu-item"
              aria-current={target === screen ? 'page' : undefined}
              onSelect={() => (chosen.current = target)}
            >
              <Icon aria-hidden size={17} />
              {t(`shell.screens.${target}`)}
            </DropdownMenu.Item>
          );
        })}
      </MenuContent>
    </DropdownMenu.Root>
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
    const unchecked = screen === 'prints' ? uncheckedCount(tables.prints) : 0;
    return unchecked > 0 ? number(unchecked) : '';
  });
  return text === '' ? null : (
    <span aria-hidden className="nav-count">
      {text}
    </span>
  );
}
