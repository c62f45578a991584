import type { Archive, State } from '#shared/domain/model.ts';
import type { Fields } from './fixtures.ts';

type Model = Readonly<{ TABLES: readonly string[]; ARCHIVES: readonly string[] }>;

/**
 * Copies every record of a shop, by table or archive.
 * @param model `shared/domain/model.ts` of the build that the shop is from
 */
export function recordsOf(shop: State, { TABLES, ARCHIVES }: Model): Record<string, Fields[]> {
  const rows = (table: string) => [...(Reflect.get(shop, table) as Map<string, Fields>).values()];
  const archived = (name: string) => {
    const archive = Reflect.get(shop.archive, name) as Archive<Fields>;
    return Array.from({ length: archive.length }, (_, position) => archive.at(position));
  };
  const lists = [
    ...TABLES.map((table) => [table, rows(table)]),
    ...ARCHIVES.map((name) => [`archive.${name}`, archived(name)]),
  ];
  return JSON.parse(JSON.stringify(Object.fromEntries(lists))) as Record<string, Fields[]>;
}
