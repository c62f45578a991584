import { Power, PowerOff } from 'lucide-react';
import { isAutomatic } from '#shared/domain/machines/confirmation.ts';
import { shutdownOf } from '#shared/domain/machines/power.ts';
import { Allowed } from '../../../components/allowed.tsx';
import { BusyButton } from '../../../components/busy-button.tsx';
import { InlineNotice } from '../../../components/inline-notice.tsx';
import { useLivePrinter } from '../../../store/live/use-live-shop.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useSender } from '../controls/use-sender.ts';
import { formatRelayState } from './format-relay.ts';

/** The state of a printer's plug, and its switch. Renders nothing without a plug that answers. */
export function PowerSwitch({ printer }: Readonly<{ printer: string }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { scope, send, isSending } = useSender(printer, `power:${printer}`);
  const plug = useLivePrinter(printer, ({ printer: record, status }) => {
    const { on = null, watts = null } = status?.plug ?? {};
    const { phase, by } = shutdownOf(record) ?? {};
    const isPrinting = record.print !== null || status?.state === 'printing' || status?.state === 'paused';
    const isSwitching = phase === 'switchingOff' || (phase === 'switchingOn' && !on);
    return on === null
      ? null
      : {
          on,
          watts,
          isPrinting,
          isSwitching,
          wakes: phase === 'off' && by === 'auto' && isAutomatic(record),
        };
  });
  if (!plug) return null;
  const { on, isPrinting, isSwitching, wakes } = plug;
  const Icon = on ? PowerOff : Power;
  return (
    <section className="printer-controls" aria-label={t('power.menu')}>
      <div className="control-row power-row">
        {!(on && isPrinting) && (
          <Allowed needs="prints.control">
            <BusyButton
              busy={isSwitching || isSending('set-power')}
              icon={<Icon size={15} />}
              onClick={() => send('set-power', { on: !on })}
            >
              {t(on ? 'power.switchOff' : 'power.switchOn')}
            </BusyButton>
          </Allowed>
        )}
        <span className="muted">
          {wakes ? t('power.wakes') : t('power.plugIs', { state: formatRelayState(translator, plug) })}
        </span>
      </div>
      <InlineNotice scope={scope} />
    </section>
  );
}
