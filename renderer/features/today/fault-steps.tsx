/** The steps to release a printer that is held after a fault, in the same order as in the guide. */
import { formatPrinterFault } from '#shared/contract/printer-messages.ts';
import { standingFault } from '#shared/domain/machines/status.ts';
import type { Printer } from '#shared/domain/model.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { BusyButton } from '../../components/busy-button.tsx';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { panelOf } from '../printers/controls/control-selectors.ts';
import { useSender } from '../printers/controls/use-sender.ts';

/** Names the fault that the person saw, so that a later one is not released with it. */
export const releaseCommand = ({ id, fault, connection }: Printer) =>
  ({ type: 'printer.release', id, fault: fault ?? undefined, after: connection?.lastPrint }) as const;

/**
 * Whether the firmware has halted and can be restarted from here. A restart would end a print, so it is offered only in
 * the `error` state.
 */
export const useNeedsRestart = (printer: string): boolean =>
  useLivePrinter(
    printer,
    (live) => live.status?.state === 'error' && panelOf(live)?.offered.includes('restart-firmware'),
  ) === true;

export const formatFault = (translator: Translator, { fault }: Printer) =>
  fault ? formatPrinterFault(translator, fault) : '';

export function FaultSteps({ printer: id }: Readonly<{ printer: string }>) {
  const { t } = useTranslator();
  const sender = useSender(id, `fault:${id}`);
  const needsRestart = useNeedsRestart(id);
  const isOver = useLivePrinter(id, ({ status }) => status?.state === 'idle' && !standingFault(status));
  return (
    <ol className="task-steps">
      <li>{t('tasks.release.cause')}</li>
      <li aria-live="polite">
        {needsRestart ? (
          <BusyButton
            busy={sender.isSending('restart-firmware')}
            onClick={() => sender.send('restart-firmware')}
          >
            {t('controls.restart-firmware.action')}
          </BusyButton>
        ) : (
          t(isOver ? 'tasks.release.restarted' : 'tasks.release.restart')
        )}
        <InlineNotice scope={sender.scope} />
      </li>
      <li>{t('tasks.release.confirm')}</li>
    </ol>
  );
}
