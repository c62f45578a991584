/** Compares PrintRaft's records with what the machines did. Each function returns what is wrong. */
import type { Job, Order, Part, Print, Spool } from '#shared/domain/model.ts';
import type { StockEntry } from '#shared/domain/parts/schema.ts';
import { isUndoneStart } from '#shared/domain/prints/lookup.ts';
import { usageBySpool } from '#shared/domain/prints/usage.ts';
import { MANIFESTS } from '#shared/drivers/manifests.ts';
import { lacks } from '#shared/drivers/manifest.ts';
import { sum, sumBy } from '#shared/lib/arrays.ts';
import type { Run } from '../../printers/simulator/printer.ts';
import { type Article, ARTICLES, type Design, largestPlateOf } from './catalogue.ts';
import type { Client } from './client.ts';
import { articleOf, designOf, type Farm, partsIn, reelOf, SPOOL_MG, toMg } from './farm.ts';
import { quantityOf, type Sale } from './sales.ts';

/** As shares of the plate's weight. */
const TOLERANCE = {
  /** A whole plate from the spools that it began with can only be out by rounding. */
  whole: 0.001,
  /** A printer may give the place of a stop or a run-out only as one of the file's 40 layers. */
  interrupted: 0.025,
};

export type Books = Awaited<ReturnType<typeof readBooks>>;

export const readBooks = async (client: Client) => ({
  prints: await client.list<Print>('prints'),
  jobs: await client.list<Job>('jobs'),
  orders: await client.list<Order>('orders'),
  parts: await client.list<Part>('parts'),
  spools: await client.list<Spool>('spools'),
});

/** Each run, with the prints that claim it. */
const pair = (farm: Farm, { prints }: Books) =>
  farm.machines.flatMap(({ id, printer }) => {
    const own = prints.filter((print) => print.printer === id);
    return printer.history.map((run) => ({
      run,
      label: `${run.file.name} on ${id}`,
      claims: own.filter(({ attempt }) => attempt?.fileName === run.file.name),
    }));
  });

export function checkStarts(farm: Farm, books: Books, fileIds: ReadonlyMap<Design, string>): string[] {
  const problems: string[] = [];
  for (const { id, printer, series } of farm.machines) {
    const names = printer.starts.map(({ name }) => name);
    for (const name of names.filter((candidate, n) => names.indexOf(candidate) < n))
      problems.push(`${id} was told twice to start ${name}`);
    for (const run of printer.history)
      if (designOf(run)?.series !== series) problems.push(`${run.file.name} is no file for ${id}`);
  }
  const pairs = pair(farm, books);
  for (const { run, label, claims } of pairs) {
    const design = designOf(run);
    const print = claims[0];
    if (claims.length !== 1) problems.push(`${label} has ${claims.length} prints`);
    if (!design || !print) continue;
    if (print.fileId !== fileIds.get(design)) problems.push(`${label} is not the file of ${print.id}`);
    if (print.outcome === 'running' || (print.outcome === 'done') !== (run.state === 'done'))
      problems.push(`${label} was ${run.state}, but ${print.id} is ${print.outcome}`);
    if (!articleOf(run))
      problems.push(
        `${label} fed from ${run.usage.map((use) => reelOf(use).id).join()}, which is another filament`,
      );
  }
  const claimed = new Set(pairs.flatMap(({ claims }) => claims));
  // A start that was called off stays in the history, without time or filament.
  for (const print of books.prints)
    if (!claimed.has(print) && !isUndoneStart(print))
      problems.push(`${print.id} is ${print.outcome}, but ${print.printer} never ran it`);
  return problems;
}

/** How many of the entries' parts have exactly the article's colours. */
const countOf = (entries: readonly StockEntry[], { filaments }: Article) =>
  sumBy(
    entries.filter(
      ({ colours }) =>
        filaments.every((filament) =>
          colours.some(({ colour, hex }) => colour === filament.colour || hex === filament.hex),
        ) &&
        colours.every(({ colour, hex }) =>
          filaments.some((filament) => colour === filament.colour || hex === filament.hex),
        ),
    ),
    'quantity',
  );

