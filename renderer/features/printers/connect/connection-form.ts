/** The state of the connection fields. It contains a key, so it stays in memory and never becomes a draft. */
import { useForm, type UseFormReturn } from 'react-hook-form';
import { z } from 'zod';
import { ConnectionInput } from '../../../../shared/contract/printer-control.ts';
import { type Connection, isSameEndpoint } from '../../../../shared/domain/printers/connection.ts';
import { normaliseAddress } from '../../../../shared/drivers/address.ts';
import { DRIVER_KINDS, MANIFESTS } from '../../../../shared/drivers/manifests.ts';
import type { Printer } from '../../../../shared/domain/model.ts';
import { createResolver, type Values } from '../../../components/forms/resolver.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';

export type ConnectionForm = UseFormReturn<Values, unknown, ConnectionInput>;

/** An empty `kind` means that no connection has been chosen. */
export const NO_CONNECTION = { kind: '', url: '', secret: '', serial: '', cameraUrl: '', retrust: '' };

export const isAddressOf = ({ connection }: Printer, url: string): boolean =>
  connection !== null && isSameEndpoint(connection.url, url);

const text = z.string().trim();
const Fields = z.object({
  kind: z.enum(DRIVER_KINDS),
  url: text.min(1),
  secret: text,
  serial: text,
  cameraUrl: text,
  retrust: text,
});

/** Selects a message in `formatIssue`. */
const REASONS: Readonly<Record<PropertyKey, string>> = { url: 'printerAddress', cameraUrl: 'cameraAddress' };

const connectionSchema = (id: string | undefined) =>
  Fields.transform(({ kind, url, secret, serial, cameraUrl, retrust }, context): ConnectionInput => {
    const manifest = MANIFESTS[kind];
    const input = {
      kind,
      url,
      cameraUrl: cameraUrl || null,
      ...(manifest.fields.secret && secret !== '' && { secret }),
      ...(manifest.fields.serial && serial !== '' && { serial }),
      ...(retrust !== '' && { retrust: true }),
    };
    const reject = (field: PropertyKey, reason = REASONS[field]) =>
      context.addIssue({ code: 'custom', path: [field], params: { reason } });
    for (const { path } of ConnectionInput.safeParse(input).error?.issues ?? []) reject(path[0] ?? 'url');
    const address = normaliseAddress(manifest.address, url);
    const printers = [...useReplica.getState().tables.printers.values()];
    if (address === null) reject('url');
    else if (printers.some((other) => other.id !== id && isAddressOf(other, address)))
      reject('url', 'addressInUse');
    return input;
  });

const toValues = ({ kind, url, cameraUrl }: Connection): Values => ({
  ...NO_CONNECTION,
  kind,
  url,
  cameraUrl: cameraUrl ?? '',
});

export function useConnectionForm(printer?: Printer): ConnectionForm {
  return useForm<Values, unknown, ConnectionInput>({
    defaultValues: printer?.connection ? toValues(printer.connection) : NO_CONNECTION,
    resolver: createResolver(connectionSchema(printer?.id)),
  });
}

/** Returns the entered connection, or shows what is wrong with it and returns null. */
export const readConnection = (form: ConnectionForm): Promise<ConnectionInput | null> =>
  new Promise((resolve) => void form.handleSubmit(resolve, () => resolve(null))());
