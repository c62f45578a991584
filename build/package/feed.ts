/** Writes the signed manifest of an update feed. See docs/development/releasing.md#the-update-feed. */
import { createHash, type KeyObject } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { readdir, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import {
  MANIFEST_FILE,
  type Package,
  type PackageType,
  signManifest,
} from '#electron/desktop/updates/manifest.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import { debVersion } from './deb-files.ts';

const TYPES: Partial<Record<string, PackageType>> = {
  exe: 'nsis',
  zip: 'mac',
  AppImage: 'appImage',
  deb: 'deb',
  rpm: 'rpm',
};
/** Each package format has its own names for them. */
const ARCHITECTURES: Partial<Record<string, string>> = {
  x64: 'x64',
  amd64: 'x64',
  x86_64: 'x64',
  arm64: 'arm64',
  aarch64: 'arm64',
};

/** Recognises electron-builder's `artifactName`, and the name that `makeDeb` gives. */
function identify(file: string, version: string): Pick<Package, 'type' | 'arch'> | null {
  const prefix = [`PrintRaft-${version}-`, `printraft_${debVersion(version)}_`].find((candidate) =>
    file.startsWith(candidate),
  );
  if (prefix === undefined) return null;
  const [, name = '', extension = ''] =
    /^(?:(?:linux|win|mac)-)?(\w+)\.(\w+)$/.exec(file.slice(prefix.length)) ?? [];
  const type = TYPES[extension];
  const arch = ARCHITECTURES[name];
  return type && arch ? { type, arch } : null;
}

async function describePackage(folder: string, file: string, version: string): Promise<Package[]> {
  const target = identify(file, version);
  if (target === null) return [];
  const path = join(folder, file);
  const hash = createHash('sha512');
  await pipeline(createReadStream(path), hash);
  return [{ ...target, file, sizeBytes: (await stat(path)).size, sha512: hash.digest('base64') }];
}

/** Offers the packages of `version` in `folder` for `days`, and returns them. Rejects if there are none. */
export async function signFeed(
  folder: string,
  { version, days, key }: Readonly<{ version: string; days: number; key: KeyObject }>,
): Promise<readonly Package[]> {
  const files = (await readdir(folder)).sort();
  const packages = (await Promise.all(files.map((file) => describePackage(folder, file, version)))).flat();
  if (packages.length === 0) throw new Error(`${folder} has no package of version ${version}.`);
  const now = Date.now();
  const signedAt = new Date(now).toISOString();
  const expiresAt = new Date(now + days * DAY_MS).toISOString();
  await writeFile(join(folder, MANIFEST_FILE), signManifest({ version, signedAt, expiresAt, packages }, key));
  return packages;
}
