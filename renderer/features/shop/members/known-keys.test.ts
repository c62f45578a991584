import { expect, it } from 'vitest';
import type { Connection } from '#shared/domain/printers/connection-schema.ts';
import { printersWithKeys } from './known-keys.ts';

const printer = (name: string, secrets: object) => ({
  name,
  connection: { secretName: null, cameraSecretName: null, ...secrets } as Connection,
});

it('names the printers that have a secret of any kind', () => {
  const printers = [
    { name: 'Not connected', connection: null },
    printer('Open', { plug: { secretName: null } }),
    printer('Key', { secretName: 'a' }),
    printer('Camera', { cameraSecretName: 'b' }),
    printer('Query', { cameraPathSecretNames: ['c'] }),
    printer('Plug', { plug: { secretName: 'd' } }),
  ];
  expect(printersWithKeys(printers)).toEqual(['Key', 'Camera', 'Query', 'Plug']);
});
