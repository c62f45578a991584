/** Encryption with a key that the operating system guards. Either call may ask the user for permission. */
export type Keychain = Readonly<{
  /** Resolves with null if this computer has no usable keychain. */
  encrypt: (text: string) => Promise<Buffer | null>;
  /** Rejects if the keychain is locked or has been reset. */
  decrypt: (encrypted: Buffer) => Promise<string>;
}>;
