/**
 * Plans the import of a file of orders. Rows with the same order number make one order, which is created once. A later
 * import changes only what was refunded or withheld. If any row has an error, there are no commands.
 */
import { type FileMessage, fileMessage, type SkipReason } from '../../contract/file-issues.ts';
import {
  type FileColumn,
  type ImportOptions,
  MAX_LISTED,
  type OrderPreset,
} from '../../contract/import-export.ts';
import type { Order, State } from '../../domain/model.ts';
import { isIgnoredSku } from '../../domain/orders/lookup.ts';
import { hasUnknownSku, isActive, isOrdered, soldUnits } from '../../domain/orders/schema.ts';
import { linePriceOf } from '../../domain/orders/price.ts';
import { settingsOf } from '../../domain/settings/schema.ts';
import { configure, optionContext, optionContextIn } from '../../domain/catalogue/configure.ts';
import { termsOf } from '../../domain/catalogue/variants.ts';
import { Draft } from '../../domain/state/draft.ts';
import { missingRefunds } from '../../domain/stores/price.ts';
import { isWithheld } from '../../domain/catalogue/option-schema.ts';
import { bySku } from '../../domain/state/keys.ts';
import { customerOf, identify, type Identity } from './identity.ts';
import { dueAfter, orderLineOf } from './lines.ts';
import { type Id, sameText } from '../../domain/text.ts';
import { sumBy } from '../../lib/arrays.ts';
import { MAX_ERRORS } from '../limits.ts';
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
import { completedLines } from './withheld.ts';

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
  const read = yield* readOrders(layout, content, settingsOf(shop), { ...options, maxRows: limits.rows });
  if (read === null) return overflowPlan(limits.rows);
  const origin = preset ?? (isOwnExport(headerOf(content)) ? 'own' : undefined);
  const planner = new OrderPlanner(layout, origin, new DryRun(shop), options.cancelled);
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
  const plan = planner.result(
    read.errors.length > 0 ? read.errors : strayCancellations(orders, options.cancelled),
    read.columns,
  );
  return {
    ...plan,
    warnings: unprintedFirst([...read.warnings, ...plan.warnings]),
    ...(preset && { preset }),
  };
}

/** With `1001` for the file's `#1001`, the order that was meant would be printed. */
function strayCancellations(orders: readonly FileOrder[], cancelled: readonly string[] = []): LineError[] {
  const stray = new Set(cancelled).difference(new Set(orders.map(({ number }) => number)));
  return [...stray].slice(0, MAX_ERRORS).map((number) => ({
    line: 1,
    column: null,
    character: 1,
    ...fileMessage('nothingToCancel', { number }),
  }));
}

