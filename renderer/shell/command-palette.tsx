import { Command } from 'cmdk';
import { CornerDownLeft, FileBox, Layers, ListChecks, Package, Printer, Search, Weight } from 'lucide-react';
import { Dialog } from 'radix-ui';
import { useRef, useState } from 'react';
import { MAX_SEARCH } from '#shared/contract/protocol.ts';
import { ANY_TIME } from '#shared/domain/jobs/search.ts';
import type { Job } from '#shared/domain/model.ts';
import { PartThumbnail } from '../features/files/thumbnail.tsx';
import { FileName } from '../components/file-name.tsx';
import { setFilter } from '../features/filters-store.ts';
import { NO_FILTER, setListFilter } from '../features/filament/spool-list-store.ts';
import { useHistorySearch } from '../features/jobs/use-history-search.ts';
import { jobView } from '../store/replica/names.ts';
import { useOlderOrders } from '../features/orders/older-orders.ts';
import { openDialog } from '../store/ui-store.ts';
import { useTranslator } from '../store/preferences/language-store.ts';
import { useReplica, useTable } from '../store/replica/replica-store.ts';
import { getRecordRoute, type PaletteSection, searchPalette, searchSpools } from './palette-selectors.ts';
import type { RecordMatch } from './record-search.ts';
import { KeyCaps } from './key-caps.tsx';
import { useAllows } from '../store/access/auth-store.ts';
import { PAGE_ACTIONS, type PageActionId } from '#shared/contract/actions.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';

type CommandPaletteProps = Readonly<{
  /** Restricts the palette to picking a spool to weigh. */
  weigh: boolean;
  actions: Readonly<Record<PageActionId, () => void>>;
  onClose: () => void;
}>;

const ICONS = {
  printer: Printer,
  order: Package,
  job: ListChecks,
  spool: Layers,
  filament: Layers,
  part: FileBox,
} as const;

