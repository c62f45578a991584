import { FileUp } from 'lucide-react';
import { type ReactNode, useEffect } from 'react';
import type { Job, Order } from '#shared/domain/model.ts';
import { hasModel } from '#shared/domain/slicing/tasks.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { canCancelOrder } from '#shared/domain/orders/handlers.ts';
import { BusyButton } from '../../components/busy-button.tsx';
import { ErrorAlert } from '../../components/error-alert.tsx';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { StatusBadge } from '../../components/status-badge.tsx';
import { useNow } from '../../components/time.tsx';
import { useHealthSummary } from '../../components/use-health-summary.ts';
import { useWindowDrop } from '../../components/use-window-drop.ts';
import { formatJobProgress } from '../../lib/format-job.ts';
import { LanguageMenu } from '../../shell/language-menu.tsx';
import { useClients } from '../../store/clients.ts';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { pendingFor, usePendingCommands } from '../../store/commands/pending-store.ts';
import { useDesktopRequest } from '../../store/desktop/use-desktop-request.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import {
  selectHasRecords,
  useRecord,
  useReplica,
  useShopName,
  useTable,
} from '../../store/replica/replica-store.ts';
import { PersonMenu } from '../access/person-menu.tsx';
import { useOutlook } from '../dispatch/plan-store.ts';
import { useLibrary } from '../files/parts.ts';
import { PartThumbnail } from '../files/thumbnail.tsx';
import { usePickFiles } from '../files/uploads/file-picker.tsx';
import { addFiles } from '../files/uploads/upload-context.ts';
import { UploadPanel } from '../files/uploads/upload-panel.tsx';
import {
  type ModelProps,
  ModelSize,
  ModelWarnings,
  SlicingStatus,
  useSlicingState,
} from '../models/model-facts.tsx';
import { stageOfOrder, ownWork, type Stage, stageOf } from './own-jobs.ts';
import { currentPrincipal, useIdentity } from '../../store/access/auth-store.ts';
import { Runs } from '../today/buttons.tsx';

/** All that a submitter sees, at any address: a way to send a print, and their own jobs. */
export function SubmitterPage({ person }: Readonly<{ person: string }>) {
  const { t } = useTranslator();
  const shop = useShopName() || 'PrintRaft';
  const { request } = useDesktopRequest();
  const { uploader } = useClients();
  const pickFiles = usePickFiles();
  const target = { customer: useIdentity()?.name ?? '' };
  const over = useWindowDrop(true, (files) => void addFiles(uploader, files, target, ''));
  const { urgent } = useHealthSummary();
  const loaded = useReplica(selectHasRecords);
  const work = ownWork({ jobs: useTable('jobs'), orders: useTable('orders') }, person);
  useEffect(() => {
    document.title = shop;
  }, [shop]);
  return (
    <main className="submitter" tabIndex={-1}>
      <header>
        <h1>{shop}</h1>
        <LanguageMenu request={request} />
        <PersonMenu />
      </header>
      <ErrorAlert message={urgent ? t('submitter.unavailable') : null} />
      <div className="submitter-send" data-over={over !== undefined}>
        <button type="button" className="button primary" onClick={() => pickFiles(target)}>
          <FileUp size={18} />
          {t('submitter.send')}
        </button>
        <p className="muted">{t('submitter.hint')}</p>
      </div>
      <UploadPanel showsQueued={false} />
      <InlineNotice scope="page" />
      <h2 className="section-title">{t('submitter.jobs')}</h2>
      {work.length === 0 ? (
        <p className="muted">{t(loaded ? 'submitter.none' : 'shell.loading')}</p>
      ) : (
        <ul className="card" aria-label={t('submitter.jobs')}>
          {work.map((one) =>
            'lines' in one ? (
              <OwnOrder key={`order ${one.id}`} order={one} />
            ) : (
              <OwnJob key={one.id} job={one} />
            ),
          )}
        </ul>
      )}
    </main>
  );
}

