/** Plants known credentials in a shop and searches for them. */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { z } from 'zod';
import { shopKeysDir } from '../../node/data-dir/access.ts';
import { listDirectory } from '../../platform/files.ts';
import { fetchAsOwner } from './owner.ts';

/** Texts by name. Binary data is Latin-1. */
export type Texts = Record<string, string>;

export const CANARIES = {
  secret: 'kX9-canary-Secret-7Qw',
  password: 'pL4-canary-Password-2Zr',
  pin: '90417358',
};

/** Sends a JSON request to `/api/v2` as the owner. A string body is sent as is. */
export const sendAsOwner = (
  origin: string,
  method: string,
  path: string,
  body: unknown,
  headers: Texts = {},
) =>
  fetchAsOwner(`${origin}/api/v2${path}`, {
    method,
    headers: { 'content-type': 'application/json', ...headers },
    body: typeof body === 'string' ? body : JSON.stringify(body),
  });

function encodings(text: string): readonly string[] {
  const bytes = Buffer.from(text, 'latin1');
  // Inside a longer base64 string, a value can start at any of three offsets.
  const aligned = [0, 1, 2].map((start) =>
    bytes.subarray(start, bytes.length - ((bytes.length - start) % 3)),
  );
  return [
    text,
    bytes.toString('hex'),
    bytes.join(','),
    Buffer.from(text, 'utf16le').toString('latin1'),
    ...aligned.flatMap((part) => [part.toString('base64'), part.toString('base64url')]),
  ];
}

/** Returns "NAME in PLACE" for each canary that appears in a common encoding. */
export const findLeaks = (canaries: Texts, places: Texts): string[] =>
  Object.entries(canaries).flatMap(([name, canary]) =>
    Object.entries(places)
      .filter(([, text]) => encodings(canary).some((form) => text.includes(form)))
      .map(([place]) => `${name} in ${place}`),
  );

/** Reads every file of stopped workstations, and the compressed archives inside snapshots. */
export async function readFiles(root: string): Promise<Texts> {
  const files: Texts = {};
  for (const entry of await readdir(root, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue;
    const path = join(entry.parentPath, entry.name);
    const text = await readFile(path, 'latin1');
    files[path] = text;
    for (const { 1: bytes = '', index } of text.matchAll(/^\["segment",.*"bytes":"([^"]+)"/gm))
      files[`${path}, archive at ${index}`] = inflateRawSync(Buffer.from(bytes, 'base64')).toString('latin1');
  }
  return files;
}

/** Extracts the hashes and ciphertexts from logs and snapshots. Each name starts with the field's. */
export function privateValues(files: Texts): Texts {
  const found = Object.values(files).flatMap((text) => [
    ...text.matchAll(/"(passwordHash|pinHash|tokenHash|ciphertext)\\*":\\*"([^"\\]+)/g),
  ]);
  return Object.fromEntries(found.map(([, field = '', value = '']) => [`${field} ${value}`, value]));
}

const KeyFile = z.object({ keychain: z.boolean(), key: z.string() });

/** Reads the only shop key in a data directory. Null if there is none yet. */
export async function readKeyFile(directory: string): Promise<z.output<typeof KeyFile> | null> {
  const keys = shopKeysDir(directory);
  const name = (await listDirectory(keys)).find((file) => file.endsWith('.json'));
  return name === undefined ? null : KeyFile.parse(JSON.parse(await readFile(join(keys, name), 'utf8')));
}
