/** Turns the lines of a command into an order's lines and items. */
import { z } from 'zod';
import { omitUndefined } from '../fields.ts';
import { NO_COST } from '../prints/usage-schema.ts';
import { Count, Parts, Price } from '../quantities.ts';
import type { Refusal } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { sameText } from '../text.ts';
import { DesignInput, findPart, resolveDesign } from './designs.ts';
import { bySku } from '../state/keys.ts';
import {
  designOf,
  hasUnknownSku,
  MAX_ORDER_LINES,
  Name,
  type Order,
  type OrderItem,
  type OrderLine,
  Sku,
} from './schema.ts';

const Line = DesignInput.extend({
  fileId: DesignInput.shape.fileId.nullish(),
  sku: Sku.nullish().meta({ description: 'Instead of `fileId`. An unknown SKU waits for its product.' }),
  quantity: Parts.meta({ description: "Products, or a file's parts. Not plates." }),
  priceCents: Price.nullish().meta({ description: "For one unit. By default, the product's price." }),
  name: Name.optional(),
});
const EditedLine = Line.extend({
  id: Count.optional().meta({ description: 'The line to change. Its omitted fields keep their value.' }),
});
type LineInput = z.output<typeof EditedLine>;

const isGiven = (value: unknown) => value !== undefined && value !== null;
const DESIGN_FIELDS = ['plateIndex', 'colour', 'material', 'weightMg'] as const;

function checkLine(line: LineInput, context: z.RefinementCtx): void {
  const sources = [line.fileId, line.sku].filter(isGiven).length;
  if (sources > 1 || (sources === 0 && line.id === undefined))
    context.addIssue({ code: 'custom', message: 'must have either fileId or sku' });
  for (const field of DESIGN_FIELDS)
    if (isGiven(line.sku) && isGiven(line[field]))
      context.addIssue({ code: 'custom', path: [field], message: 'is only for a line with fileId' });
}

const listOf = <S extends z.ZodType>(line: S) =>
  z.array(line).min(1, 'must not be empty').max(MAX_ORDER_LINES, `must be at most ${MAX_ORDER_LINES} lines`);

export const NewLines = listOf(Line.superRefine(checkLine));
export const EditedLines = listOf(EditedLine.superRefine(checkLine)).meta({
  description: 'All its lines. One that is left out is removed, and one without `id` is added.',
});

type Contents = Pick<Order, 'lines' | 'items'>;
type Expanded = Readonly<{ line: OrderLine; items: readonly OrderItem[] }>;

const NO_DESIGN = { fileId: null, plateIndex: null, colour: null, material: null, weightMg: null };
const NO_PROGRESS = {
  wanted: 0,
  fromStock: 0,
  printed: 0,
  spare: 0,
  coming: 0,
  jobs: [],
  printCost: NO_COST,
  stockCost: NO_COST,
};

/** Sets what each item wants. The items of a removed line stay, because their jobs may still print and cost. */
export const withLines = (items: readonly OrderItem[], lines: readonly OrderLine[]): Contents => ({
  lines,
  items: items.map((item) => ({
    ...item,
    wanted: item.perUnit * (lines.find(({ id }) => id === item.line)?.quantity ?? 0),
  })),
});

/** Gives a line that waits for its SKU the product that has it, if there is one. */
export function expandSku(draft: Draft, line: OrderLine): Expanded {
  const [product] = hasUnknownSku(line) ? draft.find('products', bySku(line.sku)) : [];
  if (product === undefined) return { line, items: [] };
  const name = line.name === line.sku ? product.name : line.name;
  return {
    line: { ...line, product: product.id, name, priceCents: line.priceCents ?? product.priceCents },
    items: product.parts.flatMap(({ part: id, quantity: perUnit }) => {
      const part = draft.get('parts', id);
      return part
        ? { ...NO_PROGRESS, ...designOf(part), line: line.id, name: part.name, part: id, perUnit }
        : [];
    }),
  };
}

function newLine(draft: Draft, id: number, given: LineInput): Expanded | Refusal {
  const { fileId, sku = null, quantity, priceCents = null } = given;
  const line = { id, quantity, priceCents, sku, product: null };
  if (sku !== null) return expandSku(draft, { ...line, ...NO_DESIGN, name: given.name ?? sku });
  if (!fileId) return { code: 'noFile', params: {} };
  const design = resolveDesign(draft, { ...given, fileId });
  if ('code' in design) return design;
  const name = given.name ?? design.name;
  const part = findPart(draft, design)?.id ?? null;
  return {
    line: { ...line, ...design, name },
    items: [{ ...NO_PROGRESS, ...design, line: id, name, part, perUnit: 1 }],
  };
}

/** Whether an edit asks for other parts, so that those printed so far do not count. */
const changesParts = (old: OrderLine, given: LineInput) =>
  (['sku', 'fileId', ...DESIGN_FIELDS] as const).some(
    (field) => given[field] !== undefined && !sameText(String(given[field] ?? ''), String(old[field] ?? '')),
  );

function editLine(draft: Draft, old: OrderLine, nextId: number, given: LineInput): Expanded | Refusal {
  const { quantity, name = old.name, priceCents = old.priceCents } = given;
  if (!changesParts(old, given)) return { line: { ...old, quantity, name, priceCents }, items: [] };
  const keepsFile = !given.sku && (given.fileId ?? old.fileId) === old.fileId;
  return newLine(draft, nextId, { ...(keepsFile && old), ...omitUndefined(given), quantity });
}

/** Returns the order's lines and items after a create or edit command. */
export function resolveLines(draft: Draft, given: readonly LineInput[], order: Contents): Contents | Refusal {
  const unclaimed = new Map(order.lines.map((line) => [line.id, line]));
  const lines: OrderLine[] = [];
  const items = [...order.items];
  let nextId = Math.max(0, ...unclaimed.keys(), ...items.map(({ line }) => line)) + 1;
  for (const input of given) {
    const old = unclaimed.get(input.id ?? -1);
    if (input.id !== undefined && !unclaimed.delete(input.id))
      return { code: 'noSuchLine', params: { line: input.id } };
    const expanded = old ? editLine(draft, old, nextId, input) : newLine(draft, nextId, input);
    if ('code' in expanded) return expanded;
    if (expanded.line.id === nextId) nextId += 1;
    lines.push(expanded.line);
    items.push(...expanded.items);
  }
  return withLines(items, lines);
}
