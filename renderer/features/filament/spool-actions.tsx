import { ArrowRightLeft, ClipboardList, QrCode, Scale } from 'lucide-react';
import type { Spool } from '#shared/domain/model.ts';
import { ActionMenu, type MenuAction } from '../../components/action-menu.tsx';
import { useRecordActions } from '../../components/record-actions.tsx';
import { routeHref } from '../../shell/route.ts';
import { openDialog } from '../../store/ui-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { Allowed } from '../../components/allowed.tsx';

/** A spool's Weigh button and action menu. Where it is `roomy`, the button has its word. */
export function SpoolActions({ spool, roomy = false }: Readonly<{ spool: Spool; roomy?: boolean }>) {
  const { t } = useTranslator();
  const { id, retired } = spool;
  const getRecordActions = useRecordActions('spool', spool);
  const actions = () => {
    const common = getRecordActions();
    const history: MenuAction = {
      label: t('history.journal.title'),
      icon: <ClipboardList size={15} />,
      run: () => location.assign(routeHref('filament', id)),
    };
    if (retired) return [...common, history];
    const move: MenuAction = {
      label: t('filament.spool.move'),
      icon: <ArrowRightLeft size={15} />,
      needs: 'spool.move',
      run: () => openDialog({ form: 'spool.move', id }),
    };
    const label: MenuAction = {
      label: t('labels.one'),
      icon: <QrCode size={15} />,
      needs: 'filament.manage',
      run: () => openDialog({ form: 'spools.label', ids: [id] }),
    };
    return [...common.slice(0, -1), move, label, history, ...common.slice(-1)];
  };
  return (
    <>
      {!retired && (
        <Allowed needs="spool.weigh">
          <button
            type="button"
            className={roomy ? 'button' : 'button icon quiet'}
            aria-label={t('filament.spool.weigh')}
            title={t('filament.spool.weighIt', { spool: id })}
            onClick={() => openDialog({ form: 'spool.weigh', id })}
          >
            <Scale size={15} />
            {roomy && t('filament.spool.weigh')}
          </button>
        </Allowed>
      )}
      <Allowed needs="job.create">
        <ActionMenu label={t('filament.card.more', { id })} actions={actions} />
      </Allowed>
    </>
  );
}
