import { useEffect, useState } from 'react';
import type { ObjectsResult, PrintObjects } from '#shared/contract/printer-control.ts';
import { formatPrinterProblem } from '#shared/contract/printer-messages.ts';
import { CloseButton, Modal } from '../../../components/modal.tsx';
import { useClients } from '../../../store/clients.ts';
import { useLive } from '../../../store/live/live-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { PlatePicture } from './plate-picture.tsx';
import type { Sender } from './use-sender.ts';

type Props = Readonly<{ printer: string; sender: Sender; onClose: () => void }>;

/** Reads the objects once, so that a choice stays bound to the print that the person saw. Null while it waits. */
function useObjects(printer: string): ObjectsResult | null {
  const { request } = useClients();
  const [result, setResult] = useState<ObjectsResult | null>(null);
  useEffect(() => {
    let isOpen = true;
    const read = async (): Promise<void> => {
      const answer = await request('objects', { printer }).catch((): ObjectsResult => ({
        ok: false,
        problem: { code: 'unreachable', detail: '' },
      }));
      if (!isOpen) return;
      if (!answer.ok && answer.problem.code === 'timeout') return read();
      setResult(answer);
    };
    void read();
    return () => {
      isOpen = false;
    };
  }, [request, printer]);
  return result;
}

export function SkipDialog(props: Props) {
  const { printer, onClose } = props;
  const translator = useTranslator();
  const { t } = translator;
  const result = useObjects(printer);
  const hasObjects = result?.ok === true && result.objects.length > 0;
  return (
    <Modal
      title={t('controls.skip.title', { printer })}
      description={t('controls.skip.text')}
      wide
      onClose={onClose}
    >
      {hasObjects ? (
        <Picker {...props} print={result} />
      ) : (
        <p role="status" className="skip-note">
          {result === null
            ? t('controls.skip.loading')
            : result.ok
              ? t('controls.skip.none')
              : formatPrinterProblem(translator, result.problem)}
        </p>
      )}
    </Modal>
  );
}

function Picker({ printer, sender, print, onClose }: Props & Readonly<{ print: PrintObjects }>) {
  const { t } = useTranslator();
  const { objects, file, runId } = print;
  const skipped = useLive(({ statuses }) => statuses.get(printer)?.skipped) ?? [];
  const [picked, setPicked] = useState<readonly string[]>([]);
  const chosen = picked.filter((id) => !skipped.includes(id));
  const isAll = objects.every(({ id }) => chosen.includes(id) || skipped.includes(id));
  const toggle = (id: string) =>
    setPicked(picked.includes(id) ? picked.filter((other) => other !== id) : [...picked, id]);
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        onClose();
        sender.send('skip-objects', { objects: chosen, runId }, file);
      }}
    >
      <div className="skip-picker">
        <PlatePicture layout={print} chosen={chosen} skipped={skipped} onToggle={toggle} />
        <ol aria-label={t('controls.skip.list')}>
          {objects.map(({ id, name }, index) => (
            <li key={id}>
              <label className="check" title={name}>
                <input
                  type="checkbox"
                  checked={chosen.includes(id) || skipped.includes(id)}
                  disabled={skipped.includes(id)}
                  onChange={() => toggle(id)}
                />
                <strong>{index + 1}</strong> <span className="wrap">{name}</span>
                {skipped.includes(id) && <span className="muted">{t('controls.skip.skipped')}</span>}
              </label>
            </li>
          ))}
        </ol>
      </div>
      <p role="status" className="field-error">
        {isAll && chosen.length > 0 && t('live.problems.lastObject')}
      </p>
      <footer className="modal-foot">
        <CloseButton />
        <button type="submit" className="button danger" disabled={chosen.length === 0 || isAll}>
          {chosen.length === 0
            ? t('controls.skip.action')
            : t('controls.skip.submit', { count: chosen.length })}
        </button>
      </footer>
    </form>
  );
}
