import type { SavedLogins } from '#shared/contract/printer-control.ts';
import type { DialerPorts } from './dialer.ts';

/** Which logins of a printer's camera and plug can be read. A connection keeps the name of one that is lost. */
export async function savedLogins(
  { shop, readSecret }: Pick<DialerPorts, 'shop' | 'readSecret'>,
  printer: string,
): Promise<SavedLogins> {
  const connection = shop().printers.get(printer)?.connection;
  const isSaved = async (name: string | null = null) =>
    name !== null && (await readSecret(name).catch(() => null)) !== null;
  return {
    camera: await isSaved(connection?.cameraSecretName),
    plug: await isSaved(connection?.plug?.secretName),
  };
}
