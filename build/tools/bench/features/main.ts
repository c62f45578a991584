/** `npm run bench -- features`. Results go to stdout and progress to stderr. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { cp, mkdir, rename, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { Command, Option } from 'commander';
import { errorMessage } from '#shared/contract/error-message.ts';
import { FEATURES } from './features.ts';
import { type Figures, settle } from './measure.ts';
import { runFeatures, START } from './run.ts';
import { fill, SHAPES, type ShopName } from './shops.ts';
import { formatShop } from './table.ts';
import { startWorkstation } from './workstation.ts';

type Options = Readonly<{
  against?: string;
  shops: readonly ShopName[];
  folders?: string;
  profiles?: string;
}>;

/** The folder gets its name only once it is full. */
async function fillFolder(checkout: string, folder: string, shop: ShopName): Promise<void> {
  console.error(`${shop}: filling ${folder}`);
  const unfinished = `${folder}.part`;
  await rm(unfinished, { recursive: true, force: true });
  await mkdir(dirname(folder), { recursive: true });
  {
    await using workstation = await startWorkstation(checkout, unfinished);
    await workstation.api.send('PATCH', '/backups', { enabled: false });
    await fill(workstation.api, SHAPES[shop]);
    await settle(workstation);
  }
  await rename(unfinished, folder);
}

async function run(words: readonly string[], { against, shops, folders, profiles }: Options): Promise<void> {
  const isChosen = (name: string) =>
    words.length === 0 || words.some((word) => name.toLowerCase().includes(word.toLowerCase()));
  const features = FEATURES.filter(({ name }) => isChosen(name));
  if (features.length === 0 && !isChosen(START))
    throw new Error(`The features are:\n${[START, ...FEATURES.map(({ name }) => name)].join('\n')}`);
  const scratch = mkdtempSync(join(tmpdir(), 'printraft-bench-'));
  process.on('exit', () => rmSync(scratch, { recursive: true, force: true, maxRetries: 5 }));

  async function measureCheckout(name: 'this' | 'other', checkout: string, shop: ShopName, folder: string) {
    const directory = join(scratch, `${shop}-${name}`);
    await cp(folder, directory, { recursive: true, filter: (path) => path !== join(folder, 'backups') });
    const results = new Map<string, Figures>();
    const record = (feature: string, figures: Figures) => {
      results.set(feature, figures);
      const times = [figures.cpuMs, figures.stallMs, figures.taskMs ?? []].flat().map(Math.round);
      console.error(`${shop}, ${name}: ${feature}, ${times.join(' / ')} ms`);
    };
    const settings = {
      checkout,
      directory,
      shape: SHAPES[shop],
      mayLack: name === 'other',
      profiles: profiles && resolve(profiles, `${shop}-${name}`),
      record,
    };
    await runFeatures(settings, features, isChosen(START));
    return results;
  }

  if (profiles !== undefined) await mkdir(profiles, { recursive: true });
  const folderOf = (shop: ShopName) => resolve(folders ?? scratch, shop);
  // This checkout can open the other's folder, but not the other way round. npm runs scripts in the package root.
  for (const shop of shops)
    if (!existsSync(folderOf(shop))) await fillFolder(resolve(against ?? '.'), folderOf(shop), shop);
  // All run side by side, so that they meet the same conditions.
  const results = await Promise.all(
    shops.map(async (shop) => {
      const [own, other] = await Promise.all([
        measureCheckout('this', resolve(), shop, folderOf(shop)),
        against === undefined ? undefined : measureCheckout('other', resolve(against), shop, folderOf(shop)),
      ]);
      return { shop, own, other };
    }),
  );
  const usual = results.find(({ shop }) => shop === 'usual')?.own;
  for (const { shop, own, other } of results)
    console.log(`\n${formatShop(shop, own, other, shop === 'usual' ? undefined : usual)}\n`);
}

const program = new Command('npm run bench -- features')
  .description(
    "Measure each feature's CPU time, the event loop's longest stall and each screen's longest task.",
  )
  .argument(
    '[words...]',
    'run only the features whose names contain one of these, such as "screen" or "backup"',
  )
  .option('--against <dir>', 'compare with an earlier built checkout')
  .addOption(
    new Option('--shops <names...>', 'the shops to measure')
      .choices(Object.keys(SHAPES))
      .default(['usual', 'ten']),
  )
  .option('--folders <dir>', 'keep the filled shops here, and reuse them')
  .option('--profiles <dir>', 'save CPU profiles of each feature here, which distorts its figures')
  .action(run);

// Exit explicitly so that the exit handlers kill the workstations and remove their data.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(1));
await program.parseAsync().catch((error: unknown) => program.error(`error: ${errorMessage(error)}`));
