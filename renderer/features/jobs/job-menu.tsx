import {
  ArrowDown,
  ArrowDownToLine,
  ArrowUp,
  ArrowUpToLine,
  Check,
  CopyPlus,
  PackageX,
  Palette,
  Pause,
  Pencil,
  Play,
  RefreshCcw,
  SlidersHorizontal,
  TriangleAlert,
  X,
} from 'lucide-react';
import type { Job } from '#shared/domain/model.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import type { MenuAction, MenuEntry } from '../../components/action-menu.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { openDialog } from '../../store/ui-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { usePendingCommands } from '../../store/commands/pending-store.ts';
import { selectAvailableMoves } from './optimistic-queue.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { jobView } from '../../store/replica/names.ts';
import { colourChoice } from './job-colour.tsx';
import { isOpen } from './selectors.ts';
import {
  bestStart,
  formatSpools,
  formatSpoolsToLoad,
  obstacles,
  runningPrints,
  type StartOption,
  startOptions,
} from './queue-selectors.ts';
import { openStartForm, startOrReview } from './start-job.tsx';
import { awaitsApproval } from '#shared/domain/jobs/schema.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { endsByHand } from '../../store/replica/printer-selectors.ts';
import { useQueueShop } from './queue-store.ts';
import type { Planned } from '#shared/domain/preflight/suggest.ts';

const ICON_SIZE = 15;
type Act = ReturnType<typeof useRunCommand>;

/** A job's menu entries, computed when the menu opens. */
export function useJobMenu(job: Job, planned: Planned | null): () => readonly MenuEntry[] {
  const runCommand = useRunCommand();
  const translator = useTranslator();
  const { t } = translator;
  return () => {
    const { id, held, status } = job;
    const scope = `job:${id}`;
    const edit: MenuAction = {
      label: t('jobs.edit'),
      icon: <Pencil size={ICON_SIZE} />,
      needs: 'job.edit',
      run: () => openDialog({ form: 'job.edit', id }),
    };
    const repeat: MenuAction = {
      label: t('jobs.again'),
      icon: <CopyPlus size={ICON_SIZE} />,
      needs: 'job.repeat',
      run: () => openDialog({ form: 'job.repeat', id, name: jobView(job).name, copies: job.copies }),
    };
    if (!isOpen(status)) return [edit, ...rejectActions(translator, job), repeat];
    const hold: MenuAction = {
      label: held ? t('jobs.resume') : t('jobs.hold'),
      icon: held ? <Play size={ICON_SIZE} /> : <Pause size={ICON_SIZE} />,
      needs: 'job.hold',
      run: () => runCommand({ type: 'job.hold', id, held: !held }, scope),
    };
    return [
      edit,
      ...(awaitsApproval(job) ? [] : startActions(translator, job, planned, runCommand)),
      hold,
      ...colourActions(translator, job, runCommand),
      ...moveActions(translator, job, runCommand),
      ...printActions(translator, job),
      ...rejectActions(translator, job),
      repeat,
      {
        label: t('jobs.cancel'),
        icon: <X size={ICON_SIZE} />,
        danger: true,
        needs: 'job.cancel',
        run: () => openDialog({ form: 'job.cancel', id }),
      },
    ];
  };
}

/** One start action per compatible printer, with any blockers, plus the start form. */
function startActions(
  translator: Translator,
  job: Job,
  planned: Planned | null,
  runCommand: Act,
): readonly MenuEntry[] {
  const { id } = job;
  const { tables } = useQueueShop.getState();
  const { t } = translator;
  const best = bestStart(translator, tables, id, planned);
  if (best === null) return [];
  const actions = startOptions(translator, tables, id, planned).map((start): MenuAction => {
    const { blocked, isFree } = start;
    return {
      label: formatPrinterLabel(translator, start),
      icon: <Play size={ICON_SIZE} />,
      hint: blocked === '' ? spoolHint(translator, start) : obstacles(translator, start),
      // On a free printer, the blockers can be overridden after confirmation.
      disabled: blocked !== '' && !isFree,
      run: () => (blocked === '' ? startOrReview(runCommand, start, `job:${id}`) : openStartForm(start)),
    };
  });
  const custom: MenuAction = {
    label: t('jobs.startOptions'),
    icon: <SlidersHorizontal size={ICON_SIZE} />,
    needs: 'job.start',
    run: () => openStartForm(best),
  };
  if (actions.length === 0) return [custom];
  return [
    {
      label: t('jobs.startPlaces'),
      icon: <Play size={ICON_SIZE} />,
      needs: 'job.start',
      actions,
    },
    custom,
  ];
}

