import { createSecureContext } from 'node:tls';
import { onTestFinished, vi } from 'vitest';

type Native = { addRootCerts: () => void };

/** Counts, until the test ends, how often a context for TLS is given the public authorities that Node comes with. */
export function watchPublicAuthorities(): () => number {
  const native = Object.getPrototypeOf(createSecureContext({ ca: [] }).context) as Native;
  const added = vi.spyOn(native, 'addRootCerts');
  onTestFinished(() => added.mockRestore());
  return () => added.mock.calls.length;
}
