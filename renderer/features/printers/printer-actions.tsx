import {
  BrushCleaning,
  Check,
  CircleDot,
  Eye,
  History,
  Plug,
  Power,
  RefreshCcw,
  Wrench,
  Zap,
  ZapOff,
} from 'lucide-react';
import { needsTrialPrint } from '#shared/domain/machines/confirmation.ts';
import { detectorOf } from '#shared/domain/detector/schema.ts';
import type { Printer } from '#shared/domain/model.ts';
import { lacks } from '#shared/drivers/manifest.ts';
import { DRIVER_KINDS, MANIFESTS } from '#shared/drivers/manifests.ts';
import { ActionMenu, type MenuAction } from '../../components/action-menu.tsx';
import { useRecordActions } from '../../components/record-actions.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { openDialog } from '../../store/ui-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useReplica } from '../../store/replica/replica-store.ts';
import { endsByHand } from '../../store/replica/printer-selectors.ts';
import { Allowed } from '../../components/allowed.tsx';

/** A printer's action menu. */
export function PrinterActions({ id }: Readonly<{ id: string }>) {
  const printer = useRecord('printers', id);
  return printer && <Menu printer={printer} />;
}

function Menu({ printer }: Readonly<{ printer: Printer }>) {
  const { t } = useTranslator();
  const { id, state, print, retired, autoDispatch, pauseOnAlarm } = printer;
  const job = useReplica(({ tables }) => tables.prints.get(print)?.job);
  const byHand = useReplica(({ tables }) =>
    endsByHand(tables, tables.prints.get(print) ?? { attempt: null, outside: null }),
  );
  const hasDetector = useReplica(({ tables }) => detectorOf(tables) !== null);
  const runCommand = useRunCommand();
  const getRecordActions = useRecordActions('printer', printer);
  const actions = () => {
    const common = getRecordActions();
    if (retired) return common;
    const inMaintenance = state === 'maintenance';
    const connect: MenuAction = {
      label: t(printer.connection ? 'connect.menuEdit' : 'connect.menuConnect'),
      icon: <Plug size={15} />,
      needs: 'printers.manage',
      run: () => openDialog({ form: 'printer.connect', id }),
    };
    const plug: MenuAction = {
      label: t('power.menu'),
      icon: <Power size={15} />,
      needs: 'printers.manage',
      run: () => openDialog({ form: 'printer.plug', id }),
    };
    const record: MenuAction = {
      label: t('connect.record.menu'),
      icon: <CircleDot size={15} />,
      needs: 'settings.manage',
      run: () => openDialog({ form: 'printer.record', id }),
    };
    const importHistory: MenuAction = {
      label: t('history.import.menu'),
      icon: <History size={15} />,
      needs: 'printer.importHistory',
      run: () => openDialog({ form: 'printer.importHistory', id }),
    };
    const keepsHistory = DRIVER_KINDS.some(
      (kind) => kind === printer.connection?.kind && !lacks(MANIFESTS[kind], 'history'),
    );
    const maintain: MenuAction = {
      label: t(inMaintenance ? 'printers.actions.endMaintenance' : 'printers.actions.startMaintenance'),
      icon: <Wrench size={15} />,
      needs: 'printer.maintain',
      run: () => runCommand({ type: 'printer.maintain', id, on: !inMaintenance }, `printer:${id}`),
    };
    const dispatch: MenuAction = {
      label: t(autoDispatch ? 'live.actions.dispatchOff' : 'live.actions.dispatchOn'),
      icon: autoDispatch ? <ZapOff size={15} /> : <Zap size={15} />,
      needs: 'printer.edit',
      ...(!autoDispatch &&
        needsTrialPrint(printer) && { disabled: true, hint: t('live.actions.afterTrial') }),
      run: () => runCommand({ type: 'printer.edit', id, autoDispatch: !autoDispatch }, `printer:${id}`),
    };
    const pausing: MenuAction = {
      label: t(pauseOnAlarm ? 'alarms.pauseOff' : 'alarms.pauseOn'),
      icon: <Eye size={15} />,
      needs: 'printer.edit',
      run: () => runCommand({ type: 'printer.edit', id, pauseOnAlarm: !pauseOnAlarm }, `printer:${id}`),
    };
    const ejection: MenuAction = {
      label: t('ejection.title'),
      icon: <BrushCleaning size={15} />,
      needs: 'printer.edit',
      run: () => openDialog({ form: 'printer.ejection', id }),
    };
    const printActions: readonly MenuAction[] =
      print === null || !job
        ? []
        : [
            {
              label: t('jobs.finishDetails'),
              icon: <Check size={15} />,
              needs: 'job.finish',
              disabled: !byHand,
              run: () => openDialog({ form: 'job.finish', id: job, print }),
            },
            {
              label: t('printers.actions.changeSpool'),
              icon: <RefreshCcw size={15} />,
              needs: 'printer.changeSpool',
              run: () => openDialog({ form: 'printer.changeSpool', id }),
            },
          ];
    return [
      ...common.slice(0, -1),
      ...printActions,
      maintain,
      connect,
      ...(printer.connection || autoDispatch ? [dispatch] : []),
      ...(printer.connection ? [ejection] : []),
      ...((printer.connection && hasDetector) || pauseOnAlarm ? [pausing] : []),
      ...(keepsHistory ? [importHistory] : []),
      ...(printer.connection ? [plug, record] : []),
      ...common.slice(-1),
    ];
  };
  return (
    <Allowed needs="job.create">
      <ActionMenu label={t('printers.menu', { printer: id })} actions={actions} />
    </Allowed>
  );
}
