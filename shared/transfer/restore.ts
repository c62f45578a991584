/**
 * Converts a full export to commands for its parts, filaments, printers, spools, open jobs, products and orders, reusing
 * each sheet's import logic. The file may be a shop's only backup, and users cannot repair or split it. So, unlike in a
 * CSV import, a refused record is skipped with a warning, and a large file is restored one batch at a time by
 * importing it repeatedly.
 */
import { liveOrArchived } from '../domain/state/archives.ts';
import { fileMessage } from '../contract/file-issues.ts';
import { MAX_CLOSED_ORDERS } from '../contract/full-export.ts';
import { MAX_CHANGE_BYTES } from '../contract/limits.ts';
import { spoolsOnOrder } from '../domain/buying/to-buy.ts';
import { MAX_BATCH } from '../domain/commands.ts';
import type { JobView, Spool, State } from '../domain/model.ts';
import { settingsOf } from '../domain/settings/schema.ts';
import { canonical } from '../domain/canonical.ts';
import { usedSecondsOf } from '../domain/maintenance/due.ts';
import { viewRecord } from '../domain/jobs/figures.ts';
import type { Task } from '../domain/maintenance/schema.ts';
import { DryRun, type DryRunError } from './dry-run.ts';
import { readExport } from './restore-file.ts';
import { dealLots } from './restore-lots.ts';
import { mayLackOldOrders, type OrderRecord, orderRecords, partId, partRecords } from './restore-orders.ts';
import { SHEETS } from './sheets/index.ts';
import type { UnvalidatedCommand, Fields, Sheet } from './sheets/sheet.ts';
import {
  failedJsonPlan,
  formatPath,
  JsonPlanBuilder,
  type JsonPlan,
  type JsonPlanOptions,
} from './json-plan.ts';

/** Headroom for the commands of one more record. */
const RECORD_HEADROOM = { commands: 5, bytes: 64 * 1024 } as const;

/** Two records with the same id are different records if any of these fields differ. */
const IDENTITY = {
  filaments: ['maker', 'material', 'colour', 'hex', 'diameterUm'],
  printers: ['maker', 'model'],
  spools: ['filament', 'totalMg'],
  jobs: ['file'],
} as const satisfies Readonly<Record<Exclude<Sheet['table'], 'products'>, readonly string[]>>;

type RestoredSheet = Sheet & Readonly<{ table: keyof typeof IDENTITY }>;
/** The products sheet needs the library, which an export lacks. */
const isRestoredByRows = (sheet: Sheet): sheet is RestoredSheet => sheet.table !== 'products';

const encoder = new TextEncoder();

/**
 * Plans a restore incrementally. Existing records are left unchanged. A collision on a filament, printer or
 * spool is an error, because references to it would resolve to the wrong record or to none.
 * @param json the parsed file
 */
export function* restoreSteps(
  json: unknown,
  shop: State,
  { prices }: JsonPlanOptions = {},
): Generator<undefined, JsonPlan> {
  const file = yield* readExport(json);
  if ('errors' in file) return failedJsonPlan(file.errors);
  const planner = new RestorePlanner(shop);
  const { currency: sign } = settingsOf(file);
  const { currency } = settingsOf(shop);
  if (!planner.isNew && file.settings.size > 0 && sign !== currency && prices !== 'confirmed')
    return failedJsonPlan([{ path: 'settings', ...fileMessage('foreignPrice', { sign, currency }) }]);
  const lots = dealLots(file);
  planner.restoreSettings(file);
  for (const record of partRecords(file, shop, lots)) {
    planner.restoreOrderRecord(record);
    yield;
  }
  planner.restorePackaging(file);
  for (const sheet of Object.values<Sheet>(SHEETS).filter(isRestoredByRows))
    for (const row of restoreOrder(sheet, file)) {
      planner.restore(sheet, sheet.table === 'jobs' ? withAwaitedPart(row, file, shop) : row);
      yield;
    }
  planner.restoreSpoolsOnOrder(file);
  yield* planner.restoreExtraFields(file);
  for (const task of file.tasks.values()) {
    planner.restoreTask(task, file);
    yield;
  }
  for (const record of orderRecords(file, shop, lots)) {
    planner.restoreOrderRecord(record);
    yield;
  }
  return planner.plan(file);
}