/** A long list is cut off, so it starts with the rows that are neither printed nor shipped. */
function unprintedFirst(warnings: readonly LineError[]): readonly LineError[] {
  const isUnprinted = ({ reason }: LineError) =>
    reason?.code === 'orderSkipped' || reason?.code === 'lineSkipped'
      ? reason.params.reason !== 'shipped'
      : reason?.code === 'lineMissing' || reason?.code === 'orderCancelled';
  return warnings.length <= MAX_LISTED
    ? warnings
    : warnings.toSorted((a, b) => Number(isUnprinted(b)) - Number(isUnprinted(a)));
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
  readonly #cancelled: ReadonlySet<string>;
  readonly #creates: CreatedRow[] = [];
  readonly #changes: PlannedRow[] = [];
  readonly #same: PlannedRow[] = [];
  readonly #errors: LineError[] = [];
  readonly #warnings: LineError[] = [];
  /** The warnings about shipped orders. They are listed last, because a year's export has thousands. */
  readonly #shipped: LineError[] = [];
  /** Warnings that are given once for the whole file. */
  readonly #said = new Set<string>();

  /** @param cancelled the numbers of the orders that a person has unticked */
  constructor(layout: TableLayout, origin: Origin, dryRun: DryRun, cancelled: readonly string[] = []) {
    this.#cancelled = new Set(cancelled);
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
      byStatus(row) ?? (isIgnoredSku(draft, orderLineOf(draft, row, this.#preset).sku) ? 'ignored' : null);
  }

  isNew(order: FileOrder): boolean {
    const reasonOf = this.#skipReasonsOf(order);
    return (
      order.rows.some(({ given }) => reasonOf(given) === null) &&
      !identify(this.#dryRun.shop, order, this.#preset).existing
    );
  }

  plan(order: FileOrder): void {
    const { number, rows } = order;
    const reasonOf = this.#skipReasonsOf(order);
    const wanted = rows.filter(({ given }) => reasonOf(given) === null);
    const identity = identify(this.#dryRun.shop, order, this.#preset);
    const { existing } = identity;
    if (existing !== undefined) {
      const hasChanged = [this.#followRefund(order, existing), this.#fillIn(wanted, existing)].includes(true);
      (hasChanged ? this.#changes : this.#same).push({ line: rows[0].line, id: existing.id });
    }
    if (wanted.length === 0) {
      const reasons = rows.flatMap(({ given }) => reasonOf(given) ?? []);
      this.#skip(order, reasons.find((reason) => reason !== 'notPhysical') ?? 'notPhysical', existing);
    } else if (existing !== undefined) this.#compare(order, wanted, existing);
    else {
      for (const row of rows) {
        const reason = reasonOf(row.given);
        if (reason !== null) this.#warn(row, null, fileMessage('lineSkipped', { number, reason }));
      }
      this.#create(order, wanted, identity);
    }
  }

  /** A connected store is more up to date than a file. An older file never takes a refund back. */
  #followRefund({ rows }: FileOrder, existing: Order): boolean {
    const { id, source, shipments } = existing;
    const isFollowed = source === null && (isOrdered(existing) || shipments.length > 0);
    const refunds = isFollowed ? this.#laterRefunds(rows, existing) : [];
    const results = refunds.map(({ line, cents }) =>
      this.#dryRun.try({ type: 'order.refund', id, line: line ?? undefined, cents }),
    );
    return results.some(({ ok }) => ok);
  }

  #fillIn(wanted: readonly OrderFileRow[], existing: Order): boolean {
    if (!existing.lines.some(({ values }) => values.some(isWithheld))) return false;
    const draft = new Draft(this.#dryRun.shop);
    const rows = wanted.map(({ given }) => orderLineOf(draft, given, this.#preset));
    const lines = completedLines(draft, existing, rows);
    return lines !== null && this.#dryRun.try({ type: 'order.edit', id: existing.id, lines }).ok;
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

  #skip({ number, rows: [first] }: FileOrder, reason: SkipReason, existing: Order | undefined): void {
    if (existing !== undefined && !isActive(existing)) return;
    const message = fileMessage('orderSkipped', { number, reason, ...(existing && { id: existing.id }) });
    const list = reason === 'shipped' && existing === undefined ? this.#shipped : this.#warnings;
    list.push(rowError(this.#layout, first, null, message));
  }

  /** The order may have been edited since, here or in its store. Each row that it lacks is pointed out. */
  #compare(order: FileOrder, wanted: readonly OrderFileRow[], existing: Order): void {
    const params = { number: order.number, id: existing.id };
    if (existing.state === 'cancelled')
      return this.#warn(order.rows[0], null, fileMessage('orderCancelled', params));
    if (this.#cancelled.has(order.number) && isActive(existing))
      return this.#warn(order.rows[0], null, fileMessage('notCancelled', params));
    const quantity = sumBy(wanted, ({ given }) => given.quantity ?? 0);
    const isSame =
      // An Etsy order that an earlier release imported has its buyer's name.
      [customerOf(order, this.#preset), customerOf(order)].some((name) =>
        sameText(existing.customer, name),
      ) &&
      (!isActive(existing) ||
        [sumBy(existing.lines, 'quantity'), sumBy(existing.lines, soldUnits)].includes(quantity));
    const missing = this.#missingRows(wanted, existing);
    for (const row of missing) this.#warn(row, null, fileMessage('lineMissing', params));
    if (!isSame && missing.length === 0) this.#warn(order.rows[0], null, fileMessage('orderDiffers', params));
  }

  /** The rows that ask for more of an item than the order has. A line goes by its SKU or its name. */
  #missingRows(wanted: readonly OrderFileRow[], { lines }: Order): readonly OrderFileRow[] {
    const draft = new Draft(this.#dryRun.shop);
    const stock = lines.map(({ sku, name, quantity }) => ({
      keys: [bySku(sku ?? name), bySku(name)],
      quantity,
    }));
    const byKey = Map.groupBy(
      stock.flatMap((line) => line.keys.map((key) => ({ key, line }))),
      ({ key }) => key,
    );
    return wanted.filter(({ given }) => {
      const { sku, name = sku } = orderLineOf(draft, given, this.#preset);
      let lacking = given.quantity ?? 0;
      for (const { line } of byKey.get(bySku(sku)) ?? byKey.get(bySku(name)) ?? []) {
        const units = Math.min(lacking, line.quantity);
        line.quantity -= units;
        lacking -= units;
      }
      return lacking > 0;
    });
  }

  #create(order: FileOrder, wanted: readonly OrderFileRow[], { externalId, lookalike }: Identity): void {
    const { shop } = this.#dryRun;
    const values = order.rows.map(({ given }) => given);
    const draft = new Draft(shop);
    const ordered = values.map((row) => orderLineOf(draft, row, this.#preset));
    // A percentage needs the price that the line is going to get.
    const priced = values.map((row, position) => {
      const line = row.priceCents === undefined ? ordered[position] : undefined;
      const [product] = line ? draft.find('products', bySku(line.sku)) : [];
      if (!line || !product) return row;
      const { choices } = configure(optionContextIn(draft), product, line);
      return { ...row, priceCents: termsOf(product, choices).priceCents ?? undefined };
    });
    const isWanted = new Set(wanted);
    const positions = order.rows.flatMap((row, position) => (isWanted.has(row) ? position : []));
    const prices = priceInputs(priced, new Set(positions), this.#origin);
    const isCancelled = this.#cancelled.has(order.number);
    const placedAt = firstOf(values, 'placedAt');
    const command = {
      ...otherInputsOf(values),
      ...prices.order,
      type: 'order.create' as const,
      externalId,
      storeRef: firstOf(values, 'storeRef'),
      customer: customerOf(order, this.#preset),
      dueAt: firstOf(values, 'dueAt') ?? (this.#preset && dueAfter(placedAt, settingsOf(shop))),
      note: firstOf(values, 'note'),
      lines: wanted.map(({ given }, n) => ({
        ...ordered[positions[n] ?? 0],
        ...(given.priceCents !== undefined && { priceCents: prices.lines[n]?.priceCents }),
        discountCents: prices.lines[n]?.discountCents,
        ...(given.lineColour !== undefined && { colour: given.lineColour }),
      })),
    };
    // A later command names the order, and must not reach one that someone else adds in the meantime.
    const isNamed = isCancelled || [prices, ...prices.lines].some(({ refundedCents }) => refundedCents > 0);
    const result = this.#dryRun.try(command, isNamed);
    if (!result.ok) {
      for (const error of result.errors) this.#report(order, wanted, error);
      return;
    }
    const {
      number,
      rows: [first],
    } = order;
    this.#creates.push({ line: first.line, id: result.id, generated: true, number });
    // It is kept, so that the next file does not bring it back.
    if (isCancelled) {
      const cancellation = this.#dryRun.try({ type: 'order.cancel', id: result.id });
      for (const error of cancellation.ok ? [] : cancellation.errors) this.#report(order, wanted, error);
      return;
    }
    if (lookalike) this.#warn(first, null, fileMessage('numberTaken', { number, id: lookalike.id }));
    if (placedAt === null) this.#warn(first, 'placedAt', fileMessage('noDueDate', { number }));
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
