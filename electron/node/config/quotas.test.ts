import { expect, it } from 'vitest';
import { resolveQuotas } from './quotas.ts';

const quota = (text?: string) => resolveQuotas({ PRINTRAFT_FILE_QUOTA_GB: text }).files;

it('reads the quota in gigabytes', () => {
  expect([undefined, '', '0', '0.5'].map(quota)).toEqual([20e9, 20e9, 0, 5e8]);
  for (const text of ['-1', '5 GB']) expect(() => quota(text)).toThrow(/must be a number of gigabytes/);
});
