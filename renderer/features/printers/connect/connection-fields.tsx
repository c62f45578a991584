import { CircleAlert, CircleCheck } from 'lucide-react';
import { useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { FormProvider, useWatch } from 'react-hook-form';
import type { ConnectionTest } from '#shared/contract/printer-control.ts';
import { formatPrinterProblem, formatReportedProblems } from '#shared/contract/printer-messages.ts';
import type { DiscoveredPrinter } from '#shared/contract/printer-discovery.ts';
import type { Printer } from '#shared/domain/model.ts';
import { normaliseAddress } from '#shared/drivers/address.ts';
import { DRIVER_KINDS, type DriverKind, MANIFESTS } from '#shared/drivers/manifests.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { BusyButton } from '../../../components/busy-button.tsx';
import { CheckboxField, CredentialField, TextField } from '../../../components/forms/fields.tsx';
import { MoreFields } from '../../../components/forms/more-fields.tsx';
import { useLive } from '../../../store/live/live-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { type ConnectionForm, keptValues, type useConnectionTest } from './connection-form.ts';
import { FoundPrinters } from './found-printers.tsx';
import { KindField, KindNotes } from './kind-field.tsx';
import { StartOptionFields } from './start-option-fields.tsx';
import { useSavedLogins } from './use-saved-logins.ts';

type ConnectionFieldsProps = Readonly<{
  form: ConnectionForm;
  tester: ReturnType<typeof useConnectionTest>;
  /** Undefined for a new printer, which is asked only for what connecting needs. */
  printer?: Printer;
}>;

/** Lists the printers on the network, and asks for the brand, address and key. */
export function ConnectionFields(props: ConnectionFieldsProps) {
  const { form, printer } = props;
  const element = useRef<HTMLDivElement>(null);
  const [isSearching, setSearching] = useState(!printer?.connection);
  const [value, url] = useWatch({ control: form.control, name: ['kind', 'url'] });
  const kind = DRIVER_KINDS.find((candidate) => candidate === value);
  /** Also clears the key, which belongs to the previous choice. */
  const pick = ({ name, serial, kind, url }: DiscoveredPrinter) => {
    const found = { kind, url, brand: MANIFESTS[kind].name, announced: name, serial: serial ?? '' };
    flushSync(() => form.reset({ ...keptValues(printer), ...found }));
    element.current?.closest('form')?.querySelector<HTMLElement>('[name=secret], [type=submit]')?.focus();
  };
  return (
    <div ref={element} className="connection-fields">
      {isSearching && <FoundPrinters picked={url} isNew={!printer} onPick={pick} />}
      <FormProvider {...form}>
        <KindField isNew={!printer} />
        {kind !== undefined && (
          <AddressFields {...props} kind={kind} onSearch={isSearching ? null : () => setSearching(true)} />
        )}
      </FormProvider>
      {kind === undefined && printer && value !== '' && (
        <TestResult result={{ ok: false, problem: { code: 'noDriver', detail: value } }} />
      )}
    </div>
  );
}

type AddressFieldsProps = ConnectionFieldsProps &
  Readonly<{ kind: DriverKind; onSearch: (() => void) | null }>;

function AddressFields({ form, tester, printer, kind, onSearch }: AddressFieldsProps) {
  const { t, language } = useTranslator();
  const { address, fields } = MANIFESTS[kind];
  const { url = '', secret, retrust } = useWatch({ control: form.control });
  const { busy, result, lastProblem, test } = tester;
  const wantsKey = lastProblem === 'wrongKey' || lastProblem === 'keyMissing';
  const saved = printer?.connection ?? null;
  const liveProblem = useLive(({ statuses }) => printer && statuses.get(printer.id)?.problem?.code);
  // A backup without a passphrase brings back the key's name, but not the key.
  const hasKey = saved !== null && saved.secretName !== null && liveProblem !== 'keyMissing';
  const hasCameraLogin = useSavedLogins(printer?.id).camera;
  const hasMoved = saved?.kind !== kind || saved.url !== normaliseAddress(address, url);
  // The workstation checks the pinned certificate before it sends the key.
  const losesKey = hasMoved && (saved?.kind !== kind || saved.fingerprint === null);
  const isReplaced = [liveProblem, lastProblem].some(
    (code) => code === 'identityChanged' || code === 'certificateChanged',
  );
  return (
    <>
      <div className="fields">
        <TextField
          name="url"
          label={t('connect.address')}
          placeholder={t('forms.example', { example: address.example })}
        />
        {fields.secret && (!fields.secret.isRare || printer || wantsKey || secret) && (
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
          placeholder={hasCameraLogin ? t('connect.keyKept') : undefined}
        />
        <CredentialField
          kind="deviceKey"
          name="cameraPassword"
          label={t('connect.cameraPassword')}
          width={3}
          placeholder={hasCameraLogin ? t('connect.keyKept') : undefined}
        />
      </MoreFields>
      {printer && (
        <>
          <StartOptionFields kind={kind} model={printer.model} />
          <div className="connection-actions">
            <BusyButton busy={busy} onClick={() => void test()}>
              {t('connect.test')}
            </BusyButton>
            {onSearch && (
              <button type="button" className="button quiet" onClick={onSearch}>
                {t('connect.search')}
              </button>
            )}
          </div>
        </>
      )}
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
