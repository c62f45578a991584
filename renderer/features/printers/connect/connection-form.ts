/** The state of the connection fields. It contains a key, so it stays in memory and never becomes a draft. */
import { useState } from 'react';
import { useForm, type UseFormReturn, useWatch } from 'react-hook-form';
import { z } from 'zod';
import { ConnectionInput, type ConnectionTest } from '#shared/contract/printer-control.ts';
import { isSameEndpoint } from '#shared/domain/printers/identity.ts';
import { normaliseAddress } from '#shared/drivers/address.ts';
import { DRIVER_KINDS, type DriverKind, MANIFESTS } from '#shared/drivers/manifests.ts';
import type { Printer } from '#shared/domain/model.ts';
import { createResolver, type Values } from '../../../components/forms/resolver.ts';
import { useClients } from '../../../store/clients.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';

export type ConnectionForm = UseFormReturn<Values, unknown, ConnectionInput>;

/** The `kind` of a new printer whose prints are recorded by hand. */
export const BY_HAND = 'byHand';

/** An empty `kind` means that nothing has been chosen. `brand` and `announced` only help to name a new printer. */
const NO_CONNECTION = {
  kind: '',
  brand: '',
  announced: '',
  url: '',
  secret: '',
  serial: '',
  cameraUrl: '',
  cameraUser: '',
  cameraPassword: '',
  retrust: '',
};

export const isAddressOf = ({ connection }: Printer, url: string): boolean =>
  connection !== null && isSameEndpoint(connection.url, url);

const text = z.string().trim();
const Fields = z
  .object({
    kind: z.enum(DRIVER_KINDS),
    url: text.min(1),
    secret: text,
    serial: text,
    cameraUrl: text,
    cameraUser: text,
    cameraPassword: z.string(),
    retrust: text,
  })
  .catchall(text.optional());

export const startOptionField = (kind: string, name: string) => `${kind}-${name}`;

/** Returns the start options that differ from the saved ones, with null for the default. */
function changedStartOptions(kind: DriverKind, values: Partial<Values>, saved: Values) {
  return Object.keys(MANIFESTS[kind].startOptions ?? {}).flatMap((name) => {
    const field = startOptionField(kind, name);
    const choice = values[field] ?? '';
    return choice === (saved[field] ?? '') ? [] : [[name, choice || null] as const];
  });
}

/** Selects a message in `formatIssue`. */
const REASONS: Readonly<Record<PropertyKey, string>> = { url: 'printerAddress', cameraUrl: 'cameraAddress' };

const connectionSchema = (printer: Printer | undefined, offered: string | undefined) =>
  Fields.transform(
    (
      { kind, url, secret, serial, cameraUrl, cameraUser, cameraPassword, retrust, ...rest },
      context,
    ): ConnectionInput => {
      const manifest = MANIFESTS[kind];
      const startOptions = changedStartOptions(kind, rest, keptValues(printer));
      const input = {
        kind,
        url,
        cameraUrl: cameraUrl || null,
        ...(cameraUser + cameraPassword !== '' && { cameraUser, cameraPassword }),
        ...(manifest.fields.secret && secret !== '' && { secret }),
        ...(manifest.fields.serial && serial !== '' && { serial }),
        ...(retrust !== '' && { retrust: true }),
        ...(url === offered && retrust === '' && { samePrinter: true }),
        ...(startOptions.length > 0 && { startOptions: Object.fromEntries(startOptions) }),
      };
      const reject = (field: PropertyKey, reason = REASONS[field]) =>
        context.addIssue({ code: 'custom', path: [field], params: { reason } });
      for (const { path } of ConnectionInput.safeParse(input).error?.issues ?? []) reject(path[0] ?? 'url');
      const address = normaliseAddress(manifest.address, url);
      const printers = [...useReplica.getState().tables.printers.values()];
      // Printers that can be told apart exchange addresses one at a time.
      const maySwap = Boolean(printer?.connection?.identity) && printer?.connection?.lookalikes.length === 0;
      if (address === null) reject('url');
      else if (!maySwap && printers.some((other) => other.id !== printer?.id && isAddressOf(other, address)))
        reject('url', 'addressInUse');
      return input;
    },
  );

/** The values that stay when another address is chosen. */
export function keptValues(printer: Printer | undefined): Values {
  if (!printer?.connection) return NO_CONNECTION;
  const { kind, cameraUrl, startOptions = {} } = printer.connection;
  const options = Object.entries(startOptions).map(
    ([name, choice]) => [startOptionField(kind, name), choice] as const,
  );
  return { ...NO_CONNECTION, cameraUrl: cameraUrl ?? '', ...Object.fromEntries(options) };
}

/** @param offered the address at which the printer seems to be now */
export function useConnectionForm(printer?: Printer, offered?: string): ConnectionForm {
  const { kind = '', url = '' } = printer?.connection ?? {};
  return useForm<Values, unknown, ConnectionInput>({
    defaultValues: { ...keptValues(printer), kind, url: offered ?? url },
    resolver: createResolver(connectionSchema(printer, offered)),
  });
}

/** Returns the entered connection, or shows what is wrong with it and returns null. */
export const readConnection = (form: ConnectionForm): Promise<ConnectionInput | null> =>
  new Promise((resolve) => void form.handleSubmit(resolve, () => resolve(null))());

/** Tries the entered connection. `result` is null if this workstation did not answer, and undefined once the input changes. */
export function useConnectionTest(form: ConnectionForm, printer?: string) {
  const { request } = useClients();
  const [busy, setBusy] = useState(false);
  const [tested, setTested] = useState<Readonly<{ input: string; result: ConnectionTest | null }>>();
  useWatch({ control: form.control });
  const currentInput = () => JSON.stringify(form.getValues());
  /** Resolves with what the printer says about itself, if the connection works. */
  const test = async () => {
    const connection = await readConnection(form);
    if (connection === null) return undefined;
    const input = currentInput();
    setBusy(true);
    const result = await request('testConnection', { printer, connection }).catch(() => null);
    setBusy(false);
    setTested({ input, result });
    return result?.ok ? result.info : undefined;
  };
  const result = !busy && tested?.input === currentInput() ? tested.result : undefined;
  const lastProblem = tested?.result?.ok === false ? tested.result.problem.code : undefined;
  return { busy, result, lastProblem, test };
}
