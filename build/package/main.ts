/** `npm run dist`: packages the built app with electron-builder. See docs/development/releasing.md. */
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Command, InvalidArgumentError, Option } from 'commander';
import { build } from 'electron-builder';
import { parsePublicKey } from '#electron/desktop/updates/manifest.ts';
import manifest from '../../package.json' with { type: 'json' };
import { errorMessage } from '#shared/contract/error-message.ts';
import { makeDeb } from './deb.ts';
import { firewallVariables } from './firewall.ts';
import { findLocalElectron } from './local-electron.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));

/** `true` selects the targets in electron-builder.yml. */
type Targets = string[] | true | undefined;
type Options = Readonly<{
  linux: Targets;
  win: Targets;
  mac: Targets;
  deb?: true;
  feed?: string;
  updateKey?: string;
  output: string;
}>;

function parseFeed(url: string): string {
  if (URL.canParse(url) && new URL(url).protocol === 'https:') return url;
  throw new InvalidArgumentError('Use an https:// URL.');
}

/** An empty key, as from a variable that is not set, means none. */
function parseUpdateKey(text: string): string {
  if (text === '' || parsePublicKey(text) !== null) return text;
  throw new InvalidArgumentError('Use the output of `npm run release -- sign public-key`.');
}

/** A local Electron fits only this machine. The Windows and macOS packages cover two architectures. */
async function localElectronConfig({ linux, win, mac }: Options) {
  const namesArchitecture = Array.isArray(linux) && linux.some((target) => target.includes(':'));
  if (process.platform !== 'linux' || win || mac || namesArchitecture) return {};
  const electron = await findLocalElectron(ROOT);
  if (electron === null) return {};
  const pinned = manifest.devDependencies.electron;
  if (electron.version !== pinned) {
    console.error(
      `Packaging Electron ${electron.version} instead of ${pinned}: for testing only, do not distribute.`,
    );
  }
  return { electronDist: electron.directory, electronVersion: electron.version };
}

async function dist(options: Options): Promise<void> {
  const { deb, feed, updateKey } = options;
  if (!updateKey) console.error('Without --update-key, these packages cannot update themselves.');
  if (deb && process.platform !== 'linux') throw new Error('--deb requires Linux and dpkg-deb.');
  const output = resolve(options.output);
  const list = (targets: Targets) => (targets === true ? [] : targets);
  // electron-builder resolves the hooks and fpm's arguments against the working directory.
  process.chdir(ROOT);
  Object.assign(process.env, firewallVariables());
  await build({
    linux: deb ? ['dir'] : list(options.linux),
    win: list(options.win),
    mac: list(options.mac),
    // The release workflow uploads the packages, after it has started them.
    publish: 'never',
    config: {
      directories: { output },
      ...(updateKey && { extraMetadata: { updateKey } }),
      // GitHub's servers, like most object stores, reject a request for several ranges.
      ...(feed !== undefined && {
        publish: { provider: 'generic', url: feed, useMultipleRangeRequest: false },
      }),
      ...(await localElectronConfig(options)),
    },
  });
  if (!deb) return;
  const unpacked = process.arch === 'x64' ? 'linux-unpacked' : `linux-${process.arch}-unpacked`;
  console.log(await makeDeb({ app: join(output, unpacked), root: ROOT, output }));
}

const program = new Command('npm run dist --')
  .description(
    "Builds this system's packages, or the given ones. A target may name an architecture: deb:arm64.",
  )
  .option('--linux [targets...]', 'AppImage, deb, rpm or dir')
  .option('--win [targets...]', 'nsis or dir')
  .option('--mac [targets...]', 'dmg, zip or dir')
  .addOption(
    new Option('--deb', 'a Debian package, built with dpkg-deb alone').conflicts(['linux', 'win', 'mac']),
  )
  .option('--feed <url>', 'where the app looks for updates', parseFeed)
  .option('--update-key <key>', 'the public key that updates must be signed with', parseUpdateKey)
  .option('--output <folder>', 'where to put the packages', join(ROOT, 'dist', 'packages'))
  .action(dist);

await program.parseAsync().catch((cause: unknown) => program.error(`dist: ${errorMessage(cause)}`));