function restoreOrder(
  { records, rowOf = (record) => record, isFirst = () => false }: Sheet,
  file: State,
): readonly Fields[] {
  // Spools and filaments get their Spoolman numbers again if they are added in that order.
  const numberOf = (row: Fields) => (row as Partial<Spool>).spoolman?.id ?? 0;
  const all = Array.from(records(file, false), (record) => rowOf(record, file)).sort(
    (a, b) => numberOf(a) - numberOf(b),
  );
  return [...all.filter(isFirst), ...all.filter((row) => !isFirst(row))];
}

/** A job whose file is not in the library waits for it with its part. An order gives its own jobs theirs. */
function withAwaitedPart(row: Fields, file: State, shop: State): Fields {
  const { part, order, fileId }: Partial<JobView> = row;
  const isWaiting = part && order === null && !shop.files.has(fileId ?? '');
  return isWaiting ? { ...row, awaitedPart: partId(part, file, shop) } : row;
}

class RestorePlanner {
  readonly #shop: State;
  readonly #builder: JsonPlanBuilder;
  #bytes = 0;
  #remaining = 0;

  constructor(shop: State) {
    this.#shop = shop;
    this.#builder = new JsonPlanBuilder(new DryRun(shop));
  }

  get isNew(): boolean {
    return Object.values<Sheet>(SHEETS).every(({ table }) => this.#shop[table].size === 0);
  }

  /** A shop that is already in use keeps its own settings. A file can restrict access, but never widen it. */
  restoreSettings(file: State): void {
    const current = settingsOf(this.#shop);
    const exported = settingsOf(file);
    const settings = {
      ...exported,
      packaging: current.packaging,
      approvalRequired: exported.approvalRequired || current.approvalRequired,
      approvalWaived: current.approvalWaived,
      dispatchPaused: current.dispatchPaused,
      accessHeld: current.accessHeld,
      printerControl: exported.printerControl && current.printerControl,
      v1Enabled: exported.v1Enabled && current.v1Enabled,
    };
    if (this.isNew && file.settings.size > 0 && canonical(settings) !== canonical(current))
      this.#builder.tryAll('settings', [{ ...settings, type: 'settings.edit' }]);
  }

  /** Call it after the parts, which it names. */
  restorePackaging(file: State): void {
    const { parts } = this.#builder.dryRun.shop;
    const packaging = settingsOf(file).packaging.filter(({ part }) => parts.get(part)?.bought);
    if (this.isNew && packaging.length > 0)
      this.#builder.tryAll('settings', [{ type: 'settings.edit', packaging }]);
  }

  restore(sheet: RestoredSheet, row: Fields): void {
    const { table } = sheet;
    const id = String(row['id']);
    const existing: Fields | undefined = viewRecord(this.#shop, table, liveOrArchived(this.#shop, table, id));
    if (existing === undefined) return this.#addIfItFits(() => this.#add(sheet, id, row));
    const path = formatPath([table, id]);
    if (IDENTITY[table].every((field) => existing[field] === row[field]))
      this.#builder.same.push({ path: table, id });
    else if (table === 'jobs') this.#builder.skip(path, fileMessage('idConflict'));
    else this.#builder.errors.push({ path, ...fileMessage('idConflict') });
  }

  /** Call it after the spools, or they would count as arrived. A filament that the shop had already is left alone. */
  restoreSpoolsOnOrder(file: State): void {
    for (const filament of file.filaments.values()) {
      const { id } = filament;
      const spools = spoolsOnOrder(file, filament);
      if (spools > 0 && !this.#shop.filaments.has(id) && this.#builder.dryRun.shop.filaments.has(id))
        this.#addIfItFits(() => void this.#try([{ type: 'filament.markOrdered', id, spools }]));
    }
  }

  /** Call it after the spools. A record that has extra fields already is left alone. */
  *restoreExtraFields(file: State): Generator<undefined, undefined> {
    for (const table of ['filaments', 'spools'] as const)
      for (const {
        id,
        spoolman: { extra },
      } of file[table].values()) {
        if (extra.length === 0 || this.#builder.dryRun.shop[table].get(id)?.spoolman.extra.length !== 0)
          continue;
        this.#addIfItFits(
          () => void this.#try([{ type: 'settings.importSpoolman', [table]: [{ id, extra }] }]),
        );
        yield;
      }
  }

  /** A task keeps its progress. Its log is history, which is not restored. */
  restoreTask(task: Task, file: State): void {
    const { id } = task;
    const printer = file.printers.get(task.printer);
    if (task.retired || printer?.retired === true) return;
    const existing = this.#shop.tasks.get(id);
    if (existing?.printer === task.printer) {
      this.#builder.same.push({ path: 'tasks', id });
      return;
    }
    this.#create('tasks', id, () => ({
      ...task,
      type: 'task.create',
      usedSeconds: usedSecondsOf(task, printer),
    }));
  }

  /** Restores an order, product or part. It keeps its creation time, which tells it from another with the same id. */
  restoreOrderRecord({ table, record: { id, createdAt }, command }: OrderRecord): void {
    const existing = liveOrArchived(this.#shop, table, id);
    const path = formatPath([table, id]);
    if (existing === undefined) this.#create(table, id, () => command(this.#builder.dryRun.shop));
    else if (existing.createdAt === createdAt) this.#builder.same.push({ path: table, id });
    else if (table === 'orders') this.#builder.skip(path, fileMessage('idConflict'));
    else this.#builder.errors.push({ path, ...fileMessage('idConflict') });
  }

  #create(table: string, id: string, command: () => UnvalidatedCommand): void {
    this.#addIfItFits(() => {
      const refused = this.#try([command()]);
      if (refused === undefined) this.#builder.creates.push({ path: table, id });
      else this.#builder.skip(formatPath([table, id]), refused.issue);
    });
  }

  plan(file: State): JsonPlan {
    const { errors, creates, warnings } = this.#builder;
    if (errors.length > 0) return failedJsonPlan(errors);
    const omissions = [
      fileMessage('noHistory'),
      ...(mayLackOldOrders(file) ? [fileMessage('oldOrders', { max: MAX_CLOSED_ORDERS })] : []),
    ].map((message) => ({ path: '', ...message }));
    return {
      ...this.#builder.plan(),
      warnings: creates.length > 0 ? [...omissions, ...warnings] : warnings,
      ...(this.#remaining > 0 && { left: this.#remaining }),
    };
  }

  #addIfItFits(add: () => void): void {
    const { commands } = this.#builder.dryRun;
    const before = commands.length;
    if (
      before + RECORD_HEADROOM.commands > MAX_BATCH ||
      this.#bytes + RECORD_HEADROOM.bytes > MAX_CHANGE_BYTES
    ) {
      this.#remaining += 1;
      return;
    }
    add();
    for (const command of commands.slice(before))
      this.#bytes += encoder.encode(JSON.stringify(command)).length;
  }

  #add({ table, columns, plan }: Sheet, id: string, row: Fields): void {
    const { dryRun, creates, errors, warnings } = this.#builder;
    const path = formatPath([table, id]);
    const given = columns.filter(({ computed }) => !computed).map(({ field }) => [field, row[field]]);
    // Jobs are created in queue order, so their sort dates are enough to reproduce it.
    if (table === 'jobs') given.push(['orderDueAt', row['orderDueAt']]);
    if (dryRun.shop.parts.has(String(row['awaitedPart']))) given.push(['awaitedPart', row['awaitedPart']]);
    if (table === 'spools') given.push(['weightDoubts', row['weightDoubts']]);
    // The library knows how many a plate makes.
    if (dryRun.shop.files.has(String(row['fileId']))) given.push(['partsPerPlate', undefined]);
    const {
      issues,
      before = [],
      create,
      after,
      deferred,
      warning,
    } = plan(Object.fromEntries(given) as Fields, dryRun.shop);
    if (issues[0] !== undefined) return this.#builder.skip(path, issues[0]);
    const refused = this.#try(create === null ? before : [...before, create]);
    if (table === 'filaments' && refused?.refusal?.code === 'duplicateProduct') {
      errors.push({ path, ...fileMessage('filamentExists', { id: refused.refusal.params.id }) });
      return;
    }
    if (refused !== undefined) return this.#builder.skip(path, refused.issue);
    creates.push({ path: table, id });
    const rest = [...after(id), ...(deferred?.(id) ?? [])];
    for (const notice of [warning, this.#try(rest)?.issue])
      if (notice !== undefined) warnings.push({ path, message: notice.message, reason: notice.reason });
  }

  /** Runs the commands until one fails, and returns its error. */
  #try(commands: readonly UnvalidatedCommand[]): DryRunError | undefined {
    for (const command of commands) {
      const result = this.#builder.dryRun.try(command);
      if (!result.ok) return result.errors[0];
    }
    return undefined;
  }
}
