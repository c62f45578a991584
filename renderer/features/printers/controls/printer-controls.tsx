import {
  ExternalLink,
  Flame,
  House,
  Lightbulb,
  MessageSquareX,
  OctagonX,
  RotateCw,
  Snowflake,
  SquareDashed,
} from 'lucide-react';
import { useId, useState } from 'react';
import { Allowed } from '../../../components/allowed.tsx';
import { BusyButton } from '../../../components/busy-button.tsx';
import { InlineNotice } from '../../../components/inline-notice.tsx';
import { CloseButton, Modal } from '../../../components/modal.tsx';
import { useLivePrinter } from '../../../store/live/use-live-shop.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { type Panel, panelOf } from './control-selectors.ts';
import { FilamentUnits } from './filament-units.tsx';
import { PreheatDialog } from './preheat-dialog.tsx';
import { SkipDialog } from './skip-dialog.tsx';
import { type Sender, useSender } from './use-sender.ts';

type Props = Readonly<{ printer: string }>;
type Question = 'home' | 'restart-firmware' | 'emergency-stop';

/** What a connected printer can be told now, apart from pause, resume and cancel. Renders nothing if that is nothing. */
export function PrinterControls({ printer }: Props) {
  // A dialog must not carry over to another printer.
  return <Controls key={printer} printer={printer} />;
}

function Controls({ printer }: Props) {
  const { t, timeOfDay } = useTranslator();
  const panel = useLivePrinter(printer, panelOf);
  const sender = useSender(printer);
  const [dialog, setDialog] = useState<Question | 'preheat' | 'skip-objects' | null>(null);
  if (!panel) return null;
  const { offered, light, preheatUntil, skipped, webUrl } = panel;
  const { send, isSending } = sender;
  const close = () => setDialog(null);
  const opener = (action: NonNullable<typeof dialog>, Icon: typeof Flame, label: string) =>
    offered.includes(action) && (
      <BusyButton
        // An emergency stop can be sent again while the first is still on its way.
        busy={action !== 'emergency-stop' && isSending(action)}
        data-control={action}
        icon={<Icon size={15} />}
        onClick={() => setDialog(action)}
      >
        {label}
      </BusyButton>
    );
  const button = (action: 'close-prompt' | 'cool-down', Icon: typeof Flame, label: string) =>
    offered.includes(action) && (
      <BusyButton busy={isSending(action)} icon={<Icon size={15} />} onClick={() => send(action)}>
        {label}
      </BusyButton>
    );
  return (
    <section className="printer-controls" aria-label={t('controls.title')}>
      <Allowed needs="prints.control">
        <div className="control-row">
          {button('close-prompt', MessageSquareX, t('controls.dismiss'))}
          {opener('skip-objects', SquareDashed, t('controls.skip.action'))}
          {opener('preheat', Flame, t('controls.preheat.action'))}
          {button('cool-down', Snowflake, t('controls.coolDown'))}
          {opener('home', House, t('controls.home.action'))}
          {offered.includes('set-light') && (
            <BusyButton
              busy={isSending('set-light')}
              aria-pressed={light === true}
              icon={<Lightbulb size={15} />}
              onClick={() => send('set-light', { on: !light })}
            >
              {t('controls.light')}
            </BusyButton>
          )}
          {offered.includes('set-speed') && <Speed panel={panel} sender={sender} />}
          {opener('restart-firmware', RotateCw, t('controls.restart-firmware.action'))}
          {opener('emergency-stop', OctagonX, t('controls.emergency-stop.action'))}
        </div>
      </Allowed>
      <div role="status" className="muted">
        {preheatUntil !== null && t('controls.preheat.until', { time: timeOfDay(preheatUntil) })}
        {skipped > 0 && t('controls.skip.done', { count: skipped })}
      </div>
      <FilamentUnits panel={panel} sender={sender} />
      <InlineNotice scope={sender.scope} />
      {webUrl !== null && (
        <a className="control-link" href={webUrl} target="_blank" rel="noreferrer">
          <ExternalLink size={14} />
          {t('controls.webPage')}
        </a>
      )}
      {dialog === 'skip-objects' ? (
        <SkipDialog printer={printer} sender={sender} onClose={close} />
      ) : dialog === 'preheat' ? (
        <PreheatDialog printer={printer} limits={panel.limits} sender={sender} onClose={close} />
      ) : (
        dialog !== null && <Confirm printer={printer} action={dialog} sender={sender} onClose={close} />
      )}
    </section>
  );
}

function Speed({
  panel: { speeds, speedPercent, file, runId },
  sender,
}: Readonly<{ panel: Panel; sender: Sender }>) {
  const { t } = useTranslator();
  const id = useId();
  // Arrow keys change a closed list at each press, so the choice is shown before the printer reports it.
  const [chosen, setChosen] = useState<Readonly<{ percent: number; from: number | null }> | null>(null);
  if (chosen !== null && chosen.from !== speedPercent) setChosen(null);
  const choose = async (percent: number) => {
    setChosen({ percent, from: speedPercent });
    if (!(await sender.request('set-speed', { percent, runId }, file))) setChosen(null);
  };
  return (
    <div className="control-speed">
      <label htmlFor={id}>{t('controls.speed')}</label>
      <select
        id={id}
        value={chosen?.percent ?? speedPercent ?? ''}
        onChange={({ target }) => void choose(Number(target.value))}
      >
        {speedPercent === null && (
          <option value="" disabled>
            –
          </option>
        )}
        {speeds.map((percent) => (
          <option key={percent} value={percent}>
            {t('live.percent', { percent })}
          </option>
        ))}
      </select>
    </div>
  );
}

type ConfirmProps = Props & Readonly<{ action: Question; sender: Sender; onClose: () => void }>;

export function Confirm({ printer, action, sender, onClose }: ConfirmProps) {
  const { t } = useTranslator();
  const isStop = action === 'emergency-stop';
  const confirm = () => {
    onClose();
    sender.send(action, action === 'home' ? { plateClear: true } : {});
  };
  return (
    <Modal
      title={t(`controls.${action}.title`, { printer })}
      description={t(`controls.${action}.text`)}
      onClose={onClose}
    >
      <footer className="modal-foot">
        <CloseButton />
        <button type="button" className={`button ${isStop ? 'danger' : 'primary'}`} onClick={confirm}>
          {t(`controls.${action}.action`)}
        </button>
      </footer>
    </Modal>
  );
}
