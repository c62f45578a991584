/** Vitest setup: fails a file of the `boringssl` suite unless Electron runs it. */
import { expect } from 'vitest';

// BoringSSL has no version number.
expect(process.versions, 'Run npm test -- --project boringssl').toMatchObject({
  electron: expect.any(String) as string,
  openssl: '0.0.0',
});
