import { CircleAlert, CircleCheck } from 'lucide-react';
import { useState } from 'react';
import { FormProvider, useWatch } from 'react-hook-form';
import { type FoundRelay, hasOwnAddress, type PlugAction, plugKindsFor } from '#shared/contract/plugs.ts';
import { isAutomatic } from '#shared/domain/machines/confirmation.ts';
import type { Printer } from '#shared/domain/model.ts';
import { plugOf } from '#shared/domain/machines/power.ts';
import { BusyButton } from '../../../components/busy-button.tsx';
import { CheckboxField, CredentialField, SelectField, TextField } from '../../../components/forms/fields.tsx';
import { FormError } from '../../../components/forms/form-error.tsx';
import { CloseButton, Modal } from '../../../components/modal.tsx';
import { useClients } from '../../../store/clients.ts';
import { useLive } from '../../../store/live/live-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { closeDialog, showMessage, useUiStore } from '../../../store/ui-store.ts';
import { useSavedLogins } from '../connect/use-saved-logins.ts';
import { formatRelayState } from './format-relay.ts';
import { type PlugForm, readPlug, usePlugForm } from './plug-form.ts';

/** What a test found at `place`, the kind and address that it was made with. */
type Found = Readonly<{ place: string; relays: readonly FoundRelay[] }>;

const placeOf = ({ kind, url }: Readonly<Partial<Record<string, string>>>) => `${kind} ${url}`;

/** Sets up, tests and removes a connected printer's smart plug. */
export function PlugDialog({ printer }: Readonly<{ printer: Printer }>) {
  const { t } = useTranslator();
  const { ask } = useClients();
  const form = usePlugForm(plugOf(printer));
  const [busy, setBusy] = useState<PlugAction['action'] | null>(null);
  const [failure, setFailure] = useState<Readonly<{ message: string; code?: string | undefined }> | null>(
    null,
  );
  const [found, setFound] = useState<Found | null>(null);
  const title = t('power.title', { printer: printer.id });
  const send = (action: PlugAction) => ask('plug', { printer: printer.id, ...action });
  const run = async (action: PlugAction['action']) => {
    const plug = action === 'remove' ? null : await readPlug(form);
    if (busy !== null || (action !== 'remove' && plug === null)) return;
    const { dialog } = useUiStore.getState();
    const place = placeOf(form.getValues());
    setBusy(action);
    setFailure(null);
    let answer = await send(plug && action !== 'remove' ? { action, plug } : { action: 'remove' });
    if (!answer.ok) setFailure(answer);
    // A plug with several relays is saved once one has been chosen.
    const mustChoose = !answer.ok && answer.code === 'noRelay' && plug !== null;
    if (mustChoose) answer = await send({ action: 'test', plug });
    setBusy(null);
    const isOpen = useUiStore.getState().dialog === dialog;
    if (action === 'test' || mustChoose)
      setFound('relays' in answer ? { place, relays: answer.relays } : null);
    else if (answer.ok && isOpen) closeDialog();
    else if (!answer.ok && !isOpen)
      showMessage('page', t('forms.outcome', { title, outcome: answer.message }));
  };
  return (
    <Modal title={title} description={t('power.warning')} onClose={closeDialog}>
      <form
        noValidate
        onSubmit={(event) => {
          event.preventDefault();
          void run('save');
        }}
      >
        <FormProvider {...form}>
          <fieldset className="fields">
            <div className="connection-fields">
              <DeviceFields
                form={form}
                printer={printer}
                found={found}
                isReplaced={failure?.code === 'plugChanged'}
              />
              <div className="connection-actions">
                <BusyButton busy={busy === 'test'} onClick={() => void run('test')}>
                  {t('connect.test')}
                </BusyButton>
              </div>
              <TestResult form={form} found={found} />
            </div>
            <AutoOffFields form={form} printer={printer} />
          </fieldset>
        </FormProvider>
        <FormError message={failure?.message ?? null} />
        <footer className="modal-foot">
          {plugOf(printer) && (
            <div className="connection-remove">
              <BusyButton busy={busy === 'remove'} onClick={() => void run('remove')}>
                {t('power.remove')}
              </BusyButton>
            </div>
          )}
          <CloseButton />
          <BusyButton type="submit" kind="primary" busy={busy === 'save'}>
            {t('forms.save')}
          </BusyButton>
        </footer>
      </form>
    </Modal>
  );
}

