/** The released formats, which every later build opens. */
import { FORMAT } from '#shared/contract/format.ts';
import list from './readers/releases.json' with { type: 'json' };

/** `sha256` is the checksum of the compressed reader. */
export type Release = Readonly<{ format: number; commit: string; sha256: string }>;

/** Oldest first. */
export const RELEASES: readonly Release[] = list;

/** The build copies `readers/` next to its scripts. */
export const readerFile = ({ format }: Release): URL => new URL(`readers/${format}.cjs.br`, import.meta.url);

/** Returns the release whose data has this format and needs converting, if there is one. */
export const earlierRelease = (format: number): Release | undefined =>
  RELEASES.find((release) => release.format === format && format < FORMAT);

/** The first two releases numbered their backups separately: 6 and 10 stood for formats 8 and 12. */
export const releaseOfBackup = (format: number): Release | undefined =>
  format > 12 ? earlierRelease(format) : earlierRelease({ 6: 8, 10: 12 }[format] ?? 0);
