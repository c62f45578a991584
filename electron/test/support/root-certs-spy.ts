import { createSecureContext } from 'node:tls';
import { onTestFinished, vi } from 'vitest';

type Native = { addRootCerts: () => void };

/** Counts how often Node's root certificates are added to a TLS context during the test. */
export function spyOnRootCerts(): () => number {
  const native = Object.getPrototypeOf(createSecureContext({ ca: [] }).context) as Native;
  const added = vi.spyOn(native, 'addRootCerts');
  onTestFinished(() => added.mockRestore());
  return () => added.mock.calls.length;
}
