import { safeStorage } from 'electron';
import type { Keychain } from '../platform/keychain.ts';

/** The only storage methods that older versions of Electron have. They block the event loop during a prompt. */
type SyncStorage = Readonly<{
  isEncryptionAvailable: () => boolean;
  encryptString: (text: string) => Buffer;
  decryptString: (encrypted: Buffer) => string;
}>;

const syncStorage = (): SyncStorage | null => ('encryptStringAsync' in safeStorage ? null : safeStorage);

async function encryptIfAvailable(text: string): Promise<Buffer | null> {
  const sync = syncStorage();
  if (sync !== null) return sync.isEncryptionAvailable() ? sync.encryptString(text) : null;
  return (await safeStorage.isAsyncEncryptionAvailable()) ? safeStorage.encryptStringAsync(text) : null;
}

/** The macOS Keychain, Windows DPAPI or a Linux keyring. Usable once the app is ready. */
export const systemKeychain: Keychain = {
  async encrypt(text) {
    const encrypted = await encryptIfAvailable(text);
    // Without a keyring, Chromium on Linux uses a hard-coded password and marks the result with this prefix.
    return process.platform === 'linux' && encrypted?.toString('latin1', 0, 3) === 'v10' ? null : encrypted;
  },
  decrypt: async (encrypted) =>
    syncStorage()?.decryptString(encrypted) ?? (await safeStorage.decryptStringAsync(encrypted)).result,
};
