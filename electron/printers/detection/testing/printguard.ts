import { onTestFinished } from 'vitest';
import { servePrintGuard } from './printguard-server.ts';

/** Serves a stand-in for PrintGuard until the test ends. */
export async function startPrintGuard(token = '') {
  const standIn = await servePrintGuard(token);
  onTestFinished(standIn.close);
  return standIn;
}
