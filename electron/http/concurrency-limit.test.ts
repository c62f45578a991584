import { expect, it } from 'vitest';
import { ADMIN, SUBMITTER } from '#shared/domain/testing/people.ts';
import { createConcurrencyLimit } from './concurrency-limit.ts';

const REFUSAL = 'The limit of 3 uploads at a time has been reached. Try again shortly.';

it('keeps a share for each person while another holds every slot', () => {
  const limit = createConcurrencyLimit({ of: 'uploads', max: 3, share: 2 });
  for (let n = 0; n < 3; n += 1) limit.acquire(SUBMITTER);
  expect(() => limit.acquire(SUBMITTER)).toThrow(REFUSAL);
  for (let n = 0; n < 2; n += 1) limit.acquire(ADMIN);
  expect(() => limit.acquire(ADMIN)).toThrow(REFUSAL);
});

it('releases each slot only once', () => {
  const limit = createConcurrencyLimit({ of: 'uploads', max: 3, share: 0 });
  const [release] = [1, 2, 3].map(() => limit.acquire(ADMIN));
  release?.();
  release?.();
  limit.acquire(ADMIN);
  expect(() => limit.acquire(SUBMITTER)).toThrow(REFUSAL);
});
