import { readFileSync } from 'node:fs';
import { expect, onTestFinished } from 'vitest';
import { testLogger } from '../../../platform/logging/testing/test-logger.ts';
import { serveSolo } from '../../../test/support/http.ts';
import { startIntegrationServer } from '../server.ts';

/** Serves one workstation on loopback (`url`) and on the integration listener (`lanUrl`) until the test ends. */
export async function serveIntegrations(noAuth = false) {
  const served = await serveSolo(null, undefined, noAuth);
  const lan = await startIntegrationServer({ auth: served.auth, port: 0, log: testLogger(served.logged) });
  onTestFinished(async () => {
    await lan.close();
    await served.http.close();
    expect(served.logged).toEqual([]);
  });
  return { ...served, lanUrl: `http://127.0.0.1:${lan.port}` };
}

type Recorded = Readonly<{
  link?: string;
  request?: { method: string; path: string; headers: Record<string, string>; json?: unknown; raw?: string };
  status?: number;
  headers?: Record<string, string>;
  body?: unknown;
  message?: { type: string };
}>;

export const readRecording = (name: string): Recorded[] =>
  readFileSync(new URL(`recordings/${name}.jsonl`, import.meta.url), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Recorded);