/** The printer's name, noting a plate to clear or a required override. */
function formatPrinterLabel(
  { t, printerName }: Translator,
  { printer, clearPlate, blocked, isFree }: StartOption,
): string {
  const id = printer ?? '';
  if (blocked === '') return clearPlate ? t('jobs.placeClear', { printer: id }) : printerName(id);
  return isFree ? t('jobs.placeBlocked', { printer: id }) : printerName(id);
}

function spoolHint({ t }: Translator, start: StartOption): string {
  const toLoad = formatSpoolsToLoad(start);
  const hint = toLoad ? t('jobs.loadFirst', { spool: toLoad }) : formatSpools(start.spools);
  return joinFacts(hint, start.substitution);
}

function colourActions({ t }: Translator, job: Job, runCommand: Act): readonly MenuAction[] {
  const anyColour = colourChoice(job);
  if (anyColour === null) return [];
  return [
    {
      label: t(anyColour ? 'materials.allowAnyColour' : 'materials.requireColour'),
      icon: <Palette size={ICON_SIZE} />,
      needs: 'job.edit',
      run: () => runCommand({ type: 'job.edit', id: job.id, anyColour }, `job:${job.id}`),
    },
  ];
}

/** Cancelled jobs cannot be reopened. */
function rejectActions({ t }: Translator, { id, goodParts, status }: Job): readonly MenuAction[] {
  if (goodParts === 0 || status === 'Cancelled') return [];
  return [
    {
      label: t('parts.reject.action'),
      icon: <PackageX size={ICON_SIZE} />,
      needs: 'job.reject',
      run: () => openDialog({ form: 'job.reject', id }),
    },
  ];
}

function moveActions({ t }: Translator, { id }: Job, runCommand: Act): readonly MenuAction[] {
  const { top, up, down, bottom } = selectAvailableMoves(
    useReplica.getState().tables,
    usePendingCommands.getState(),
    id,
  );
  const move = (label: string, icon: React.ReactNode, before: string | null | undefined): MenuAction[] =>
    before === undefined
      ? []
      : [
          {
            label,
            icon,
            needs: 'job.move',
            run: () => runCommand({ type: 'job.move', id, before }, `job:${id}`),
          },
        ];
  return [
    ...move(t('jobs.moveTop'), <ArrowUpToLine size={ICON_SIZE} />, top),
    ...move(t('jobs.moveUp'), <ArrowUp size={ICON_SIZE} />, up),
    ...move(t('jobs.moveDown'), <ArrowDown size={ICON_SIZE} />, down),
    ...move(t('jobs.moveBottom'), <ArrowDownToLine size={ICON_SIZE} />, bottom),
  ];
}

/** Actions for each running print, naming the printer if there are several. */
function printActions({ t }: Translator, job: Job): readonly MenuAction[] {
  const { tables } = useReplica.getState();
  const running = runningPrints(tables, job);
  return running.flatMap(({ id: print, printer, attempt, outside }): MenuAction[] => {
    if (outside !== null) return [];
    const several = running.length > 1;
    const endings: MenuAction[] = [
      {
        label: several ? t('jobs.finishDetailsOn', { printer }) : t('jobs.finishDetails'),
        icon: <Check size={ICON_SIZE} />,
        needs: 'job.finish',
        run: () => openDialog({ form: 'job.finish', id: job.id, print }),
      },
      {
        label: several ? t('jobs.failOn', { printer }) : t('jobs.fail'),
        icon: <TriangleAlert size={ICON_SIZE} />,
        needs: 'job.fail',
        run: () => openDialog({ form: 'print.fail', id: print }),
      },
    ];
    return [
      ...(endsByHand(tables, { attempt, outside }) ? endings : []),
      {
        label: several ? t('jobs.changeSpoolOn', { printer }) : t('jobs.changeSpool'),
        icon: <RefreshCcw size={ICON_SIZE} />,
        needs: 'printer.changeSpool',
        run: () => openDialog({ form: 'printer.changeSpool', id: printer }),
      },
    ];
  });
}
