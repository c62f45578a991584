import {
  ChartColumn,
  Ellipsis,
  FileBox,
  Inbox,
  Layers,
  ListChecks,
  Package,
  Printer,
  SlidersHorizontal,
} from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import { useRef } from 'react';
import { MenuContent } from '../components/menu-content.tsx';
import { useTranslator } from '../store/preferences/language-store.ts';
import { useHidesSales } from '../features/checklist/purpose.tsx';
import { queuedJobs } from '../features/jobs/selectors.ts';
import { useRowCounts } from '../features/today/attention-store.ts';
import { useReplica } from '../store/replica/replica-store.ts';
import { routeHref, type Screen, type Section, sectionOf, SECTIONS } from './route.ts';

const ICONS = {
  today: Inbox,
  printers: Printer,
  filament: Layers,
  jobs: ListChecks,
  orders: Package,
  files: FileBox,
  reports: ChartColumn,
  settings: SlidersHorizontal,
} as const;

/** A phone's bar has room for four screens. The others go in its More menu. */
const PRIMARY: readonly Section[] = ['today', 'printers', 'jobs', 'filament'];
const isSecondary = (section: Section) => !PRIMARY.includes(section);

export function Navigation({ screen }: Readonly<{ screen: Screen }>) {
  const { t } = useTranslator();
  const section = sectionOf(screen);
  const hidesSales = useHidesSales();
  const shown = SECTIONS.filter((target) => target !== 'orders' || !hidesSales || target === section);
  return (
    <nav aria-label={t('shell.screensLabel')} className="nav">
      {shown.map((target) => {
        const Icon = ICONS[target];
        return (
          <a
            key={target}
            href={routeHref(target)}
            data-secondary={isSecondary(target)}
            aria-current={target === section ? 'page' : undefined}
          >
            <Icon size={17} />
            {t(`shell.screens.${target}`)}
            {target === 'today' && <AttentionCount />}
            {target === 'jobs' && <QueueCount />}
          </a>
        );
      })}
      <MoreMenu section={section} targets={shown.filter(isSecondary)} />
    </nav>
  );
}

function MoreMenu({ section, targets }: Readonly<{ section: Section; targets: readonly Section[] }>) {
  const { t } = useTranslator();
  const trigger = useRef<HTMLButtonElement>(null);
  const chosen = useRef<Section>(null);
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
        aria-current={isSecondary(section) || undefined}
      >
        <Ellipsis size={17} />
        {t('shell.moreScreens')}
      </DropdownMenu.Trigger>
      <MenuContent trigger={trigger} align="end" onClosed={navigate}>
        {targets.map((target) => {
          const Icon = ICONS[target];
          return (
            <DropdownMenu.Item
              key={target}
              className="menu-item nav-menu-item"
              aria-current={target === section ? 'page' : undefined}
              onSelect={() => (chosen.current = target)}
            >
              <Icon size={17} />
              {t(`shell.screens.${target}`)}
            </DropdownMenu.Item>
          );
        })}
      </MenuContent>
    </DropdownMenu.Root>
  );
}

/** Trouble is counted apart, so that routine tasks do not hide it. What can wait is not counted. */
function AttentionCount() {
  const { t, number } = useTranslator();
  const counts = useRowCounts();
  const shown = (['trouble', 'task'] as const).filter((severity) => counts[severity] > 0);
  const label = shown.map((severity) => t(`today.counts.${severity}`, { count: counts[severity] }));
  if (shown.length === 0) return null;
  return (
    <span role="img" className="nav-badges" aria-label={label.join(', ')}>
      {shown.map((severity) => (
        <span key={severity} data-severity={severity}>
          {number(counts[severity])}
        </span>
      ))}
    </span>
  );
}

/** Hidden from screen readers, because the screen states the same number. */
function QueueCount() {
  const { number } = useTranslator();
  const queued = useReplica(({ tables }) => queuedJobs(tables.jobs).length);
  return queued === 0 ? null : (
    <span aria-hidden className="nav-count">
      {number(queued)}
    </span>
  );
}
