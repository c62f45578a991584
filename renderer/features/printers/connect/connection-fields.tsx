import { CircleAlert, CircleCheck } from 'lucide-react';
import { useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { FormProvider, useWatch } from 'react-hook-form';
import type { ConnectionTest } from '#shared/contract/printer-control.ts';
import { formatPrinterProblem, formatReportedProblems } from '#shared/contract/printer-messages.ts';
import type { PrinterInfo } from '#shared/contract/printer-status.ts';
import type { Printer } from '#shared/domain/model.ts';
import { normaliseAddress } from '#shared/drivers/address.ts';
import { DEFAULT_KIND, DRIVER_KINDS, type DriverKind, MANIFESTS } from '#shared/drivers/manifests.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { BusyButton } from '../../../components/busy-button.tsx';
import { CheckboxField, CredentialField, TextField } from '../../../components/forms/fields.tsx';
import { MoreFields } from '../../../components/forms/more-fields.tsx';
import type { Values } from '../../../components/forms/resolver.ts';
import { useLive } from '../../../store/live/live-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { type ConnectionForm, keptValues, readConnection } from './connection-form.ts';
import { FoundPrinters } from './found-printers.tsx';
import { KindField, KindNotes } from './kind-field.tsx';
import { StartOptionFields } from './start-option-fields.tsx';
import { useClients } from '../../../store/clients.ts';

type ConnectionFieldsProps = Readonly<{
  form: ConnectionForm;
  printer?: Printer;
  /** Selects the defaults of the start options. */
  model: string;
  /** Receives the name of the chosen printer, or an empty one if the user chose none. */
  onPick?: (name: string) => void;
  /** Receives what the printer says about itself in a test. */
  onInfo?: (info: PrinterInfo) => void;
}>;

/** Lists the printers on the network, and then asks for the address and key. */
export function ConnectionFields(props: ConnectionFieldsProps) {
  const { form, onPick } = props;
  const { t } = useTranslator();
  const element = useRef<HTMLDivElement>(null);
  const value = useWatch({ control: form.control, name: 'kind' });
  const kind = DRIVER_KINDS.find((candidate) => candidate === value);
  /** Also clears the key, which belongs to the previous choice. */
  const choose = (values: Values, name: string, focus: string) => {
    flushSync(() => form.reset({ ...keptValues(props.printer), ...values }));
    onPick?.(name);
    element.current?.querySelector<HTMLElement>(focus)?.focus();
  };
  return (
    <div ref={element} className="connection-fields">
      {kind === undefined ? (
        <>
          {value !== '' && (
            <TestResult result={{ ok: false, problem: { code: 'noDriver', detail: value } }} />
          )}
          <FoundPrinters
            onPick={({ name, serial, ...found }) =>
              choose(
                { ...found, serial: serial ?? '' },
                name,
                MANIFESTS[found.kind].fields.secret ? '[name=secret]' : '[name=url]',
              )
            }
          />
          <button
            type="button"
            className="button"
            onClick={() => choose({ kind: DEFAULT_KIND }, '', 'select')}
          >
            {t('connect.enterAddress')}
          </button>
        </>
      ) : (
        <FormProvider {...form}>
          <AddressFields {...props} kind={kind} onBack={() => choose({}, '', 'button')} />
        </FormProvider>
      )}
    </div>
  );
}

type AddressFieldsProps = ConnectionFieldsProps & Readonly<{ kind: DriverKind; onBack: () => void }>;

function AddressFields({ form, printer, model, kind, onInfo, onBack }: AddressFieldsProps) {
  const { t, language } = useTranslator();
  const { address, fields } = MANIFESTS[kind];
  const { request } = useClients();
  const { url = '', retrust } = useWatch({ control: form.control });
  const [busy, setBusy] = useState(false);
  const [tested, setTested] = useState<Readonly<{ input: string; result: ConnectionTest | null }>>();
  const currentInput = () => JSON.stringify(form.getValues());
  // A result applies only to the input that was tested.
  const result = tested?.input === currentInput() ? tested.result : undefined;
  const test = async () => {
    const connection = await readConnection(form);
    if (connection === null) return;
    const input = currentInput();
    setTested(undefined);
    setBusy(true);
    const answer = await request('testConnection', { printer: printer?.id, connection }).catch(() => null);
    setBusy(false);
    setTested({ input, result: answer });
    if (answer?.ok === true && input === currentInput()) onInfo?.(answer.info);
  };

  const saved = printer?.connection ?? null;
  const hasKey = saved !== null && saved.secretName !== null;
  const hasMoved = saved?.kind !== kind || saved.url !== normaliseAddress(address, url);
  // The workstation checks the pinned certificate before it sends the key.
  const losesKey = hasMoved && (saved?.kind !== kind || saved.fingerprint === null);
  const liveProblem = useLive(({ statuses }) => statuses.get(printer?.id ?? '')?.problem?.code);
  const isReplaced = [liveProblem, tested?.result?.ok === false && tested.result.problem.code].some(
    (code) => code === 'identityChanged' || code === 'certificateChanged',
  );
  return (
    <>
      <div className="fields">
        <KindField kind={kind} />
        <TextField
          name="url"
          label={t('connect.address')}
          placeholder={t('forms.example', { example: address.example })}
        />
        {fields.secret && (
          <CredentialField
            kind="deviceKey"
            name="secret"
            label={t(`connect.keys.${fields.secret.label}`)}
            hint={(hasKey && losesKey ? `${t('connect.keyCleared')} ` : '') + fields.secret.help[language]}
            placeholder={
              hasKey && !losesKey ? t(hasMoved ? 'connect.keyKeptIfSame' : 'connect.keyKept') : undefined
            }
          />
        )}
        {saved !== null && (isReplaced || retrust !== '') && (
          <CheckboxField name="retrust" label={t('connect.retrust')} />
        )}
      </div>
      <KindNotes kind={kind} printer={printer} />
      <MoreFields
        names={['serial', 'cameraUrl', 'cameraUser', 'cameraPassword']}
        label={t('connect.advanced')}
      >
        {fields.serial && (
          <TextField
            name="serial"
            label={t('connect.serial')}
            placeholder={(hasMoved ? null : saved.identity) ?? t('connect.automatic')}
          />
        )}
        <TextField
          name="cameraUrl"
          label={t('connect.cameraUrl')}
          placeholder={t('connect.automatic')}
          hint={t('connect.cameraHelp')}
        />
        <TextField
          name="cameraUser"
          label={t('connect.cameraUser')}
          width={3}
          placeholder={saved?.cameraSecretName ? t('connect.keyKept') : undefined}
        />
        <CredentialField
          kind="deviceKey"
          name="cameraPassword"
          label={t('connect.cameraPassword')}
          width={3}
          placeholder={saved?.cameraSecretName ? t('connect.keyKept') : undefined}
        />
      </MoreFields>
      <StartOptionFields kind={kind} model={model} />
      <div className="connection-actions">
        <BusyButton busy={busy} onClick={() => void test()}>
          {t('connect.test')}
        </BusyButton>
        <button type="button" className="button quiet" onClick={onBack}>
          {t(saved === null ? 'connect.back' : 'connect.search')}
        </button>
      </div>
      <div role="status">{result !== undefined && <TestResult result={result} />}</div>
    </>
  );
}

function TestResult({ result }: Readonly<{ result: ConnectionTest | null }>) {
  const [tone, text] = describeTest(useTranslator(), result);
  const Icon = tone === 'good' ? CircleCheck : CircleAlert;
  return (
    <p className="connection-result" data-result={tone}>
      <Icon size={15} />
      {text}
    </p>
  );
}

function describeTest(
  translator: Translator,
  result: ConnectionTest | null,
): ['good' | 'warning' | 'bad', string] {
  const { t } = translator;
  if (result === null) return ['bad', t('account.unreachable')];
  if (!result.ok) return ['bad', formatPrinterProblem(translator, result.problem)];
  const { info, report } = result;
  const problems = formatReportedProblems(translator, report);
  if (problems.length > 0) return ['warning', [t('connect.works'), ...problems].join(' ')];
  const description = [info.model ?? info.name, info.version].filter(Boolean).join(', ');
  return ['good', description === '' ? t('connect.works') : t('connect.worksWith', { description })];
}
