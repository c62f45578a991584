/** Collects what only Spoolman clients see of the records in a Spoolman export: numbers and extra fields. */
import { fileMessage } from '../contract/file-issues.ts';
import { vendorOf } from '../domain/filaments/spoolman-ids.ts';
import type { Spool } from '../domain/model.ts';
import { parseValue } from '../domain/spoolman/extra-fields.ts';
import { MAX_RECORDS } from '../domain/spoolman/imports.ts';
import { ExtraValues, type FieldEntity, MAX_EXTRA_FIELDS } from '../domain/spoolman/schema.ts';
import type { Id } from '../domain/text.ts';
import { formatPath, type JsonPlanBuilder } from './json-plan.ts';
import type { SpoolmanSpool } from './spoolman-file.ts';

type Given = SpoolmanSpool['extra'];
type Values = Readonly<Spool['spoolman']['extra']>;

/** A client that has reported on spool 42 or described it would go on meaning that spool. */
const isKnownToClients = ({ spoolman }: Spool) => spoolman.lastUsedAt !== null || spoolman.extra.length > 0;

export class SpoolmanExtras {
  readonly #builder: JsonPlanBuilder;
  readonly #spools: Readonly<{ id: Id; extra: Values; number?: number }>[] = [];
  readonly #filaments: Readonly<{ id: Id; extra: Values; vendorExtra: Values }>[] = [];
  /** The fields that the shop is going to have. */
  readonly #keys = new Map<FieldEntity, Set<string>>();
  readonly #holders: ReadonlyMap<number, Spool>;

  constructor(builder: JsonPlanBuilder) {
    this.#builder = builder;
    this.#holders = new Map(
      [...builder.dryRun.shop.spools.values()].map((spool) => [spool.spoolman.id, spool]),
    );
  }

  /** Call it once the spool is in the dry run's shop. */
  addSpool(path: string, id: Id, given: SpoolmanSpool): void {
    const spool = this.#builder.dryRun.shop.spools.get(id);
    if (spool === undefined) return;
    const extra = this.#missing(path, 'spool', given.extra, spool.spoolman.extra);
    const number = Number(given.id);
    const holder = this.#holders.get(number);
    const isRenumbered = spool.spoolman.id !== number;
    const swaps = isRenumbered && holder !== undefined && ![holder, spool].some(isKnownToClients);
    const params = { number: given.id, spare: String(spool.spoolman.id) };
    if (swaps)
      this.#builder.warnings.push({ path, ...fileMessage('numberSwapped', { ...params, id: holder.id }) });
    else if (isRenumbered && Number.isInteger(number))
      this.#builder.warnings.push({ path, ...fileMessage('numberInUse', params) });
    if (swaps || extra.length > 0) this.#spools.push({ id, extra, ...(swaps && { number }) });
  }

  addFilament(path: string, id: Id, given: Given, ofVendor: Given): void {
    const { filaments, vendors } = this.#builder.dryRun.shop;
    const filament = filaments.get(id);
    if (filament === undefined) return;
    const vendor = vendorOf(filament, (key) => vendors.get(key));
    const extra = this.#missing(path, 'filament', given, filament.spoolman.extra);
    const vendorExtra = vendor ? this.#missing(`${path}.vendor`, 'vendor', ofVendor, vendor.extra) : [];
    if (extra.length + vendorExtra.length > 0) this.#filaments.push({ id, extra, vendorExtra });
  }

  /** One command serves many records, so that a file of 900 spools still fits one import. */
  finish(): void {
    const records = [...this.#spools, ...this.#filaments];
    while (this.#spools.length + this.#filaments.length > 0) {
      const spools = this.#spools.splice(0, MAX_RECORDS);
      const filaments = this.#filaments.splice(0, MAX_RECORDS);
      this.#builder.tryAll('', [{ type: 'settings.importSpoolman', spools, filaments }]);
    }
    this.#builder.markChanged(records.map(({ id }) => id));
  }

  /** The values that the record lacks. One that cannot be stored gets a warning. */
  #missing(path: string, entity: FieldEntity, given: Given, own: Values): Values {
    const defined = this.#builder.dryRun.shop.extraFields.get(entity)?.fields ?? [];
    const keys = this.#keys.get(entity) ?? new Set(defined.map(({ key }) => key));
    this.#keys.set(entity, keys);
    return Object.entries(given ?? {}).flatMap(([key, text]) => {
      if (!text || text === 'null' || own.some((value) => value.key === key)) return [];
      // A spreadsheet may have dropped the quotes of a text.
      const value = parseValue(text) === undefined ? JSON.stringify(text) : text;
      const values =
        keys.has(key) || keys.size < MAX_EXTRA_FIELDS
          ? ExtraValues.safeParse([{ key, value }]).data
          : undefined;
      if (values) keys.add(key);
      else
        this.#builder.warnings.push({
          path: `${path}.${formatPath(['extra', key])}`,
          ...fileMessage('extraLeftOut', { max: MAX_EXTRA_FIELDS }),
        });
      return values ?? [];
    });
  }
}
