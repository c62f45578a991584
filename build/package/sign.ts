/**
 * `npm run release -- sign`: signs an update feed with the key in UPDATE_SIGNING_KEY.
 * See docs/development/releasing.md#the-update-feed.
 */
import { createPrivateKey, type KeyObject } from 'node:crypto';
import { Command, InvalidArgumentError } from 'commander';
import { formatPublicKey } from '#electron/desktop/updates/manifest.ts';
import manifest from '../../package.json' with { type: 'json' };
import { errorMessage } from '#shared/contract/error-message.ts';
import { signFeed } from './feed.ts';

function readKey(): KeyObject {
  const pem = process.env['UPDATE_SIGNING_KEY'] ?? '';
  const key = pem.includes('PRIVATE KEY') ? createPrivateKey(pem) : null;
  if (key?.asymmetricKeyType === 'ed25519') return key;
  throw new Error('Set UPDATE_SIGNING_KEY to the output of `openssl genpkey -algorithm ed25519`.');
}

function parseDays(text: string): number {
  if (/^[1-9]\d{0,2}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Use a number from 1 to 999.');
}

const program = new Command('npm run release -- sign');
program
  .command('public-key')
  .description('Prints the key for `npm run dist -- --update-key`.')
  .action(() => console.log(formatPublicKey(readKey())));
program
  .command('feed <folder>')
  .description('Offers one version in the folder, and withdraws any other.')
  .option('--release <version>', 'the version to offer', manifest.version)
  .option('--days <n>', 'how long the offer is valid', parseDays, 180)
  .action(async (folder: string, { release, days }: Readonly<{ release: string; days: number }>) => {
    const packages = await signFeed(folder, { version: release, days, key: readKey() });
    for (const { file } of packages) console.log(file);
  });

await program.parseAsync().catch((cause: unknown) => program.error(`sign: ${errorMessage(cause)}`));
