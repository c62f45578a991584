import { CircleCheck, LoaderCircle } from 'lucide-react';
import { BusyButton } from '../parts/busy-button.tsx';
import { FormHealth } from '../parts/form-health.tsx';
import { FormSaid } from '../parts/form-said.tsx';
import { Modal } from '../parts/modal.tsx';
import { useWords } from '../store/language.ts';
import { FileDrop } from './file-drop.tsx';
import { isReady } from './import-steps.ts';
import { PlanView } from './plan-view.tsx';
import { type Import, useImport } from './use-import.ts';

/** Lets the user select a file, preview its changes and import it atomically. */
export function ImportDialog() {
  const bring = useImport();
  const { step, choose, close } = bring;
  const { t } = useWords();
  const { chosen } = step;
  const isFree = step.step === 'choose' || step.step === 'looked' || step.step === 'done';
  return (
    <Modal
      title={t('imports.title')}
      description={t(
        step.step !== 'done' ? 'imports.before' : step.partly ? 'imports.afterPartly' : 'imports.after',
      )}
      wide
      onClose={close}
    >
      <FileDrop chosen={chosen} enabled={isFree} onFile={choose} />
      <Said bring={bring} />
      {(step.step === 'looked' || (step.step === 'sending' && step.planned !== null)) &&
        step.planned !== null && (
          <PlanView planned={step.planned} enabled={step.step === 'looked'} onKind={bring.takeAs} />
        )}
      <FormHealth fields={false} />
      <Foot bring={bring} />
    </Modal>
  );
}

/** Progress or result. The live regions are always mounted so screen readers announce them. */
function Said({ bring: { step } }: Readonly<{ bring: Import }>) {
  const { t } = useWords();
  const wrong = step.step === 'choose' || step.step === 'looked' ? step.said : null;
  return (
    <>
      <div role="status" className="import-status">
        {step.step === 'looking' && (
          <p>
            <LoaderCircle aria-hidden size={15} className="spin" />
            {t('imports.looking')}
          </p>
        )}
        {step.step === 'done' && (
          <p className="import-done">
            <CircleCheck aria-hidden size={18} />
            {step.words}
          </p>
        )}
      </div>
      <FormSaid sentence={step.step === 'doubt' ? step.words : wrong} />
    </>
  );
}

function Foot({ bring: { step, send, close } }: Readonly<{ bring: Import }>) {
  const { t } = useWords();
  const isDone = step.step === 'done';
  const isNothing = step.step === 'looked' && !isReady(step);
  const { left, leftOut } = ('planned' in step ? step.planned : null) ?? {};
  const whole = leftOut === undefined ? 'imports.importAll' : 'imports.importRest';
  const bringIn = left === undefined ? whole : 'imports.importPart';
  return (
    <footer className="modal-foot">
      {!isDone && (
        <button type="button" className="button" onClick={close}>
          {t(isNothing || step.step === 'doubt' ? 'imports.close' : 'imports.cancel')}
        </button>
      )}
      {/* The same button serves every step, so it keeps the focus. */}
      {(isReady(step) || step.step === 'sending' || step.step === 'doubt' || isDone) && (
        <BusyButton kind="primary" busy={step.step === 'sending'} onClick={isDone ? close : send}>
          {t(isDone ? 'imports.done' : step.step === 'doubt' ? 'imports.checkAgain' : bringIn)}
        </BusyButton>
      )}
    </footer>
  );
}
