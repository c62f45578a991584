/** Chooses the Electron runtime for desktop tests. All side effects are injected. */
import { join } from 'node:path';

/** A failing effect rejects, and its message is shown to the user. */
export type ElectronEffects = Readonly<{
  platform: NodeJS.Platform;
  env: Readonly<Record<string, string | undefined>>;
  /** The project's root. */
  root: string;
  exists: (path: string) => boolean;
  /** Runs a tool that unpacks Electron into `directory`. Idempotent. */
  unpack: (program: string, directory: string) => Promise<void>;
}>;

/** Electron or a display is unavailable. The message gives the cause and the fix. */
export class NoDesktopError extends Error {
  override readonly name = 'NoDesktopError';
}

/** Relative paths of the executable and resources in an unpacked Electron. */
export function electronPaths(
  platform: NodeJS.Platform,
): Readonly<{ executable: string; resources: string }> {
  if (platform === 'win32') return { executable: 'electron.exe', resources: 'resources' };
  if (platform !== 'darwin') return { executable: 'electron', resources: 'resources' };
  const contents = join('Electron.app', 'Contents');
  return { executable: join(contents, 'MacOS', 'Electron'), resources: join(contents, 'Resources') };
}

/**
 * Returns the directory of an unpacked Electron. Tries ELECTRON_DIST, the npm package's download, then
 * `../shared/tools/get-electron` if it exists. Rejects with NoDesktopError.
 */
export async function chooseElectron(effects: ElectronEffects): Promise<string> {
  const { env, root, platform, exists, unpack } = effects;
  const { executable } = electronPaths(platform);
  const hasElectron = (directory: string) => exists(join(directory, executable));

  const override = env.ELECTRON_DIST;
  if (override !== undefined && override !== '') {
    // Never fall back from an explicit choice.
    if (hasElectron(override)) return override;
    throw new NoDesktopError(`ELECTRON_DIST is set to ${override}, which contains no ${executable}.`);
  }
  const packageDist = join(root, 'node_modules', 'electron', 'dist');
  if (hasElectron(packageDist)) return packageDist;

  const program = join(root, '..', 'shared', 'tools', 'get-electron');
  if (platform === 'linux' && exists(program)) {
    const directory = join(root, '.electron', 'runtime');
    try {
      await unpack(program, directory);
    } catch (cause) {
      const reason = cause instanceof Error ? cause.message : String(cause);
      throw new NoDesktopError(`${program} failed to unpack Electron (${reason}).`, { cause });
    }
    if (hasElectron(directory)) return directory;
    throw new NoDesktopError(`${program} left no ${executable} in ${directory}.`);
  }
  throw new NoDesktopError(
    'Electron was not found. Run npx install-electron, or set ELECTRON_DIST to an unpacked Electron.',
  );
}
