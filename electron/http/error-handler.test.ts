import { PassThrough } from 'node:stream';
import { finished } from 'node:stream/promises';
import { expect, it } from 'vitest';
import { testLogger } from '../platform/logging/testing/test-logger.ts';
import { toHttpError } from './error-handler.ts';

it('logs server errors but not client aborts', async () => {
  const logged: string[] = [];
  const log = testLogger(logged);
  const aborted = await finished(new PassThrough().destroy()).catch((cause: unknown) => cause);
  toHttpError(aborted, false, () => true, log);
  expect(logged).toEqual([]);
  expect(toHttpError(new TypeError('a fault'), false, () => true, log).status).toBe(500);
  expect(logged).toHaveLength(1);
});