const BADGES = {
  toSlice: 'starting',
  pending: 'starting',
  held: 'paused',
  queued: 'Queued',
  printing: 'Running',
  ready: 'Done',
  declined: 'failed',
  cancelled: 'Cancelled',
} as const;

type RowProps = Readonly<{
  name: string;
  part: string | null | undefined;
  stage: Stage;
  detail: string;
  children: ReactNode;
}>;

function Row({ name, part, stage, detail, children }: RowProps) {
  const { t } = useTranslator();
  const record = useRecord('parts', part);
  return (
    <li aria-label={name} data-stage={stage}>
      <PartThumbnail part={part} />
      <div>
        <h3>{name}</h3>
        <p role="status">
          <StatusBadge state={BADGES[stage]}>{t(`submitter.stages.${stage}`)}</StatusBadge>
        </p>
        <p className="muted">{detail}</p>
        {(stage === 'toSlice' || stage === 'pending') && hasModel(record) && <ModelNotes part={record} />}
      </div>
      {children}
    </li>
  );
}

/** Only the person who drew a model knows how large it should be, and can draw it again. */
function ModelNotes({ part }: ModelProps) {
  const state = useSlicingState(part, null);
  return (
    <>
      <p className="muted">
        <ModelSize part={part} />
      </p>
      {state?.code === 'failed' ? (
        <SlicingStatus state={state} material={null} />
      ) : (
        <ModelWarnings part={part} />
      )}
    </>
  );
}

/** A model that has no job, as yet or at all. */
function OwnOrder({ order }: Readonly<{ order: Order }>) {
  const { t, dateAndTime } = useTranslator();
  const { id, state, lines, items, createdAt } = order;
  const mayCancel = useReplica(({ tables }) => canCancelOrder(tables, currentPrincipal(), order, []));
  const stage = stageOfOrder(useLibrary(), order);
  const detail = state === 'open' ? t('submitter.noTime') : dateAndTime(createdAt);
  return (
    <Row
      name={lines.map(({ name }) => name).join(', ')}
      part={items[0]?.part}
      stage={stage}
      detail={order.declineReason || detail}
    >
      {state === 'open' && mayCancel && (
        <Runs needs="order.cancel" command={{ type: 'order.cancel', id }}>
          {t('submitter.withdraw')}
        </Runs>
      )}
    </Row>
  );
}

function OwnJob({ job }: Readonly<{ job: Job }>) {
  const translator = useTranslator();
  const { t, upcoming, dateAndTime } = translator;
  const run = useRunCommand();
  const now = useNow();
  const { id, name, completedAt } = job;
  const busy = usePendingCommands((pending) => pendingFor(pending, 'job', id) !== undefined);
  const finishAt = useOutlook(id)?.finishAt ?? null;
  const stage = stageOf(job);
  // An order would go on lacking the parts of a cancelled job.
  const isWholeOrder = useRecord('orders', job.order)?.items.length === 1;
  const withdrawal = isWholeOrder
    ? ({ type: 'order.cancel', id: job.order ?? '' } as const)
    : ({ type: 'job.cancel', id } as const);
  const expected =
    finishAt === null ? t('submitter.noTime') : t('submitter.readyAt', { time: upcoming(finishAt, now) });
  const when = completedAt === null ? expected : dateAndTime(completedAt);
  return (
    <Row
      name={name}
      part={job.part}
      stage={stage}
      detail={job.declineReason || joinFacts(when, formatJobProgress(translator, job))}
    >
      {/* Only an operator may stop a printer. */}
      {completedAt === null && stage !== 'printing' && (
        <BusyButton busy={busy} onClick={() => run(withdrawal, 'page')}>
          {t('submitter.withdraw')}
        </BusyButton>
      )}
      {stage === 'cancelled' && (
        <BusyButton busy={busy} onClick={() => run({ type: 'job.repeat', job: id }, 'page')}>
          {t('submitter.sendAgain')}
        </BusyButton>
      )}
    </Row>
  );
}
