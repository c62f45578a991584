/** Parses the arguments of `npm run dist`. Pure. */

export type DistPlan = Readonly<{
  /** Arguments passed through to electron-builder. */
  forwardedArgs: readonly string[];
  /** Whether to build a Debian package from the unpacked app. */
  deb: boolean;
  /** Overrides the output directory in electron-builder.yml. */
  output: string | null;
  /** True if every target matches the host's OS and architecture, so the local Electron can be packaged. */
  matchesHost: boolean;
}>;

/** Invalid command line. The message is shown to the user. */
export class DistUsageError extends Error {
  override readonly name = 'DistUsageError';
}

const PLATFORM_FLAGS: Readonly<Record<string, NodeJS.Platform>> = {
  '--linux': 'linux',
  '-l': 'linux',
  '--win': 'win32',
  '--windows': 'win32',
  '-w': 'win32',
  '--mac': 'darwin',
  '--macos': 'darwin',
  '-m': 'darwin',
  '-o': 'darwin',
};
const ARCH_FLAGS: Readonly<Record<string, string>> = {
  '--x64': 'x64',
  '--arm64': 'arm64',
  '--ia32': 'ia32',
  '--armv7l': 'arm',
  '--universal': 'universal',
};

/** @throws DistUsageError */
export function planDist(
  args: readonly string[],
  host: Readonly<{ platform: NodeJS.Platform; arch: string }>,
): DistPlan {
  const forwardedArgs: string[] = [];
  let deb = false;
  let output: string | null = null;
  for (let n = 0; n < args.length; n += 1) {
    const arg = args[n] ?? '';
    if (arg === '--deb') {
      deb = true;
    } else if (arg === '--output') {
      n += 1;
      const folder = args[n];
      if (folder === undefined || folder.startsWith('-'))
        throw new DistUsageError('--output needs a folder.');
      output = folder;
    } else {
      forwardedArgs.push(arg);
    }
  }
  // A target can also name an architecture, as in `nsis:arm64`.
  const platforms = forwardedArgs.flatMap((arg) => PLATFORM_FLAGS[arg] ?? []);
  const archs = forwardedArgs.flatMap(
    (arg) => ARCH_FLAGS[arg] ?? ARCH_FLAGS[`--${arg.split(':')[1] ?? ''}`] ?? [],
  );
  const matchesHost =
    platforms.every((platform) => platform === host.platform) && archs.every((arch) => arch === host.arch);
  if (deb && forwardedArgs.length > 0)
    throw new DistUsageError('--deb builds for this machine and cannot be combined with other targets.');
  if (deb && host.platform !== 'linux') throw new DistUsageError('--deb requires Linux and dpkg-deb.');
  return { forwardedArgs: deb ? ['--linux', 'dir'] : forwardedArgs, deb, output, matchesHost };
}
