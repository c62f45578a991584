/** Imports a store's export of products without a person: only what has exactly one part of its name. */
import { fileMessage } from '../../contract/file-issues.ts';
import type { FileNote, FileRow, ImportOptions, OrderPreset } from '../../contract/import-export.ts';
import { titleOf } from '../../domain/catalogue/title.ts';
import { variantName } from '../../domain/catalogue/variants.ts';
import type { State } from '../../domain/model.ts';
import { settingsOf } from '../../domain/settings/schema.ts';
import { DryRun } from '../dry-run.ts';
import type { FileContent } from '../table.ts';
import { batchLimiter } from './batch.ts';
import { listingCommands } from './commands.ts';
import { lacksSku, type Match, matchListings } from './match.ts';
import { readListings } from './read.ts';

/** The sizes without a part. Their first order asks. */
const openSizes = ({ listing, sizes }: Match): FileNote[] =>
  sizes
    .filter(({ suggested }) => suggested.length === 0)
    .map((size) => {
      const name = `${titleOf(listing.title)} ${variantName(size)}`.trim();
      return fileMessage(size.candidates.length > 1 ? 'listingManyParts' : 'listingNoPart', { name });
    });

export function* listingSteps(
  preset: OrderPreset,
  content: FileContent,
  state: State,
  options: ImportOptions,
) {
  const settings = settingsOf(state);
  const read = yield* readListings(preset, content, settings, options);
  const listings = read.listings.map((listing) =>
    options.prices ? { ...listing, currency: null } : listing,
  );
  const dryRun = new DryRun(state);
  const commandFor = listingCommands(state);
  const fits = batchLimiter();
  const creates: (FileRow & Readonly<{ generated: boolean }>)[] = [];
  const changes: FileRow[] = [];
  const same: FileRow[] = [];
  const foreign = listings.find(
    ({ currency }) => currency !== null && currency !== settings.currency,
  )?.currency;
  const warnings: FileNote[] = foreign ? [fileMessage('listingCurrency', { currency: foreign })] : [];
  let left = 0;
  for (const match of matchListings(state, listings, true)) {
    yield;
    const { listing, product, problem, sizes } = match;
    const { line } = listing;
    const warn = (...notes: FileNote[]) => warnings.push(...notes.map((note) => ({ line, ...note })));
    const name = titleOf(listing.title);
    if (problem) {
      warn(fileMessage('listingSkipped', { name, problem }));
      continue;
    }
    warn(...openSizes(match));
    const outcome = commandFor(
      match,
      sizes.map(({ suggested }) => suggested),
    );
    if (typeof outcome === 'string') {
      if (product) same.push({ line, id: product.id });
    } else if (fits(outcome)) {
      const result = dryRun.try(outcome);
      if (!result.ok) warn(...result.errors.map(({ issue }) => issue));
      else if (product) changes.push({ line, id: product.id });
      else creates.push({ line, id: result.id, generated: true });
      if (result.ok && !product && lacksSku(listing)) warn(fileMessage('listingNoSku', { name }));
    } else left += 1;
  }
  const { commands } = dryRun;
  const rows = { creates, changes, same, errors: read.errors, warnings, columns: [] };
  return { ...rows, preset, commands, ...(left > 0 && { left }), overflow: null };
}
