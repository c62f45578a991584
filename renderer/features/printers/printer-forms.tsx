import { type ReactNode, useRef, useState } from 'react';
import { useWatch } from 'react-hook-form';
import type { PrinterInfo } from '#shared/contract/printer-status.ts';
import { USAGE_FROM } from '#shared/domain/printers/schema.ts';
import { MANIFESTS } from '#shared/drivers/manifests.ts';
import { BED_SURFACES } from '#shared/domain/machines/bed-surfaces.ts';
import type { ConnectionInput } from '#shared/contract/printer-control.ts';
import type { Printer } from '#shared/domain/model.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { pickChanged } from '../../components/forms/pick-changed.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { printerDefaults } from '../../components/forms/schemas/defaults.ts';
import { SelectField, SuggestField, TextField } from '../../components/forms/fields.tsx';
import { MoreFields } from '../../components/forms/more-fields.tsx';
import { formatNumberListInput } from '../../components/forms/format-input.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { clearDraftFields } from '../../store/drafts/draft-fields.ts';
import { showMessage, useUiStore } from '../../store/ui-store.ts';
import { ConnectionDialog } from './connect/connect-printer.tsx';
import { BY_HAND, readConnection, useConnectionForm, useConnectionTest } from './connect/connection-form.ts';
import { ConnectionFields } from './connect/connection-fields.tsx';
import { describePrinter } from './new-printer.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { ModelFields } from './model-fields.tsx';
import { useClients } from '../../store/clients.ts';

const allPrinters = () => [...useReplica.getState().tables.printers.values()];

/** Asks for the brand and the address. Submitting asks the printer for the rest. */
export function AddPrinter() {
  const { t } = useTranslator();
  const { printerCreate, printerConnect, decimal } = useSchemas();
  const { ask } = useClients();
  const form = useConnectionForm();
  const tester = useConnectionTest(form);
  const { kind = '', brand = '', announced = '' } = useWatch({ control: form.control });
  const isConnected = kind in MANIFESTS;
  const isDuplicate = tester.lastProblem === 'duplicate';
  const hasFailed = isConnected && tester.result !== undefined && tester.result?.ok !== true && !isDuplicate;
  const connection = useRef<ConnectionInput | null>(null);
  const info = useRef<PrinterInfo>(undefined);
  const [dialog] = useState(() => useUiStore.getState().dialog);
  const [failure, setFailure] = useState<Readonly<{ id: string; error: string }> | null>(null);
  const validate = async () => {
    connection.current = isConnected ? await readConnection(form) : null;
    return !isConnected || connection.current !== null;
  };
  // A printer that is switched off can be added, once the person has seen that it does not answer.
  const askPrinter = async () => {
    info.current = isConnected && !hasFailed ? await tester.test() : undefined;
    const isOpen = useUiStore.getState().dialog === dialog;
    return isOpen && (!isConnected || hasFailed || info.current !== undefined);
  };
  const send = async (id: string) => {
    if (connection.current === null) return true;
    const answer = await ask('setConnection', { printer: id, connection: connection.current });
    if (answer.ok) return true;
    const error = t('connect.notSaved', { reason: answer.message });
    if (useUiStore.getState().dialog === dialog) {
      clearDraftFields();
      setFailure({ id, error });
    } else showMessage('page', error);
    return false;
  };
  // The printer exists now, so only its connection is left to retry.
  if (failure !== null) return <ConnectionDialog form={form} {...failure} />;
  return (
    <CommandForm
      title={t('forms.printer.add')}
      submit={t(hasFailed ? 'connect.addAnyway' : 'forms.printer.add')}
      isBlocked={({ maker, model }) => kind === '' && !maker && !model}
      schema={isConnected ? printerConnect : printerCreate}
      defaults={{ ...printerDefaults(decimal, null), id: '' }}
      command={(body, changed) => {
        const { name, nozzleUm, slots } = info.current ?? {};
        const typed = { ...body, name: body.name || (body.id ?? '') };
        return {
          type: 'printer.create',
          ...body,
          ...describePrinter(typed, brand, { ...info.current, name: name || announced }, allPrinters()),
          ...(nozzleUm && !changed('nozzlesUm') && { nozzlesUm: [nozzleUm] }),
          ...(slots && !changed('slots') && { slots }),
        };
      }}
      before={askPrinter}
      followUp={{ validate, send }}
    >
      <ConnectionFields form={form} tester={tester} />
      {kind === BY_HAND && <ModelFields />}
      <CapabilityFields names={['name', 'id', 'note', ...(kind === BY_HAND ? [] : ['maker', 'model'])]}>
        {kind !== BY_HAND && <ModelFields />}
        <TextField name="name" label={t('forms.fields.name')} width={3} hint={t('forms.printer.nameHint')} />
        <TextField name="id" label={t('forms.fields.id')} width={3} hint={t('forms.printer.idHint')} />
        <TextField name="note" label={t('forms.fields.note')} />
      </CapabilityFields>
    </CommandForm>
  );
}

