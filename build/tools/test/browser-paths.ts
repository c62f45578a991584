/** Usual install locations of Chromium-based browsers. Pure. */
import { posix, win32 } from 'node:path';

export type Machine = Readonly<{
  platform: NodeJS.Platform;
  env: Readonly<Partial<Record<string, string>>>;
  home: string;
}>;

const LINUX_NAMES = [
  // Debian's headless build opens a page in a seventh of the CPU time.
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'microsoft-edge',
  'microsoft-edge-stable',
];
const MAC_NAMES = ['Google Chrome', 'Chromium', 'Microsoft Edge'];
const WINDOWS_PATHS = [
  'Google\\Chrome\\Application\\chrome.exe',
  'Chromium\\Application\\chrome.exe',
  'Microsoft\\Edge\\Application\\msedge.exe',
];

/** Returns possible browser paths, most likely first. Does not check that they exist. */
export function candidatePaths({ platform, env, home }: Machine): readonly string[] {
  switch (platform) {
    case 'darwin':
      return MAC_NAMES.flatMap((name) =>
        ['/Applications', posix.join(home, 'Applications')].map((folder) =>
          posix.join(folder, `${name}.app`, 'Contents', 'MacOS', name),
        ),
      );
    case 'win32': {
      const roots = [env.ProgramFiles, env['ProgramFiles(x86)'], env.LOCALAPPDATA].filter(isNonEmpty);
      return WINDOWS_PATHS.flatMap((path) => roots.map((root) => win32.join(root, path)));
    }
    default: {
      const folders = [...(env.PATH ?? '').split(':').filter(isNonEmpty), '/snap/bin'];
      return LINUX_NAMES.flatMap((name) => folders.map((folder) => posix.join(folder, name)));
    }
  }
}

function isNonEmpty(text: string | undefined): text is string {
  return text !== undefined && text !== '';
}
