import {
  ArrowDown,
  ArrowDownToLine,
  ArrowUp,
  ArrowUpToLine,
  CopyPlus,
  FastForward,
  Pause,
  Pencil,
  Play,
  RefreshCcw,
  TriangleAlert,
} from 'lucide-react';
import type { Job } from '../../../shared/domain/model.ts';
import type { Words } from '../../../shared/words/words.ts';
import type { MenuAction, MenuEntry } from '../../parts/action-menu.tsx';
import { useAct } from '../../store/commander-context.ts';
import { openDialog } from '../../store/desk.ts';
import { useWords } from '../../store/language.ts';
import { usePendings } from '../../store/pendings.ts';
import { movesNow } from '../../store/queue-order.ts';
import { useReplica } from '../../store/replica.ts';
import { isOpen } from '../../view/jobs.ts';
import type { Start } from '../../view/queue.ts';
import { bestStart, obstacles, runningPrints, startCommand, startsOf } from '../../view/queue.ts';

const SIZE = 15;
type Act = ReturnType<typeof useAct>;

/** A job's menu entries, computed when the menu opens. */
export function useJobMenu(job: Job): () => readonly MenuEntry[] {
  const act = useAct();
  const words = useWords();
  const { t } = words;
  return () => {
    const { id, held, status } = job;
    const scope = `job:${id}`;
    const edit: MenuAction = {
      label: t('jobs.edit'),
      icon: <Pencil aria-hidden size={SIZE} />,
      run: () => openDialog({ form: 'job.edit', id }),
    };
    const again: MenuAction = {
      label: t('jobs.again'),
      icon: <CopyPlus aria-hidden size={SIZE} />,
      run: () => act({ type: 'job.repeat', job: id }, scope),
    };
    if (!isOpen(status)) return [edit, again];
    const hold: MenuAction = {
      label: held ? t('jobs.goOn') : t('jobs.hold'),
      icon: held ? <Play aria-hidden size={SIZE} /> : <Pause aria-hidden size={SIZE} />,
      run: () => act({ type: 'job.hold', id, held: !held }, scope),
    };
    return [edit, ...starts(words, job, act), hold, ...moves(words, job, act), ...prints(words, job), again];
  };
}

/** One start action per compatible printer, with any blockers, plus "Start anyway". */
function starts(words: Words, { id }: Job, act: Act): readonly MenuEntry[] {
  const { tables } = useReplica.getState();
  const { t } = words;
  const best = bestStart(words, tables, id);
  if (best === null) return [];
  const overrule = ({ printer, spool }: Start) =>
    openDialog({ form: 'job.start', id, printer: printer ?? '', spool: spool ?? '' });
  const actions = startsOf(words, tables, id).map((start): MenuAction => {
    const { spool, load, blocked } = start;
    const isFree = tables.printers.get(start.printer ?? '')?.print === null;
    return {
      label: placeLabel(words, start, isFree),
      icon: <Play aria-hidden size={SIZE} />,
      hint: blocked === '' ? spoolHint(words, spool, load) : obstacles(words, start),
      // A busy printer cannot be overridden; other blockers can, after confirmation.
      disabled: blocked !== '' && !isFree,
      run: () => (blocked === '' ? act(startCommand(start), `job:${id}`) : overrule(start)),
    };
  });
  const anyway: MenuAction = {
    label: t('jobs.startAnyway'),
    icon: <FastForward aria-hidden size={SIZE} />,
    run: () => overrule(best),
  };
  if (actions.length === 0) return [anyway];
  return [{ label: t('jobs.startPlaces'), icon: <Play aria-hidden size={SIZE} />, actions }, anyway];
}

/** The printer's name, noting a plate to clear or a required override. */
function placeLabel({ t }: Words, { printer, clear, blocked }: Start, isFree: boolean): string {
  const name = printer ?? '';
  if (blocked === '') return clear ? t('jobs.placeClear', { printer: name }) : name;
  return isFree ? t('jobs.placeBlocked', { printer: name }) : name;
}

function spoolHint({ t }: Words, spool: string | null, load: boolean): string {
  if (spool === null) return '';
  return load ? t('jobs.toBePutIn', { spool }) : spool;
}

function moves({ t }: Words, { id }: Job, act: Act): readonly MenuAction[] {
  const { top, up, down, bottom } = movesNow(useReplica.getState().tables, usePendings.getState(), id);
  const move = (label: string, icon: React.ReactNode, before: string | null | undefined) =>
    before === undefined
      ? []
      : [{ label, icon, run: () => act({ type: 'job.move', id, before }, `job:${id}`) }];
  return [
    ...move(t('jobs.moveTop'), <ArrowUpToLine aria-hidden size={SIZE} />, top),
    ...move(t('jobs.moveUp'), <ArrowUp aria-hidden size={SIZE} />, up),
    ...move(t('jobs.moveDown'), <ArrowDown aria-hidden size={SIZE} />, down),
    ...move(t('jobs.moveBottom'), <ArrowDownToLine aria-hidden size={SIZE} />, bottom),
  ];
}

/** Actions for each running print, naming the printer if there are several. */
function prints({ t }: Words, job: Job): readonly MenuAction[] {
  const running = runningPrints(useReplica.getState().tables, job);
  return running.flatMap(({ id: print, printer }): MenuAction[] => {
    const several = running.length > 1;
    return [
      {
        label: several ? t('jobs.failOn', { printer }) : t('jobs.fail'),
        icon: <TriangleAlert aria-hidden size={SIZE} />,
        run: () => openDialog({ form: 'job.fail', id: job.id, print }),
      },
      {
        label: several ? t('jobs.changeSpoolOn', { printer }) : t('jobs.changeSpool'),
        icon: <RefreshCcw aria-hidden size={SIZE} />,
        run: () => openDialog({ form: 'job.changeSpool', id: job.id, print }),
      },
    ];
  });
}
