import { UsageError } from '../../platform/flags.ts';

const DEFAULT_GB = 20;

/** Returns how many bytes of library files this workstation fetches in the background. Throws UsageError. */
export function resolveFileQuota(env: NodeJS.ProcessEnv = process.env): number {
  const text = env['PRINTRAFT_FILE_QUOTA_GB'] ?? '';
  if (text === '') return DEFAULT_GB * 1e9;
  if (/^\d+(\.\d+)?$/.test(text)) return Number(text) * 1e9;
  throw new UsageError('PRINTRAFT_FILE_QUOTA_GB must be a number of gigabytes, such as 20 or 0.5.');
}
