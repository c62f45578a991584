/**
 * Plans the import of a file of orders. Rows with the same order number make one order, which is created once. A later
 * import changes only what was refunded. If any row has an error, there are no commands.
 */
import { type FileMessage, fileMessage, type SkipReason } from '../../contract/file-issues.ts';
import type { FileColumn, ImportOptions, OrderPreset } from '../../contract/import-export.ts';
import type { Order, State } from '../../domain/model.ts';
import { findByExternalId, isIgnored, shopsExternalId } from '../../domain/orders/lookup.ts';
import { liveOrArchived } from '../../domain/state/archives.ts';
import { hasUnknownSku, isActive, isOrdered, soldUnits } from '../../domain/orders/schema.ts';
import { linePriceOf } from '../../domain/orders/price.ts';
import { settingsOf } from '../../domain/settings/schema.ts';
import { Draft } from '../../domain/state/draft.ts';
import { customerName } from '../../domain/stores/customer.ts';
import { missingRefunds } from '../../domain/stores/price.ts';
import { configure, optionContext } from '../../domain/catalogue/configure.ts';
import { bySku } from '../../domain/state/keys.ts';
import { dueAfter, orderLineOf } from './lines.ts';
import { type Id, sameText } from '../../domain/text.ts';
import { sumBy } from '../../lib/arrays.ts';
import { compareNatural } from '../../lib/strings.ts';
import { DryRun, type DryRunError } from '../dry-run.ts';
import {
  type CreatedRow,
  type ImportPlan,
  inLineOrder,
  type PlannedRow,
  rowError,
} from '../import-planner.ts';
import { overflowPlan } from '../plan.ts';
import type { LineError } from '../sheets/read.ts';
import type { Fields, TableLayout } from '../sheets/sheet.ts';
import { type FileContent, headerOf } from '../table.ts';
import {
  detectPreset,
  isOwnExport,
  presetLayout,
  withOptionColumns,
  type OrderRow,
  OTHER_INPUTS,
} from './layouts.ts';
import { type Origin, paymentIn, priceInputs } from './price.ts';
import { type FileOrder, type OrderFileRow, readOrders } from './read.ts';
import { firstOf, skipReasons } from './statuses.ts';

type Options = ImportOptions & Readonly<{ limits: Readonly<{ commands: number; rows: number }> }>;

/** Yields often, so that other work can run. */
export function* orderSteps(
  content: FileContent,
  shop: State,
  { limits, ...options }: Options,
): Generator<undefined, ImportPlan & Readonly<{ preset?: OrderPreset }>> {
  const preset = detectPreset(headerOf(content));
  if (preset === 'etsySummary') {
    const error = { line: 1, column: null, character: 1, ...fileMessage('etsySummary') };
    return { ...overflowPlan(0), overflow: null, errors: [error] };
  }
  const layout = preset ? presetLayout(preset) : withOptionColumns(shop.products.values());
  const read = yield* readOrders(layout, content, {
    ...options,
    timeZone: settingsOf(shop).timeZone,
    maxRows: limits.rows,
  });
  if (read === null) return overflowPlan(limits.rows);
  const origin = preset ?? (isOwnExport(headerOf(content)) ? 'own' : undefined);
  const planner = new OrderPlanner(layout, origin, new DryRun(shop));
  // An order with a bad row is incomplete, so anything said about it would mislead.
  const orders = read.errors.length > 0 ? [] : preset ? oldestFirst(read.orders) : read.orders;
  const fitting = yield* rowsThatFit(planner, orders, limits.commands);
  if (fitting !== null) return overflowPlan(fitting);
  let planned = 0;
  for (const order of orders) {
    planner.plan(order);
    if (planner.size > limits.commands) return overflowPlan(planned);
    planned += order.rows.length;
    yield;
  }
  const plan = planner.result(read.errors, read.columns);
  return { ...plan, warnings: [...read.warnings, ...plan.warnings], ...(preset && { preset }) };
}

/** Counts the rows of the first `limit` new orders, without trying any. Null if there are no more than that. */
function* rowsThatFit(planner: OrderPlanner, orders: readonly FileOrder[], limit: number) {
  let rows = 0;
  let added = 0;
  for (const order of orders.length > limit ? orders : []) {
    if (planner.isNew(order) && ++added > limit) return rows;
    rows += order.rows.length;
    yield;
  }
  return null;
}

