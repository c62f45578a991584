import { Archive, ArchiveRestore, Pencil, Plus } from 'lucide-react';
import { useRunCommand } from '../store/commands/command-context.ts';
import { openDialog } from '../store/ui-store.ts';
import { useTranslator } from '../store/preferences/language-store.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import type { MenuAction } from './action-menu.tsx';

type RetirableRecord = Readonly<{ id: string; retired: boolean }>;
type RecordKind = 'printer' | 'spool' | 'filament';

/**
 * Menu actions for a printer, spool or filament. Built lazily, because a long list has hundreds of menus that
 * are never opened.
 */
export function useRecordActions(kind: RecordKind, record: RetirableRecord): () => readonly MenuAction[] {
  const runCommand = useRunCommand();
  const { t } = useTranslator();
  return () => recordActions(kind, record, t, runCommand);
}

function recordActions(
  kind: RecordKind,
  { id, retired }: RetirableRecord,
  t: Translator['t'],
  runCommand: ReturnType<typeof useRunCommand>,
): readonly MenuAction[] {
  const edit: MenuAction = {
    label: t('components.edit'),
    icon: <Pencil size={15} />,
    needs: `${kind}.edit`,
    run: () => openDialog({ form: `${kind}.edit`, id }),
  };
  if (retired) {
    const restore: MenuAction = {
      label: t('components.restore'),
      icon: <ArchiveRestore size={15} />,
      needs: `${kind}.restore`,
      run: () => runCommand({ type: `${kind}.restore`, id }, `${kind}:${id}`),
    };
    return [edit, restore];
  }
  const retire: MenuAction = {
    label: t('components.retire'),
    icon: <Archive size={15} />,
    danger: true,
    needs: `${kind}.retire`,
    run: () => openDialog({ form: `${kind}.retire`, id }),
  };
  if (kind === 'filament') return [edit, retire];
  const newJob: MenuAction = {
    label: t('components.newJob'),
    icon: <Plus size={15} />,
    needs: 'job.create',
    run: () => openDialog({ form: 'job.create', ...(kind === 'printer' ? { printer: id } : { spool: id }) }),
  };
  return [newJob, edit, retire];
}
