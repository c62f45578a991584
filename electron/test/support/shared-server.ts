import { afterAll, beforeEach, onTestFinished } from 'vitest';
import { removeFiles, serveSolo, type TestServer } from './http.ts';
import { createSolo } from './solo.ts';

/**
 * Serves all tests of a file, each with a new, empty workstation, since registering the routes takes longer than most
 * tests. The server does not watch those workstations, so a test of events or revocations needs `serveSolo`.
 */
export async function shareServer(): Promise<TestServer> {
  let solo = createSolo();
  const current = new Proxy(solo, { get: (_first, key): unknown => Reflect.get(solo, key) });
  const served = await serveSolo(null, undefined, true, current);
  afterAll(served.http.close);
  beforeEach(() => {
    solo = createSolo();
    served.logged.length = 0;
    onTestFinished(() => removeFiles(solo));
  });
  return {
    ...served,
    get solo() {
      return solo;
    },
  };
}
