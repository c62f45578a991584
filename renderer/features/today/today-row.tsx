import { Check, CircleAlert, Info, TriangleAlert } from 'lucide-react';
import { memo, useId } from 'react';
import type { AttentionItem } from '#shared/attention/item.ts';
import { formatItem } from '#shared/attention/messages.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { FileName } from '../../components/file-name.tsx';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { NEEDS_CLEARING } from '#shared/domain/machines/schema.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { EjectionLink } from '../ejection/ejection-status.tsx';
import { BuyersText } from '../orders/line-values.tsx';
import { targetOfItem } from '../personalised/fill-actions.tsx';
import { zoneOf } from '../personalised/fill-target.ts';
import { MoreModels } from './more-models.tsx';
import { PlatePicture } from './print-summary.tsx';
import { AlarmAge, SpoolsToBring, LateOrder, needsFilament, OrderNumber, StoppedFor } from './row-facts.tsx';
import { screenOf } from './screen-of.ts';
import { TaskAction } from './task-action.tsx';
import { usePrinterAttention } from './attention-store.ts';
import type { Row } from './steady-rows.ts';

const ICONS = { trouble: TriangleAlert, task: CircleAlert, notice: Info };

/** The name of the job or print that a row is about. A part's row has its name already, and needs no file's. */
function nameOfWork(item: AttentionItem, file: string): string {
  if (item.subject.type === 'job') return item.subject.name;
  return item.subject.type === 'part' ? '' : needsFilament(item) && 'job' in item ? item.job.name : file;
}

/** Who needs what, and the button that deals with it. A printer's later steps are only named. */
export const TodayRow = memo(function TodayRow({ item, done }: Row) {
  const translator = useTranslator();
  const { t } = translator;
  const id = useId();
  const { subject, severity } = item;
  const { title, detail, file } = formatItem(translator, item);
  const printer = subject.type === 'printer' ? subject.id : null;
  const later = usePrinterAttention(printer).filter((other) => other.id !== item.id);
  const steps = distinct(later.map((other) => formatItem(translator, other).title));
  const screen = printer === null ? screenOf(item) : 'printers';
  const hasPage = !['shop', 'store', 'workstation'].includes(subject.type);
  const name =
    subject.type === 'shop' || subject.type === 'job' ? t(`shell.screens.${screen}`) : subject.name;
  const what = nameOfWork(item, file);
  const job = useReplica(({ tables }) => {
    if (!('print' in item)) return 'job' in item ? item.job.id : undefined;
    const print = tables.prints.get(item.print?.id);
    // A mixed plate has many buyers' texts, and its job has only one of them.
    return print?.members.length === 0 ? print.job : undefined;
  });
  const Icon = done ? Check : ICONS[severity];
  return (
    <li
      className="today-row"
      data-severity={done ? 'done' : severity}
      data-kind={item.kind}
      data-drop={item.kind === 'toFill' ? zoneOf(targetOfItem(item)) : undefined}
      aria-labelledby={`${id}-name ${id}-state`}
    >
      <div className="today-who">
        <p>
          <a id={`${id}-name`} className="today-name" href={routeHref(screen, hasPage ? subject.id : null)}>
            <FileName file={name} />
          </a>{' '}
          {printer !== null && severity !== 'notice' && !done && <StoppedFor printer={printer} />}
          {item.kind === 'alarm' &&
            item.print &&
            item.stage !== 'paused' &&
            item.stage !== 'finished' &&
            !done && <AlarmAge print={item.print.id} />}
        </p>
        <p id={`${id}-state`} className="today-state">
          <Icon size={15} />
          {done ? t('today.done') : title}
        </p>
      </div>
      <div className="today-what">
        <PlatePicture item={item} />
        <div>
          {what !== '' && <FileName file={what} />}
          <BuyersText job={job} />
          {needsFilament(item) ? (
            <SpoolsToBring item={item} />
          ) : item.kind === 'lateOrder' ? (
            <LateOrder id={subject.id} />
          ) : (
            <p className="muted">
              {(item.kind === 'toFill' || item.kind === 'checkOrder') && <OrderNumber id={subject.id} />}
              {detail}
              {item.kind === NEEDS_CLEARING && !done && (
                <EjectionLink printer={subject.id} obstacle={item.obstacle} />
              )}
            </p>
          )}
          {item.kind === 'toSlice' && !done && <MoreModels item={item} />}
          {steps.length > 0 && <p className="muted">{t('today.then', { steps: steps.join(' · ') })}</p>}
        </div>
      </div>
      <div className="today-action">{!done && <TaskAction key={item.id} item={item} roomy />}</div>
      {(printer !== null || subject.type === 'job') && (
        <InlineNotice scope={`${subject.type}:${subject.id}`} />
      )}
    </li>
  );
});
