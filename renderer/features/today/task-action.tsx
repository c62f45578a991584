/** The buttons that deal with an item, wherever it is shown. */
import type { ReactNode } from 'react';
import type { AttentionItem, ItemOf } from '#shared/attention/item.ts';
import { MAX_BATCH, type SingleInput } from '#shared/domain/commands.ts';
import { Allowed } from '../../components/allowed.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { routeHref, settingsHref } from '../../shell/route.ts';
import { useAllows } from '../../store/access/auth-store.ts';
import { pendingFor, usePendingCommands } from '../../store/commands/pending-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useReplica } from '../../store/replica/replica-store.ts';
import { setFilter } from '../filters-store.ts';
import { ApprovalButtons } from '../jobs/approval.tsx';
import type { JobSubset } from '../jobs/list-selectors.ts';
import { clearJobFilters, filterJobsBy } from '../jobs/view-store.ts';
import { WarningFix } from '../shop/warning-fix.tsx';
import { allOf } from './direct-start.ts';
import { OpenLink, CommandButton } from './buttons.tsx';
import { ShadeButton } from './shade-button.tsx';
import { BackupPlaceAnswers } from '../backups/place-answers.tsx';
import { isOrderItem, isPrinterItem } from '#shared/attention/topics.ts';
import { OrderAction } from './order-action.tsx';
import { PrinterAction } from './printer-action.tsx';

/** With `roomy`, there is space for more buttons than on a compact tile. */
type Props = Readonly<{ item: AttentionItem; roomy?: boolean }>;

/**
 * Renders nothing that the role may not use. A refusal is a notice with the scope `printer:` or `job:` and the subject's
 * id, or else `page`.
 */
export function TaskAction(props: Props) {
  return (
    <div className="task-action">
      <Action {...props} />
    </div>
  );
}

function Action({ item, roomy = false }: Props): ReactNode {
  const { t } = useTranslator();
  const { id } = item.subject;
  if (isPrinterItem(item)) return <PrinterAction item={item} roomy={roomy} />;
  if (isOrderItem(item)) return <OrderAction item={item} />;
  switch (item.kind) {
    case 'colour': {
      if (item.shade !== undefined)
        return <ShadeButton jobs={item.jobs.map((job) => job.id)} colour={item.colour} shade={item.shade} />;
      const edits = item.jobs.map((job): SingleInput => ({ type: 'job.edit', id: job.id, anyColour: true }));
      return (
        <CommandButton needs="jobs.manage" command={allOf(...edits.slice(0, MAX_BATCH))}>
          {t('materials.allowAnyColour')}
        </CommandButton>
      );
    }
    case 'approval':
      return <Approval id={id} />;
    case 'folder':
      return (
        <Allowed needs="settings.manage">
          <OpenLink href={settingsHref('integrations')} />
        </Allowed>
      );
    case 'notImported':
    case 'notQueued':
      return <FromFolder item={item} />;
    case 'accessHeld':
      return (
        <DialogButton needs="settings.edit" dialog={{ form: 'recovery.reviewAccess' }}>
          {t('recovery.access.open')}
        </DialogButton>
      );
    case 'noForecast':
      return null;
    case 'staffedHours':
      return (
        <>
          <DialogButton needs="settings.edit" dialog={{ form: 'dispatch.settings' }}>
            {t('tasks.actions.setHours')}
          </DialogButton>
          <CommandButton needs="settings.edit" command={{ type: 'settings.edit', staffedHours: [] }}>
            {t('tasks.actions.alwaysStaffed')}
          </CommandButton>
        </>
      );
    case 'late':
    case 'unfit':
    case 'held':
      if (item.action === 'release') return <HeldJob printer={id} job={item.jobs[0]?.id ?? ''} />;
      if (item.jobs.length === 1) return <OpenLink href={routeHref('jobs', item.jobs[0]?.id)} />;
      return (
        <OpenLink
          href={routeHref('jobs')}
          onClick={() => showJobs(item.kind === 'unfit' ? 'blocked' : item.kind)}
        />
      );
    case 'warning':
      return <OpenWarning item={item} />;
    case 'readOnly':
    case 'workstationDown':
    case 'joinRequest':
      return <OpenLink href={settingsHref('computers')} />;
  }
}

function HeldJob({ printer, job: id }: Readonly<{ printer: string; job: string }>) {
  const { t } = useTranslator();
  return (
    <>
      <CommandButton needs="job.hold" command={{ type: 'job.hold', id, held: false }} printer={printer}>
        {t('tasks.actions.releaseJob')}
      </CommandButton>
      <span className="task-second">
        <DialogButton needs="job.cancel" dialog={{ form: 'job.cancel', id }}>
          {t('jobs.cancel')}
        </DialogButton>
      </span>
    </>
  );
}

function FromFolder({ item }: Readonly<{ item: ItemOf<'notImported' | 'notQueued'> }>) {
  const { t } = useTranslator();
  const fileId = item.source.id;
  return (
    <>
      {item.kind === 'notQueued' && !item.returned && (
        <DialogButton needs="job.create" dialog={{ form: 'job.create', fileId, plateIndex: item.plateIndex }}>
          {t('folder.createJob')}
        </DialogButton>
      )}
      <CommandButton needs="folder.dismiss" command={{ type: 'folder.dismiss', file: fileId }}>
        {t('folder.ignore')}
      </CommandButton>
    </>
  );
}

function showJobs(subset: JobSubset): void {
  clearJobFilters();
  filterJobsBy({ subset });
  setFilter('jobs', { status: 'All', search: '' });
}

/** Backups are set up on the workstation that makes them. */
function OpenWarning({ item: { warning, subject } }: Readonly<{ item: ItemOf<'warning'> }>) {
  const allows = useAllows();
  const isOwn = useReplica(({ health }) => health?.members.find(({ self }) => self)?.id === subject.id);
  if (warning.code === 'channelFailing') return <OpenLink href={settingsHref('notifications')} />;
  if (warning.code === 'backupSameDisk') return <BackupPlaceAnswers />;
  const isBackup = warning.code === 'backupFailed' && isOwn && allows('backups.manage');
  const open = <OpenLink href={settingsHref(isBackup ? 'backups' : 'computers')} />;
  return isOwn ? <WarningFix warning={warning} fallback={open} /> : open;
}

function Approval({ id }: Readonly<{ id: string }>) {
  const job = useRecord('jobs', id);
  const busy = usePendingCommands((all) => pendingFor(all, 'job', id)?.type === 'job.approve');
  return <Allowed needs="job.approve">{job && <ApprovalButtons job={job} busy={busy} />}</Allowed>;
}
