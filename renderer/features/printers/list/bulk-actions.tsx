import { BrushCleaning, Plus, Wrench, Zap, ZapOff } from 'lucide-react';
import { useState } from 'react';
import type { SingleInput } from '#shared/domain/commands.ts';
import { Allowed } from '../../../components/allowed.tsx';
import { BusyButton } from '../../../components/busy-button.tsx';
import { DialogButton } from '../../../components/dialog-button.tsx';
import { ClearSelection } from '../../../components/table-controls.tsx';
import { newKey } from '../../../store/commands/command-client.ts';
import { runCommand } from '../../../store/commands/run-command.ts';
import { unconfirmedCommands } from '../../../store/commands/unconfirmed-commands.ts';
import { useLiveShop } from '../../../store/live/use-live-shop.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { ConfirmAction, type ConfirmedAction, isConfirmed } from '../live/confirm-action.tsx';
import { CONTROL_ICONS } from '../live/print-controls.tsx';
import {
  type BulkAction,
  type BulkPlan,
  type BulkTarget,
  isControl,
  planBulkActions,
} from './list-selectors.ts';
import { clearMessage } from '../../../store/ui-store.ts';
import { useClients } from '../../../store/clients.ts';

const ICONS = {
  ...CONTROL_ICONS,
  clear: BrushCleaning,
  maintain: Wrench,
  endMaintenance: Wrench,
  dispatchOn: Zap,
  dispatchOff: ZapOff,
} as const;

type BulkActionsProps = Readonly<{ ids: readonly string[]; onDeselect: () => void }>;

/** Actions for the selected printers. One printer's failure does not hold up the others, and is shown in its row. */
export function BulkActions({ ids, onDeselect }: BulkActionsProps) {
  const { t, number, andList, printerName } = useTranslator();
  const plans = useLiveShop((shop) => planBulkActions(shop, ids));
  const perform = usePerform();
  const [asking, setAsking] = useState<(BulkPlan & Readonly<{ action: ConfirmedAction }>) | null>(null);
  const [running, setRunning] = useState<BulkAction | null>(null);
  const [result, setResult] = useState('');
  if (ids.length === 0) {
    if (result !== '') setResult('');
    if (asking !== null) setAsking(null);
    return null;
  }
  const run = async (plan: BulkPlan) => {
    setRunning(plan.action);
    setResult('');
    const failed = await perform(plan);
    const counts = { done: number(plan.targets.length - failed.length), total: number(plan.targets.length) };
    setResult(
      failed.length === 0
        ? t('live.list.succeeded', counts)
        : t('live.list.failed', { ...counts, printers: andList(failed.map(printerName)) }),
    );
    setRunning(null);
  };
  const choose = ({ action, targets }: BulkPlan) => {
    if (isConfirmed(action)) setAsking({ action, targets });
    else void run({ action, targets });
  };
  return (
    <section className="selected-bar" aria-label={t('live.list.bar')}>
      <p role="status" className="selected-count">
        <strong>{t('live.list.selected', { count: ids.length })}</strong>
        {result}
      </p>
      <ClearSelection onClick={onDeselect} />
      <div className="selected-actions">
        {plans.map((plan) => {
          const { action, targets } = plan;
          const Icon = ICONS[action];
          return (
            <Allowed
              key={action}
              needs={action === 'clear' || isControl(action) ? 'prints.control' : 'printers.manage'}
            >
              <BusyButton busy={running === action} icon={<Icon size={15} />} onClick={() => choose(plan)}>
                {t(`live.actions.${action}`)} ({number(targets.length)})
              </BusyButton>
            </Allowed>
          );
        })}
        <DialogButton needs="task.create" dialog={{ form: 'task.create', ids }}>
          <Plus size={15} />
          {t('maintenance.addMany')}
        </DialogButton>
      </div>
      {asking && (
        <ConfirmAction
          action={asking.action}
          printers={asking.targets.map(({ printer }) => printer)}
          onConfirm={(params) => void run({ ...asking, params })}
          onClose={() => setAsking(null)}
        />
      )}
    </section>
  );
}

/** Returns a function that carries out a plan and resolves with the printers on which it failed. */
function usePerform(): (plan: BulkPlan) => Promise<readonly string[]> {
  const printerClient = useClients().printers;
  const deps = {
    commandClient: useClients().commandClient,
    translator: useTranslator(),
    unconfirmedStorage: unconfirmedCommands,
  };
  return async ({ action, params, targets }) => {
    const ids = targets.map(({ printer }) => printer);
    const except = (succeeded: readonly boolean[]) => ids.filter((_, index) => !succeeded[index]);
    if (isControl(action))
      return except(
        await inChunks(targets, (target) =>
          printerClient.control(target, { action, params }, `printer:${target.printer}`),
        ),
      );
    const commandFor = ({ printer: id, after }: BulkTarget): SingleInput => {
      if (action === 'clear') return { type: 'printer.clear', id, after };
      if (action === 'dispatchOn' || action === 'dispatchOff')
        return { type: 'printer.edit', id, autoDispatch: action === 'dispatchOn' };
      return { type: 'printer.maintain', id, on: action === 'maintain' };
    };
    // A batch gives one toast and one undo. It is all or nothing, so after a refusal each printer is tried alone.
    const batch = await runCommand(
      deps,
      { type: 'batch', commands: targets.map(commandFor) },
      'page',
      newKey(),
    );
    if (batch.kind !== 'refused') return batch.kind === 'accepted' ? [] : ids;
    clearMessage('page');
    const outcomes = await inChunks(targets, (target) =>
      runCommand(deps, commandFor(target), `printer:${target.printer}`, newKey()),
    );
    return except(outcomes.map(({ kind }) => kind === 'accepted'));
  };
}

/** A workstation accepts 100 pending requests from one window. */
const CHUNK_SIZE = 64;

async function inChunks<T, R>(items: readonly T[], send: (item: T) => Promise<R>): Promise<readonly R[]> {
  const results: R[] = [];
  for (let start = 0; start < items.length; start += CHUNK_SIZE)
    results.push(...(await Promise.all(items.slice(start, start + CHUNK_SIZE).map(send))));
  return results;
}