/** Searches all actions and records by name. */
export function CommandPalette({ weigh, actions, onClose }: CommandPaletteProps) {
  const translator = useTranslator();
  const { t } = translator;
  const tables = useReplica((replica) => replica.tables);
  const [text, setText] = useState('');
  const opener = useRef<Element | null>(null);
  const pendingAction = useRef<(() => void) | null>(null);
  const allows = useAllows();
  const offered = PAGE_ACTIONS.filter(({ needs }) => allows(needs));
  const sections = weigh ? searchSpools(tables, text) : searchPalette(translator, tables, text, offered);
  /**
   * Defers the action until the palette has closed, so a dialog it opens restores the focus to the right
   * element.
   */
  const choose = (run: () => void) => {
    pendingAction.current = run;
    onClose();
  };
  const open = (found: RecordMatch) =>
    choose(weigh ? () => openDialog({ form: 'spool.weigh', id: found.id }) : () => showRecord(found));
  return (
    <Dialog.Root open onOpenChange={(next) => !next && onClose()}>
      <Dialog.Portal>
        <Dialog.Overlay className="overlay" />
        <Dialog.Content
          className="palette"
          aria-describedby={undefined}
          onOpenAutoFocus={() => {
            opener.current = document.activeElement;
          }}
          onCloseAutoFocus={(event) => {
            event.preventDefault();
            const back = opener.current;
            if (back instanceof HTMLElement && back.isConnected && back !== document.body) back.focus();
            else document.querySelector('main')?.focus({ preventScroll: true });
            pendingAction.current?.();
          }}
        >
          <Dialog.Title className="sr-only">
            {weigh ? t('actions.search.weigh') : t('actions.palette')}
          </Dialog.Title>
          <Command shouldFilter={false} loop label={t('actions.search.label')}>
            <div className="palette-search">
              {weigh ? <Weight size={16} /> : <Search size={16} />}
              <Command.Input
                value={text}
                onValueChange={setText}
                placeholder={weigh ? t('actions.search.weigh') : t('actions.search.placeholder')}
              />
            </div>
            <Command.List label={t('actions.palette')}>
              <Command.Empty>{t('actions.search.none')}</Command.Empty>
              {sections.map((section) => (
                <ResultGroup
                  key={section.kind === 'actions' ? (section.group ?? 'actions') : section.of}
                  section={section}
                  onAction={(id) => choose(actions[id])}
                  onRecord={open}
                />
              ))}
              {!weigh && text.trim().length > 1 && <OlderOrders text={text} onRecord={open} />}
              {!weigh && text.trim().length > 1 && <OlderJobs text={text} onRecord={open} />}
            </Command.List>
          </Command>
          <p className="palette-foot" aria-hidden>
            <CornerDownLeft size={12} />
            {t('actions.search.choose')}
          </p>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}

type ResultGroupProps = Readonly<{
  section: PaletteSection;
  /** Replaces the usual heading of records. */
  heading?: string;
  onAction?: (id: PageActionId) => void;
  onRecord: (found: RecordMatch) => void;
}>;

function ResultGroup({ section, heading, onAction, onRecord }: ResultGroupProps) {
  const { t } = useTranslator();
  const jobs = useTable('jobs');
  if (section.kind === 'actions') {
    const title = section.group === null ? t('actions.palette') : t(`actions.groups.${section.group}`);
    return (
      <Command.Group heading={title}>
        {section.actions.map((action) => (
          <Command.Item key={action.id} value={`action:${action.id}`} onSelect={() => onAction?.(action.id)}>
            <span className="wrap">{t(`actions.names.${action.id}`)}</span>
            <KeyCaps action={action} />
          </Command.Item>
        ))}
      </Command.Group>
    );
  }
  const Icon = ICONS[section.of];
  return (
    <Command.Group heading={heading ?? t(`actions.search.found.${section.of}`)}>
      {section.records.map((found) => (
        <Command.Item key={found.id} value={`${found.kind}:${found.id}`} onSelect={() => onRecord(found)}>
          {found.kind === 'part' || found.kind === 'job' ? (
            <PartThumbnail part={found.kind === 'job' ? jobs.get(found.id)?.part : found.id} />
          ) : (
            <Icon size={14} />
          )}
          {found.kind === 'job' ? (
            <JobResult job={jobs.get(found.id)} />
          ) : (
            <>
              {found.kind !== 'part' && <span className="id">{found.name}</span>}
              <span className={found.kind === 'part' ? 'wrap' : 'wrap muted'}>{found.description}</span>
            </>
          )}
        </Command.Item>
      ))}
    </Command.Group>
  );
}

function JobResult({ job }: Readonly<{ job: Job | undefined }>) {
  const { t, day } = useTranslator();
  if (job === undefined) return null;
  const facts = [
    job.customer,
    t(`jobs.filters.${job.status}`),
    job.completedAt !== null && day(job.completedAt),
  ];
  return (
    <div className="palette-job">
      <FileName file={jobView(job).name} />
      <p className="muted wrap">{joinFacts(...facts)}</p>
    </div>
  );
}

const MAX_OLDER = 5;

type OlderProps = Pick<ResultGroupProps, 'onRecord'> & Readonly<{ text: string }>;

function OlderOrders({ text, onRecord }: OlderProps) {
  const { t } = useTranslator();
  const live = useTable('orders');
  const records = useOlderOrders({ search: text, state: 'all' })
    .found.filter(({ id }) => !live.has(id))
    .slice(0, MAX_OLDER)
    .map(({ id, customer }) => ({ kind: 'order', id, name: id, description: customer }) as const);
  const section = { kind: 'records', of: 'order', records } as const;
  return (
    records.length > 0 && (
      <ResultGroup section={section} heading={t('orderScreens.older')} onRecord={onRecord} />
    )
  );
}

/** The matches among archived jobs, which the workstation has to search. */
function OlderJobs({ text, onRecord }: OlderProps) {
  const { t } = useTranslator();
  const { found } = useHistorySearch({ text: text.slice(0, MAX_SEARCH), status: null, ...ANY_TIME });
  if (found.length === 0) return null;
  return (
    <Command.Group heading={t('jobs.olderJobs')}>
      {found.slice(0, MAX_OLDER).map((job) => (
        <Command.Item
          key={job.id}
          value={`older:${job.id}`}
          onSelect={() => onRecord({ kind: 'job', id: job.id, name: job.id, description: jobView(job).name })}
        >
          <ListChecks size={14} />
          <JobResult job={job} />
        </Command.Item>
      ))}
    </Command.Group>
  );
}

/** Navigates to a record, resetting any filters that would hide it. */
function showRecord(found: RecordMatch): void {
  const { address, search } = getRecordRoute(found);
  if (search === 'filament') {
    setFilter('filament', { search: found.id });
    setListFilter(NO_FILTER);
  }
  location.hash = address;
}
