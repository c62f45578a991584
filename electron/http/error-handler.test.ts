import { PassThrough } from 'node:stream';
import { finished } from 'node:stream/promises';
import { expect, it, vi } from 'vitest';
import { refusedFor } from './error-handler.ts';

it('the log is told of what failed here, and not of somebody who hung up', async () => {
  const log = vi.fn();
  const hungUp = await finished(new PassThrough().destroy()).catch((cause: unknown) => cause);
  refusedFor(hungUp, false, () => true, log);
  expect(log).not.toHaveBeenCalled();
  expect(refusedFor(new TypeError('a fault'), false, () => true, log).status).toBe(500);
  expect(log).toHaveBeenCalledOnce();
});
