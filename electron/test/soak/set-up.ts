/** Enters the farm into an empty shop. */
import type { SingleInput } from '#shared/domain/commands.ts';
import { distinctBy } from '#shared/lib/arrays.ts';
import { DENSITY } from '../../cli/demo/farm/slicer.ts';
import { ARTICLES, type Design, DESIGNS, STOCKED } from './catalogue.ts';
import type { Client } from './client.ts';
import { type Farm, type Reel, SPOOL_MG } from './farm.ts';

export const recordReel = ({ id, filament }: Reel): SingleInput => ({
  type: 'spool.create',
  id,
  filament: { id: filament.id },
  totalMg: SPOOL_MG,
  remainingMg: SPOOL_MG,
});

/** Returns each design's id in the library. */
export async function setUpShop(client: Client, farm: Farm): Promise<Map<Design, string>> {
  const uploads = DESIGNS.map(async (design) => {
    const path = `files?name=${encodeURIComponent(design.name)}`;
    return [design, (await client.require<{ id: string }>('POST', path, design.content)).id] as const;
  });
  const fileIds = new Map(await Promise.all(uploads));
  const commands: SingleInput[] = [
    { type: 'settings.edit', staffedHours: [], hourlyRateCents: 40 },
    ...STOCKED.map((filament): SingleInput => ({
      type: 'filament.create',
      ...filament,
      densityMgPerCm3: DENSITY * 1000,
      reorderBelowMg: 14 * SPOOL_MG,
    })),
    ...[...farm.reels.values()].map(recordReel),
    ...farm.machines.flatMap(({ id, series: { maker, model, slots }, printer }): SingleInput[] => [
      { type: 'printer.create', id, maker, model, slots, nozzlesUm: [400], autoDispatch: true },
      ...printer.slots.flatMap((reel, n): SingleInput[] =>
        reel ? [{ type: 'spool.move', id: (reel as Reel).id, printer: id, slot: n + 1 }] : [],
      ),
    ]),
    ...distinctBy(ARTICLES, ({ part }) => part).flatMap(({ part, designs, sku }): SingleInput[] => {
      // Their quantities are left to the labels in the files.
      const plates = designs.map((design) => ({ fileId: fileIds.get(design) ?? '' }));
      const colours = ARTICLES.flatMap((article) => (article.part === part ? (article.colour ?? []) : []));
      const product = { name: part, priceCents: 500, colours, parts: [{ part, quantity: 1 }] };
      return [
        { type: 'part.create', id: part, name: part, plates },
        ...(sku ? [{ type: 'product.create' as const, sku, ...product }] : []),
      ];
    }),
  ];
  await client.require('POST', 'commands', { type: 'batch', commands });
  await Promise.all(
    farm.machines.map(({ id, series: { kind }, url, secret, identity: serial }) =>
      client.require('PUT', `printers/${id}/connection`, { kind, url, secret, serial }),
    ),
  );
  return fileIds;
}