export function checkParts(farm: Farm, books: Books, sales: readonly Sale[]): string[] {
  const problems: string[] = [];
  const pairs = pair(farm, books);
  for (const { id, lines } of sales)
    for (const [position, { article, quantity }] of lines.entries()) {
      const order = books.orders.find((candidate) => candidate.id === id);
      const item = order?.items[position];
      const { shipped = [], jobs = [] } = item ?? {};
      const runs = pairs
        .filter(({ claims }) => jobs.some((id) => id === claims[0]?.job))
        .map(({ run }) => run);
      const made = partsIn(runs, article);
      const counted = sumBy(books.jobs, (job) => (jobs.includes(job.id) ? job.goodParts : 0));
      const isRight =
        item?.part === article.part && countOf(shipped, article) === quantity && counted === made;
      if (!isRight || made - quantity >= largestPlateOf(article) || order?.state !== 'delivered')
        problems.push(
          `${id} wanted ${quantity} ${article.part}, ${made} were made, and it has ${JSON.stringify(item)}`,
        );
    }
  let shelved = 0;
  for (const article of ARTICLES) {
    const stock = books.parts.find(({ id }) => id === article.part)?.stock ?? [];
    const left = partsIn(farm.runs, article) - quantityOf(sales, article);
    shelved += left;
    if (countOf(stock, article) !== left)
      problems.push(`${left} ${article.part} are on the shelf, but the stock is ${JSON.stringify(stock)}`);
  }
  const stocked = sumBy(
    books.parts.flatMap(({ stock }) => stock),
    'quantity',
  );
  if (stocked !== shelved) problems.push(`${shelved} parts are on the shelf, but ${stocked} are in stock`);
  return problems;
}

const takenMg = ({ usage }: Run, reel: string) =>
  sum(usage.filter((use) => reelOf(use).id === reel).map(({ mm }) => toMg(mm)));

const chargedMg = (print: Print, reel: string) =>
  sum(
    usageBySpool(print)
      .filter(({ spool }) => spool === reel)
      .map(({ usedMg }) => usedMg),
  );

function toleranceMg(run: Run): number {
  const design = designOf(run);
  const isWhole = run.state === 'done' && run.usage.length === design?.filaments.length;
  return (design?.plateMg ?? 0) * (isWhole ? TOLERANCE.whole : TOLERANCE.interrupted);
}

/** Also returns the grams that left all spools, and the largest error of one. */
export function checkGrams(farm: Farm, books: Books) {
  const problems: string[] = [];
  for (const { run, label, claims } of pair(farm, books))
    for (const print of claims) {
      const reels = [
        ...run.usage.map((use) => reelOf(use).id),
        ...usageBySpool(print).map(({ spool }) => spool),
      ];
      for (const reel of new Set(reels)) {
        const taken = Math.round(takenMg(run, reel));
        const charged = chargedMg(print, reel);
        if (Math.abs(taken - charged) > toleranceMg(run))
          problems.push(
            `${label} (${run.state}) took ${taken} mg from ${reel}, but ${print.id} charged ${charged}`,
          );
      }
    }
  let usedMg = 0;
  let worstMg = 0;
  for (const [reel, { remainingMm }] of farm.reels) {
    const runs = farm.runs.filter((run) => takenMg(run, reel) > 0);
    const taken = Math.round(sum(runs.map((run) => takenMg(run, reel))));
    const { remainingMg = NaN, reservedMg } = books.spools.find(({ id }) => id === reel) ?? {};
    // A run-out empties the reel, and whoever changes it says so.
    const isEmpty = remainingMm === 0 && remainingMg === 0;
    const errorMg = isEmpty ? 0 : Math.abs(SPOOL_MG - remainingMg - taken);
    if (!(errorMg <= sum(runs.map(toleranceMg))) || reservedMg !== 0)
      problems.push(`${reel} lost ${taken} mg, but has ${remainingMg} left and ${reservedMg} reserved`);
    usedMg = usedMg + taken;
    worstMg = Math.max(worstMg, errorMg);
  }
  return { problems, usedMg, worstMg };
}

/** The uploads on printers that can delete them. `printed` says whether the printer ran the file. */
export const leftoverUploads = (farm: Farm) =>
  farm.machines
    .filter(({ series }) => !lacks(MANIFESTS[series.kind], 'deletion'))
    .flatMap(({ id, printer }) =>
      [...printer.files.keys()].map((name) => ({
        label: `${name} on ${id}`,
        printed: printer.history.some(({ file }) => file.name === name),
      })),
    );
