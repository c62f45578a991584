/** The files that released builds wrote. See README.md in this folder. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { unzipSync } from 'fflate';
import { z } from 'zod';
import { PRIVATE_DIRECTORY_MODE, SECRET_MODE } from '../../platform/files.ts';
import { StoredForm } from './stored-form.ts';

/** The keys of every fixture. They open nothing else. */
export const KEYS = {
  passphrase: 'fixture passphrase',
  admin: { name: 'Ada', password: 'fixture password' },
  printerKey: 'printraft',
  cameraQuery: 'action=snapshot&channel=2',
};

export const Fields = z.record(z.string(), z.unknown());
export type Fields = z.output<typeof Fields>;

/** What a released build said about one of its files. */
export const Recording = z.object({
  commit: z.string(),
  /** When the file was written, in epoch ms. */
  at: z.number(),
  /** An admin's API token. */
  token: z.string().optional(),
  /** The cookie of an admin's browser. */
  cookie: z.string().optional(),
  /** The log index and the records that the file holds, by table. An archive is named like `archive.jobs`. */
  stored: z.object({ index: z.int(), records: z.record(z.string(), z.array(Fields)) }).optional(),
  /** The build's schemas. Only a folder's recording has them. */
  form: StoredForm.optional(),
  /** What the build answered once it had opened the file, by path under `/api/v2`. */
  answers: Fields,
});
export type Recording = z.output<typeof Recording>;

const Kind = z.enum(['folder', 'backup', 'exports']);

/** @param name begins with the kind, as in `backup` or `backup-of-products` */
export function fixturePaths(format: number, name: string) {
  const base = join(import.meta.dirname, `format-${format}`, name);
  return { path: `${base}.zip`, recordingPath: `${base}.json.gz` };
}

export function readFixture(format: number, name: string) {
  const { path, recordingPath } = fixturePaths(format, name);
  const recording = Recording.parse(JSON.parse(gunzipSync(readFileSync(recordingPath)).toString()));
  return { format, name, kind: Kind.parse(name.split('-')[0]), path, ...recording };
}
export type Fixture = ReturnType<typeof readFixture>;

export function readFixtures(): Fixture[] {
  return readdirSync(import.meta.dirname, { recursive: true, encoding: 'utf8' }).flatMap((path) => {
    const [, format, name] = /^format-(\d+).(.+)\.zip$/.exec(path) ?? [];
    return name === undefined ? [] : readFixture(Number(format), name);
  });
}

/** Returns the contents of a ZIP file, by path. */
export const unzip = (path: string) => unzipSync(readFileSync(path));

export function extract(path: string, directory: string): void {
  for (const [name, bytes] of Object.entries(unzip(path))) {
    mkdirSync(dirname(join(directory, name)), { recursive: true, mode: PRIVATE_DIRECTORY_MODE });
    writeFileSync(join(directory, name), bytes, { mode: SECRET_MODE });
  }
}