/** Shops export the newest order first, but the oldest should get the stock and lead the queue. */
const oldestFirst = (orders: readonly FileOrder[]) =>
  orders.toSorted((a, b) => compareNatural(a.number, b.number));

/** The field of a row that each input of `order.create` comes from, if its name differs. */
const SOURCE_FIELDS: Readonly<Record<string, keyof OrderRow>> = {
  externalId: 'order',
  name: 'item',
  colour: 'lineColour',
  values: 'variations',
};

/** Takes each of `OTHER_INPUTS` from the first of an order's rows that has a value. */
function otherInputsOf(rows: readonly Fields[]): Fields {
  const firstValue = (field: string) => rows.find((row) => (row[field] ?? '') !== '')?.[field];
  return Object.fromEntries(OTHER_INPUTS.map(({ field }) => [field, firstValue(field)]));
}

class OrderPlanner {
  readonly #layout: TableLayout;
  readonly #origin: Origin;
  readonly #preset: OrderPreset | undefined;
  readonly #dryRun: DryRun;
  readonly #creates: CreatedRow[] = [];
  readonly #changes: PlannedRow[] = [];
  readonly #same: PlannedRow[] = [];
  readonly #errors: LineError[] = [];
  readonly #warnings: LineError[] = [];
  /** The warnings about shipped orders. They are listed last, because a year's export has thousands. */
  readonly #shipped: LineError[] = [];
  /** Warnings that are given once for the whole file. */
  readonly #said = new Set<string>();

  constructor(layout: TableLayout, origin: Origin, dryRun: DryRun) {
    this.#layout = layout;
    this.#origin = origin;
    this.#preset = origin === 'own' ? undefined : origin;
    this.#dryRun = dryRun;
  }

  get size(): number {
    return this.#dryRun.commands.length;
  }

