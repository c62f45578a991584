import { CircleCheck, LoaderCircle } from 'lucide-react';
import { BusyButton } from '../../components/busy-button.tsx';
import { FormHealth } from '../../components/forms/form-health.tsx';
import { FormError } from '../../components/forms/form-error.tsx';
import { CloseButton, Modal } from '../../components/modal.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useDroppedFile } from './dropped-file.ts';
import { FileDrop } from './file-drop.tsx';
import { isReady } from './import-steps.ts';
import { PlanView } from './plan-view.tsx';
import { type ImportController, useImport } from './use-import.ts';

/** Lets the user select a file, preview its changes and import it atomically. */
export function ImportDialog() {
  const importer = useImport();
  const { step, choose, close } = importer;
  useDroppedFile(choose);
  const { t } = useTranslator();
  const { chosen } = step;
  const canChooseFile = step.step === 'choose' || step.step === 'looked' || step.step === 'done';
  return (
    <Modal
      title={t('imports.title')}
      description={t(
        step.step !== 'done' ? 'imports.intro' : step.partial ? 'imports.partialHint' : 'imports.complete',
      )}
      wide
      onClose={close}
    >
      <FileDrop chosen={chosen} enabled={canChooseFile} onFile={choose} />
      <ImportStatus importer={importer} />
      {'planned' in step && step.planned && (
        <PlanView
          planned={step.planned}
          chosen={step.chosen}
          enabled={step.step !== 'sending'}
          onKind={importer.setKind}
          onOptions={importer.setOptions}
        />
      )}
      <FormHealth fields={false} />
      <ImportFooter importer={importer} />
    </Modal>
  );
}

/** Progress or result. The live regions are always mounted so screen readers announce them. */
function ImportStatus({ importer: { step } }: Readonly<{ importer: ImportController }>) {
  const { t } = useTranslator();
  const error = step.step === 'choose' || step.step === 'looked' ? step.notice : null;
  return (
    <>
      <div role="status" className="import-status">
        {step.step === 'looking' && (
          <p className={step.planned && 'sr-only'}>
            <LoaderCircle size={15} className="spin" />
            {t('imports.checking')}
          </p>
        )}
        {step.step === 'done' && (
          <p className="import-done">
            <CircleCheck size={18} />
            {step.message}
          </p>
        )}
      </div>
      <FormError message={step.step === 'unconfirmed' ? step.message : error} />
    </>
  );
}

function ImportFooter({ importer: { step, send, close } }: Readonly<{ importer: ImportController }>) {
  const { t } = useTranslator();
  const isDone = step.step === 'done';
  const { left, leftOut } = ('planned' in step ? step.planned : null) ?? {};
  const finalKey = leftOut === undefined ? 'imports.importAll' : 'imports.importRest';
  const submitKey = left === undefined ? finalKey : 'imports.importPart';
  return (
    <footer className="modal-foot">
      {!isDone && <CloseButton />}
      {/* The same button serves every step, so it keeps the focus. */}
      {(isReady(step) || step.step === 'sending' || step.step === 'unconfirmed' || isDone) && (
        <BusyButton kind="primary" busy={step.step === 'sending'} onClick={isDone ? close : send}>
          {t(isDone ? 'imports.done' : step.step === 'unconfirmed' ? 'imports.checkAgain' : submitKey)}
        </BusyButton>
      )}
    </footer>
  );
}
