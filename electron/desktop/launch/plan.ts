/** Decides whether `npm start` opens a window or runs headless. Pure. */
import { outputText } from './output-text.ts';

/** Result of looking for the Electron executable. */
export type FoundElectron =
  | Readonly<{ kind: 'installed'; program: string }>
  /** It has yet to be downloaded into `directory`. */
  | Readonly<{ kind: 'fetchable'; directory: string; program: string }>
  /** ELECTRON_OVERRIDE_DIST_PATH does not contain the executable. */
  | Readonly<{ kind: 'badOverride'; directory: string; program: string }>;

export type LaunchEnvironment = Readonly<{
  platform: NodeJS.Platform;
  env: Readonly<Record<string, string | undefined>>;
  electron: FoundElectron;
}>;

export type LaunchPlan =
  | Readonly<{ kind: 'open'; program: string }>
  | Readonly<{ kind: 'fetch'; directory: string; program: string }>
  /** `reason` has no final full stop. */
  | Readonly<{ kind: 'headless'; reason: string }>;

/** Never downloads Electron if there is no display. */
export function planLaunch({ platform, env, electron }: LaunchEnvironment): LaunchPlan {
  const isSet = (name: string) => (env[name] ?? '') !== '';
  // macOS and Windows do not use these variables; a login session there has a display.
  const mayHaveDisplay = platform === 'darwin' || platform === 'win32';
  if (!mayHaveDisplay && !isSet('DISPLAY') && !isSet('WAYLAND_DISPLAY')) {
    return { kind: 'headless', reason: outputText.noDisplay };
  }
  switch (electron.kind) {
    case 'installed':
      return { kind: 'open', program: electron.program };
    case 'fetchable':
      return { ...electron, kind: 'fetch' };
    case 'badOverride':
      return { kind: 'headless', reason: outputText.badOverride(electron.directory, electron.program) };
  }
}

export type AppArguments = Readonly<{
  /** The folder of the checkout or the installed package. `scheme` is the built `scheme.cjs`. */
  root: string;
  scheme: string;
  isRoot: boolean;
  /** The flags that the user passed. */
  userArgs: readonly string[];
}>;

/** Builds Electron's arguments. `-r` only works in first position. */
export function appArguments({ root, scheme, isRoot, userArgs }: AppArguments): readonly string[] {
  // Chromium's sandbox does not work as root.
  return ['-r', scheme, ...(isRoot ? ['--no-sandbox'] : []), root, ...userArgs];
}