  /** Returns a function that says why one of the order's rows is left out, or null if it is wanted. */
  #skipReasonsOf({ rows }: FileOrder) {
    const draft = new Draft(this.#dryRun.shop);
    const byStatus = skipReasons(
      rows.map(({ given }) => given),
      this.#preset,
    );
    return (row: OrderRow): SkipReason | null =>
      byStatus(row) ?? (isIgnored(draft, orderLineOf(draft, row, this.#preset).sku) ? 'ignored' : null);
  }

  isNew(order: FileOrder): boolean {
    const reasonOf = this.#skipReasonsOf(order);
    return order.rows.some(({ given }) => reasonOf(given) === null) && this.#find(order) === undefined;
  }

  plan(order: FileOrder): void {
    const { number, rows } = order;
    const reasonOf = this.#skipReasonsOf(order);
    const wanted = rows.filter(({ given }) => reasonOf(given) === null);
    const existing = this.#find(order);
    if (existing !== undefined) this.#followRefund(order, existing);
    if (wanted.length === 0) {
      const reasons = rows.flatMap(({ given }) => reasonOf(given) ?? []);
      this.#skip(order, reasons.find((reason) => reason !== 'notPhysical') ?? 'notPhysical', existing);
    } else if (existing !== undefined) this.#compare(order, wanted, existing);
    else {
      for (const row of rows) {
        const reason = reasonOf(row.given);
        if (reason !== null) this.#warn(row, null, fileMessage('lineSkipped', { number, reason }));
      }
      this.#create(order, wanted);
    }
  }

  /** A connected store is more up to date than a file. An older file never takes a refund back. */
  #followRefund({ rows }: FileOrder, existing: Order): void {
    const { id, source, shipments } = existing;
    const isFollowed = source === null && (isOrdered(existing) || shipments.length > 0);
    const refunds = isFollowed ? this.#laterRefunds(rows, existing) : [];
    const results = refunds.map(({ line, cents }) =>
      this.#dryRun.try({ type: 'order.refund', id, line: line ?? undefined, cents }),
    );
    (results.some(({ ok }) => ok) ? this.#changes : this.#same).push({ line: rows[0].line, id });
  }

  /** Each row stands for the next line with its SKU, and without a price of its own it has that line's. */
  #laterRefunds(rows: readonly OrderFileRow[], order: Order) {
    const draft = new Draft(this.#dryRun.shop);
    const unpaired = Map.groupBy(order.lines, ({ sku, name }) => bySku(sku ?? name));
    const lines = rows.map(({ given }) =>
      unpaired.get(bySku(orderLineOf(draft, given, this.#preset).sku))?.shift(),
    );
    const keys = new Map(lines.map((line, position) => [line, String(position)]));
    const priced = rows.map(({ given }, position) => ({
      ...given,
      priceCents: given.priceCents ?? lines[position]?.priceCents ?? undefined,
    }));
    const keyed = order.lines.map((line) => ({ ...line, storeKey: keys.get(line) }));
    return missingRefunds({ ...order, lines: keyed }, paymentIn(priced, this.#origin));
  }

  /** A plain file shares its numbers with the REST API and with our own export. */
  #externalId(order: FileOrder): string {
    const { shop } = this.#dryRun;
    const { number } = order;
    if (this.#preset !== undefined) return shopsExternalId(shop, `${this.#preset}:${number}`);
    // Our export lists a submitter's order too.
    const namesake = findByExternalId(shop, number);
    return namesake && !sameText(namesake.customer, this.#customerOf(order))
      ? shopsExternalId(shop, number)
      : number;
  }

  #find(order: FileOrder): Order | undefined {
    const { shop } = this.#dryRun;
    const found = findByExternalId(shop, this.#externalId(order));
    if (found !== undefined) return found;
    // Our export gives an order without an external id its own id as the number.
    const own = this.#preset === undefined ? liveOrArchived(shop, 'orders', order.number) : undefined;
    return own?.externalId === null ? own : undefined;
  }

  #skip({ number, rows: [first] }: FileOrder, reason: SkipReason, existing: Order | undefined): void {
    if (existing !== undefined && !isActive(existing)) return;
    const message = fileMessage('orderSkipped', { number, reason, ...(existing && { id: existing.id }) });
    const list = reason === 'shipped' && existing === undefined ? this.#shipped : this.#warnings;
    list.push(rowError(this.#layout, first, null, message));
  }

  /** The order may have been edited since, or a second shop may have used the same number. */
  #compare(order: FileOrder, wanted: readonly OrderFileRow[], existing: Order): void {
    const quantity = sumBy(wanted, ({ given }) => given.quantity ?? 0);
    const isSame =
      sameText(existing.customer, this.#customerOf(order)) &&
      (!isActive(existing) ||
        [sumBy(existing.lines, 'quantity'), sumBy(existing.lines, soldUnits)].includes(quantity));
    const params = { number: order.number, id: existing.id };
    if (!isSame) this.#warn(order.rows[0], null, fileMessage('orderDiffers', params));
    else if (existing.state === 'cancelled')
      this.#warn(order.rows[0], null, fileMessage('orderCancelled', params));
  }

  #customerOf({ number, rows }: FileOrder): string {
    const values = rows.map(({ given }) => given);
    const fullName = [firstOf(values, 'customer'), firstOf(values, 'lastName')].join(' ');
    return customerName(fullName, firstOf(values, 'recipient')) || number;
  }

  #create(order: FileOrder, wanted: readonly OrderFileRow[]): void {
    const { shop } = this.#dryRun;
    const values = order.rows.map(({ given }) => given);
    const externalId = this.#externalId(order);
    const draft = new Draft(shop);
    const ordered = values.map((row) => orderLineOf(draft, row, this.#preset));
    // A percentage needs the price that the line is going to get.
    const priced = values.map((row, position) => {
      const [product] = draft.find('products', bySku(ordered[position]?.sku ?? ''));
      return { ...row, priceCents: row.priceCents ?? product?.priceCents ?? undefined };
    });
    const isWanted = new Set(wanted);
    const positions = order.rows.flatMap((row, position) => (isWanted.has(row) ? position : []));
    const prices = priceInputs(priced, new Set(positions), this.#origin);
    const result = this.#dryRun.try({
      ...otherInputsOf(values),
      ...prices.order,
      type: 'order.create',
      externalId,
      customer: this.#customerOf(order),
      dueAt:
        firstOf(values, 'dueAt') ?? (this.#preset && dueAfter(firstOf(values, 'placedAt'), settingsOf(shop))),
      note: firstOf(values, 'note'),
      lines: wanted.map(({ given }, n) => ({
        ...ordered[positions[n] ?? 0],
        ...(given.priceCents !== undefined && { priceCents: prices.lines[n]?.priceCents }),
        discountCents: prices.lines[n]?.discountCents,
        ...(given.lineColour !== undefined && { colour: given.lineColour }),
      })),
    });
    if (!result.ok) {
      for (const error of result.errors) this.#report(order, wanted, error);
      return;
    }
    this.#creates.push({ line: order.rows[0].line, id: result.id, generated: true });
    this.#refundNew(order, wanted, result.id, prices);
    this.#warnOfOrder(order, values);
    for (const [n, line] of shop.orders.get(result.id)?.lines.entries() ?? []) {
      const row = wanted[n];
      if (row === undefined || !hasUnknownSku(line)) continue;
      const [product] = new Draft(shop).find('products', bySku(line.sku));
      if (product === undefined) this.#warnOnce(row, null, fileMessage('unknownSku', { sku: line.sku }));
      else if (configure(optionContext(shop), product, line).unknown.length > 0)
        this.#warnOnce(row, null, fileMessage('unknownValue', { name: product.name }));
    }
  }

  #refundNew(
    order: FileOrder,
    wanted: readonly OrderFileRow[],
    id: Id,
    prices: ReturnType<typeof priceInputs>,
  ): void {
    const lines = this.#dryRun.shop.orders.get(id)?.lines ?? [];
    // Taking the tax out can leave a line's refund a cent above its price. That cent is for the whole order.
    const onLines = lines.map((line, n) => ({
      line: line.id,
      cents: Math.min(
        prices.lines[n]?.refundedCents ?? 0,
        line.priceCents === null ? Infinity : linePriceOf(line),
      ),
    }));
    const excess = sumBy(prices.lines, 'refundedCents') - sumBy(onLines, 'cents');
    const refunds = [...onLines, { cents: prices.refundedCents + excess }];
    for (const refund of refunds.filter(({ cents }) => cents > 0)) {
      const result = this.#dryRun.try({ type: 'order.refund', id, ...refund });
      for (const error of result.ok ? [] : result.errors)
        this.#report(order, wanted, { ...error, path: ['refundedCents'] });
    }
  }

  #report({ rows }: FileOrder, wanted: readonly OrderFileRow[], { path, issue }: DryRunError): void {
    const name = (path[0] === 'lines' ? path[2] : path[0]) ?? null;
    const field = SOURCE_FIELDS[name ?? ''] ?? name;
    const row =
      path[0] === 'lines' ? wanted[Number(path[1])] : rows.find(({ given }) => field && field in given);
    this.#errors.push(rowError(this.#layout, row ?? rows[0], field, issue));
  }

  #warnOfOrder({ number, rows: [first] }: FileOrder, values: readonly OrderRow[]): void {
    const currency = firstOf(values, 'currency')?.toUpperCase() ?? '';
    if (/^[A-Z]{3}$/.test(currency) && currency !== settingsOf(this.#dryRun.shop).currency)
      this.#warnOnce(first, 'currency', fileMessage('otherCurrency', { currency }));
    if (firstOf(values, 'payment') === 'partlyRefunded')
      this.#warn(first, 'payment', fileMessage('partlyRefunded', { number }));
    if (firstOf(values, 'message')) this.#warn(first, 'message', fileMessage('buyerMessage', { number }));
  }

  #warn(row: OrderFileRow, field: keyof OrderRow | null, message: FileMessage): void {
    this.#warnings.push(rowError(this.#layout, row, field, message));
  }

  #warnOnce(row: OrderFileRow, field: keyof OrderRow | null, message: FileMessage): void {
    if (!this.#said.has(message.message)) this.#warn(row, field, message);
    this.#said.add(message.message);
  }

  result(readErrors: readonly LineError[], columns: readonly FileColumn[]): ImportPlan {
    const errors = inLineOrder([...readErrors, ...this.#errors]);
    return {
      creates: this.#creates,
      changes: this.#changes,
      same: this.#same,
      errors,
      columns,
      overflow: null,
      commands: errors.length > 0 ? [] : this.#dryRun.commands,
      warnings: [...inLineOrder(this.#warnings), ...inLineOrder(this.#shipped)],
    };
  }
}
