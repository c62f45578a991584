import { useState } from 'react';
import { useWatch } from 'react-hook-form';
import type { Printer } from '#shared/domain/model.ts';
import { MANIFESTS } from '#shared/drivers/manifests.ts';
import { BusyButton } from '../../../components/busy-button.tsx';
import { ConfirmForm } from '../../../components/forms/confirm-form.tsx';
import { FormError } from '../../../components/forms/form-error.tsx';
import { CloseButton, Modal } from '../../../components/modal.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { closeDialog, openDialog, showMessage, useUiStore } from '../../../store/ui-store.ts';
import { ConnectionFields } from './connection-fields.tsx';
import {
  type ConnectionForm,
  readConnection,
  useConnectionForm,
  useConnectionTest,
} from './connection-form.ts';
import { useRecord } from '../../../store/replica/replica-store.ts';
import { useClients } from '../../../store/clients.ts';

export function ConnectPrinter({ printer, url }: Readonly<{ printer: Printer; url?: string }>) {
  return <ConnectionDialog id={printer.id} form={useConnectionForm(printer, url)} />;
}

type ConnectionDialogProps = Readonly<{ id: string; form: ConnectionForm; error?: string }>;

export function ConnectionDialog({ id, form, error }: ConnectionDialogProps) {
  const { t } = useTranslator();
  const { ask } = useClients();
  const printer = useRecord('printers', id);
  const tester = useConnectionTest(form, id);
  const [busy, setBusy] = useState(false);
  const [message, setMessage] = useState(error ?? null);
  const hasChosen = useWatch({ control: form.control, name: 'kind' }) in MANIFESTS;
  const title = t('connect.title', { printer: id });
  const save = async () => {
    const connection = await readConnection(form);
    if (connection === null) return;
    const { dialog } = useUiStore.getState();
    setBusy(true);
    setMessage(null);
    const answer = await ask('setConnection', { printer: id, connection });
    setBusy(false);
    const isOpen = useUiStore.getState().dialog === dialog;
    if (answer.ok) {
      if (isOpen) closeDialog();
    } else if (isOpen) setMessage(answer.message);
    else showMessage('page', t('forms.outcome', { title, outcome: answer.message }));
  };
  return (
    <Modal title={title} onClose={closeDialog}>
      <form
        noValidate
        onSubmit={(event) => {
          event.preventDefault();
          if (!busy) void save();
        }}
      >
        <fieldset className="fields">
          <ConnectionFields form={form} tester={tester} printer={printer} />
        </fieldset>
        <FormError message={message} />
        <footer className="modal-foot">
          {printer?.connection && (
            <button
              type="button"
              className="button connection-remove"
              onClick={() => openDialog({ form: 'printer.disconnect', id })}
            >
              {t('connect.disconnect')}
            </button>
          )}
          <CloseButton />
          {hasChosen && (
            <BusyButton type="submit" kind="primary" busy={busy}>
              {t('forms.save')}
            </BusyButton>
          )}
        </footer>
      </form>
    </Modal>
  );
}

export function DisconnectPrinter({ id }: Readonly<{ id: string }>) {
  const { t } = useTranslator();
  return (
    <ConfirmForm
      title={t('connect.disconnectTitle', { printer: id })}
      description={t('connect.disconnectHelp')}
      submit={t('connect.disconnect')}
      command={{ type: 'printer.disconnect', id }}
    />
  );
}
