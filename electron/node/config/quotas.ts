import { UsageError } from '../../platform/flags.ts';

/** Disk quotas in bytes: for the library files that this workstation fetches in the background, and for its photos. */
export type Quotas = Readonly<{ files: number; photos: number }>;

/** Throws UsageError. */
export function resolveQuotas(env: NodeJS.ProcessEnv = process.env): Quotas {
  const read = (name: string, defaultGb: number) => {
    const text = env[name] ?? '';
    if (text === '') return defaultGb * 1e9;
    if (/^\d+(\.\d+)?$/.test(text)) return Number(text) * 1e9;
    throw new UsageError(`${name} must be a number of gigabytes, such as 20 or 0.5.`);
  };
  return { files: read('PRINTRAFT_FILE_QUOTA_GB', 20), photos: read('PRINTRAFT_PHOTO_QUOTA_GB', 1) };
}