type FieldsProps = Readonly<{ form: PlugForm; printer: Printer }>;

function DeviceFields({
  form,
  printer,
  found,
  isReplaced,
}: FieldsProps & Readonly<{ found: Found | null; isReplaced: boolean }>) {
  const translator = useTranslator();
  const { t } = translator;
  const values = useWatch({ control: form.control });
  const { kind, url, channel = '', retrust } = values;
  const saved = plugOf(printer);
  const isChanged = useLive(
    ({ statuses }) => statuses.get(printer.id)?.plug?.problem?.code === 'plugChanged',
  );
  const relays = found?.place === placeOf(values) ? found.relays : [];
  const isUnlisted = channel !== '' && !relays.some((relay) => relay.channel === channel);
  const keepsLogin = useSavedLogins(printer.id).plug && saved?.url === url && retrust === '';
  const kinds = plugKindsFor(printer.connection?.kind);
  return (
    <div className="fields">
      <SelectField name="kind" label={t('power.kind')} width={3} onPick={() => form.setValue('channel', '')}>
        {kinds.map((plugKind) => (
          <option key={plugKind} value={plugKind}>
            {t(`power.kinds.${plugKind}`)}
          </option>
        ))}
      </SelectField>
      {kinds.some((plugKind) => plugKind === kind && hasOwnAddress(plugKind)) && (
        <>
          <TextField
            name="url"
            label={t('connect.address')}
            width={3}
            placeholder={t('forms.example', { example: '192.168.1.50' })}
          />
          <TextField name="user" label={t('power.user')} width={3} placeholder={t('power.defaultUser')} />
          <CredentialField
            kind="deviceKey"
            name="password"
            label={t('power.password')}
            width={3}
            placeholder={keepsLogin ? t('connect.keyKept') : undefined}
          />
        </>
      )}
      {(relays.length > 1 || (isUnlisted && (channel !== '1' || relays.length > 0))) && (
        <SelectField name="channel" label={t('power.relay')} width={3}>
          <option value="">{t('power.choose')}</option>
          {isUnlisted && <option value={channel}>{channel}</option>}
          {relays.map((relay) => (
            <option key={relay.channel} value={relay.channel}>
              {t('power.relayIs', { relay: relay.channel, state: formatRelayState(translator, relay) })}
            </option>
          ))}
        </SelectField>
      )}
      {saved !== null && (isReplaced || isChanged || retrust !== '') && (
        <CheckboxField name="retrust" label={t('power.retrust')} />
      )}
    </div>
  );
}

function TestResult({ form, found }: Readonly<{ form: PlugForm; found: Found | null }>) {
  const translator = useTranslator();
  const { t } = translator;
  const values = useWatch({ control: form.control });
  const relays = found?.place === placeOf(values) ? found.relays : null;
  const relay = relays?.length === 1 ? relays[0] : relays?.find(({ channel }) => channel === values.channel);
  const Icon = relay ? CircleCheck : CircleAlert;
  return (
    <div role="status">
      {relays && (
        <p className="connection-result" data-result={relay ? 'good' : 'warning'}>
          <Icon size={15} />
          {relay
            ? t('power.found', { state: formatRelayState(translator, relay) })
            : t(relays.length === 0 ? 'power.noRelays' : 'power.severalRelays')}
        </p>
      )}
    </div>
  );
}

function AutoOffFields({ form, printer }: FieldsProps) {
  const { t } = useTranslator();
  const isOn = useWatch({ control: form.control, name: 'autoOff' }) !== '';
  const hint = printer.connection?.lookalikes.length
    ? 'lookalike'
    : isAutomatic(printer)
      ? 'automatic'
      : 'manual';
  return (
    <>
      <CheckboxField name="autoOff" label={t('power.autoOff')} />
      {isOn && (
        <>
          <TextField
            name="idleMinutes"
            label={t('power.idleMinutes')}
            width={3}
            numeric
            hint={t(`power.hints.${hint}`)}
          />
          <TextField
            name="belowC"
            label={t('power.belowC')}
            width={3}
            numeric
            hint={t('power.hints.belowC')}
          />
        </>
      )}
    </>
  );
}
