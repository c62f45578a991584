import { Check, CircleAlert, Info, TriangleAlert } from 'lucide-react';
import { memo, useId } from 'react';
import type { AttentionItem } from '#shared/attention/item.ts';
import { formatItem, needsFullDetail } from '#shared/attention/messages.ts';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { OneLine } from '../../components/one-line.tsx';
import { routeHref, type Screen } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { EjectionLink } from '../ejection/ejection-status.tsx';
import { PlatePicture } from './print-summary.tsx';
import { TaskAction } from './task-action.tsx';
import { usePrinterAttention } from './attention-store.ts';
import type { Row } from './steady-rows.ts';

const ICONS = { trouble: TriangleAlert, task: CircleAlert, notice: Info };

const isAboutComputers = ({ action }: AttentionItem) => action === 'openShop' || action === 'admit';

/** The screen on which an item belongs, if it is not about one printer. */
function screenOf(item: AttentionItem): Screen {
  const { action, kind } = item;
  if (item.subject.type === 'order' || 'orders' in item) return 'orders';
  if (action === 'openSettings' || isAboutComputers(item)) return 'settings';
  if (item.subject.type === 'part' || 'source' in item) return 'files';
  if (kind === 'stock') return 'filament';
  if (kind === 'unreachable' || kind === 'controlOff') return 'printers';
  return 'jobs';
}

/** One line: who, what, and the button that fixes it. */
export const TodayRow = memo(function TodayRow({ item, done }: Row) {
  const translator = useTranslator();
  const { t } = translator;
  const id = useId();
  const { subject, severity } = item;
  const { title, detail, file } = formatItem(translator, item);
  const screen = subject.type === 'printer' ? 'printers' : screenOf(item);
  const hasPage = subject.type !== 'shop' && subject.type !== 'workstation';
  const name =
    subject.type === 'shop' || subject.type === 'job' ? t(`shell.screens.${screen}`) : subject.name;
  const what = subject.type === 'job' ? subject.name : file;
  const Icon = done ? Check : ICONS[severity];
  return (
    <li
      className="today-row"
      data-severity={done ? 'done' : severity}
      aria-labelledby={`${id}-name ${id}-state`}
    >
      <a
        id={`${id}-name`}
        className="today-name truncate"
        title={name}
        href={routeHref(screen, isAboutComputers(item) ? 'computers' : hasPage ? subject.id : null)}
      >
        {name}
      </a>
      <p id={`${id}-state`} className="today-state">
        <Icon size={15} />
        <span className="truncate" title={title}>
          {done ? t('today.done') : title}
        </span>
      </p>
      <div className="today-what">
        <PlatePicture item={item} />
        {what !== '' && <OneLine text={what} />}
        {detail !== '' && (
          <p className={needsFullDetail(item) ? 'muted today-full' : 'muted truncate'} title={detail}>
            {detail}
            {item.kind === 'plate' && !done && <EjectionLink printer={subject.id} obstacle={item.obstacle} />}
          </p>
        )}
      </div>
      <div className="today-action">{!done && <TaskAction item={item} />}</div>
      {subject.type === 'printer' && <Refusal item={item} />}
      {subject.type === 'job' && <InlineNotice scope={`job:${subject.id}`} />}
    </li>
  );
});

/** A printer's first row shows why an action on it was refused. */
function Refusal({ item }: Readonly<{ item: AttentionItem }>) {
  const [first] = usePrinterAttention(item.subject.id);
  return first?.id === item.id && <InlineNotice scope={`printer:${item.subject.id}`} />;
}
