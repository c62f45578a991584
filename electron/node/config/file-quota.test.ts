import { expect, it } from 'vitest';
import { resolveFileQuota } from './file-quota.ts';

const quota = (text?: string) => resolveFileQuota({ PRINTRAFT_FILE_QUOTA_GB: text });

it('reads the quota in gigabytes', () => {
  expect([undefined, '', '0', '0.5'].map(quota)).toEqual([20e9, 20e9, 0, 5e8]);
  for (const text of ['-1', '5 GB']) expect(() => quota(text)).toThrow(/must be a number of gigabytes/);
});
