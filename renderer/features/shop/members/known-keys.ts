import type { Printer } from '#shared/domain/model.ts';

/** The names of the printers for which every workstation has a key, or a login to their camera or plug. */
export const printersWithKeys = (printers: Iterable<Pick<Printer, 'name' | 'connection'>>): string[] =>
  [...printers]
    .filter(
      ({ connection }) =>
        connection?.secretName ??
        connection?.cameraSecretName ??
        connection?.cameraPathSecretNames ??
        connection?.plug?.secretName,
    )
    .map(({ name }) => name);