export function EditPrinter({ printer, expanded }: Readonly<{ printer: Printer; expanded?: boolean }>) {
  const { t } = useTranslator();
  const { printerEdit, decimal } = useSchemas();
  const { id } = printer;
  return (
    <CommandForm
      title={t('forms.printer.edit', { printer: id })}
      submit={t('forms.save')}
      edits
      schema={printerEdit}
      defaults={printerDefaults(decimal, printer)}
      command={(body, changed) => {
        const { name } = describePrinter(
          body,
          '',
          {},
          allPrinters().filter((other) => other.id !== id),
        );
        return { type: 'printer.edit', id, ...pickChanged({ ...body, name }, changed) };
      }}
    >
      <ModelFields />
      <TextField name="name" label={t('forms.fields.name')} hint={t('forms.printer.nameHint')} />
      <TextField name="note" label={t('forms.fields.note')} />
      <CapabilityFields startsOpen={expanded} names={['usageFrom']}>
        {printer.connection === null && (
          <SelectField name="usageFrom" label={t('forms.fields.usageFrom')}>
            {USAGE_FROM.map((value) => (
              <option key={value} value={value}>
                {t(`forms.printer.usageFrom.${value}`)}
              </option>
            ))}
          </SelectField>
        )}
      </CapabilityFields>
    </CommandForm>
  );
}

const COST_FIELDS = ['hourlyRateCents', 'powerWatts'] as const;
const CAPABILITY_FIELDS = [
  'slots',
  'nozzlesUm',
  'plate',
  'widthMm',
  'depthMm',
  'heightMm',
  'materials',
  'tags',
  'group',
  'slicerModels',
  ...COST_FIELDS,
];

type CapabilityProps = Readonly<{
  startsOpen?: boolean;
  /** The fields in `children`, which come first. */
  names?: readonly string[];
  children?: ReactNode;
}>;

/** Printer capabilities, used to match jobs to printers, and its running costs. */
function CapabilityFields({ startsOpen, names = [], children }: CapabilityProps) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  return (
    <MoreFields names={[...names, ...CAPABILITY_FIELDS]} startsOpen={startsOpen}>
      {children}
      <TextField name="slots" label={t('forms.fields.slots')} width={3} numeric />
      <TextField
        name="nozzlesUm"
        label={t('forms.fields.nozzles')}
        width={3}
        placeholder={t('forms.example', { example: formatNumberListInput([400, 600], decimal, 1_000) })}
      />
      <SuggestField
        name="plate"
        suggestions={BED_SURFACES}
        label={t('forms.fields.plate')}
        placeholder={t('forms.printer.plateExample')}
      />
      <TextField
        name="widthMm"
        label={t('forms.fields.width')}
        width={2}
        numeric
        placeholder={t('forms.unknown')}
      />
      <TextField
        name="depthMm"
        label={t('forms.fields.depth')}
        width={2}
        numeric
        placeholder={t('forms.unknown')}
      />
      <TextField
        name="heightMm"
        label={t('forms.fields.height')}
        width={2}
        numeric
        placeholder={t('forms.unknown')}
      />
      <TextField
        name="materials"
        label={t('forms.fields.materials')}
        placeholder={t('forms.any')}
        hint={t('forms.printer.materialsHint')}
      />
      <TextField
        name="tags"
        label={t('forms.fields.tags')}
        width={3}
        placeholder={t('forms.printer.tagsExample')}
      />
      <TextField
        name="group"
        label={t('forms.fields.group')}
        width={3}
        placeholder={t('forms.printer.groupExample')}
      />
      <TextField
        name="slicerModels"
        label={t('forms.fields.slicerModels')}
        hint={t('jobFiles.slicerModelsHint')}
      />
      {COST_FIELDS.map((name) => (
        <TextField
          key={name}
          name={name}
          label={t(`forms.fields.${name}`)}
          width={3}
          numeric
          placeholder={t('reports.settings.inherited')}
        />
      ))}
    </MoreFields>
  );
}
