/** Turns the order form's values into a command. */
import { z } from 'zod';
import type { CommandInput } from '#shared/domain/commands.ts';
import { MaterialName } from '#shared/domain/filaments/schema.ts';
import { missingFromPlate } from '#shared/domain/jobs/files.ts';
import { findPlate } from '#shared/domain/parts/plates.ts';
import type { Shop } from '#shared/domain/model.ts';
import { Colour, MAX_ORDER_LINES, type Order, orderFields } from '#shared/domain/orders/schema.ts';
import { Parts, PositiveMg, Price } from '#shared/domain/quantities.ts';
import { formSchema } from '../../../components/forms/entity-form.ts';
import {
  amount,
  blankAsNull,
  type DecimalSeparator,
  grams,
  MONEY,
  WHOLE,
} from '../../../components/forms/parse-input.ts';
import { pickChanged } from '../../../components/forms/pick-changed.ts';
import type { Values } from '../../../components/forms/resolver.ts';
import {
  LINE_INPUTS,
  lineField,
  lineKeys,
  parseSource,
  removedKeys,
  type Source,
  storedIdOf,
} from './lines.ts';

/** The field that adds lines. It also shows what is wrong with their number. */
export const ADD_FIELD = 'add';

/** What the person has to supply, because the line's file does not state it. */
export function missingDetailsOf({ files }: Pick<Shop, 'files'>, source: Source) {
  const file = 'fileId' in source ? files.get(source.fileId) : undefined;
  const plate = file && 'fileId' in source ? findPlate(file, source.plateIndex) : undefined;
  return plate === undefined ? [] : missingFromPlate(plate);
}

function lineSchema(decimal: DecimalSeparator, missing: readonly string[]) {
  const weight = grams(PositiveMg, decimal);
  return z.object({
    quantity: amount(Parts, WHOLE, decimal),
    priceCents: blankAsNull(amount(Price, MONEY, decimal)),
    colour: blankAsNull(Colour),
    material: missing.includes('material') ? MaterialName : blankAsNull(MaterialName),
    weightMg: missing.includes('weightMg') ? weight : blankAsNull(weight),
  });
}

const Keys = z.array(z.string()).max(MAX_ORDER_LINES);

function linesSchema(decimal: DecimalSeparator, shop: Pick<Shop, 'files'>) {
  return z.custom<Partial<Values>>().transform((values, context) => {
    const keys = lineKeys(values);
    if (keys.length === 0)
      context.addIssue({ code: 'custom', path: [ADD_FIELD], params: { reason: 'empty' } });
    for (const issue of Keys.safeParse(keys).error?.issues ?? [])
      context.addIssue({ ...issue, path: [ADD_FIELD] });
    const lines = keys.flatMap((key) => {
      const source = parseSource(values[lineField(key, 'source')] ?? '');
      const texts = Object.fromEntries(LINE_INPUTS.map((name) => [name, values[lineField(key, name)] ?? '']));
      const { data, error } = lineSchema(decimal, missingDetailsOf(shop, source)).safeParse(texts);
      for (const issue of error?.issues ?? []) {
        const name = LINE_INPUTS.find((one) => one === issue.path[0]) ?? 'quantity';
        context.addIssue({ ...issue, path: [lineField(key, name)] });
      }
      return data ? [{ key, source, inputs: data }] : [];
    });
    return { lines, removed: removedKeys(values) };
  });
}

/** @param id the order that is being edited, if any */
export function orderSchema(decimal: DecimalSeparator, shop: Pick<Shop, 'files' | 'orders'>, id?: string) {
  const fields = formSchema(orderFields, decimal);
  // The shop would answer with the order that has it, and the form would close as if it had been saved.
  const externalId = fields.shape.externalId.refine(
    (text) =>
      text === null || ![...shop.orders.values()].some((one) => one.externalId === text && one.id !== id),
    { params: { reason: 'exists' } },
  );
  return fields.extend({ externalId }).and(linesSchema(decimal, shop));
}

type OrderBody = z.output<ReturnType<typeof orderSchema>>;
type Line = OrderBody['lines'][number];

const newLine = ({ source, inputs }: Line) => ({ ...source, ...inputs });

/**
 * An edit sends only what was changed in the form, so it keeps what others have changed since the form opened.
 * @param order the order as it is now, or undefined for a new one
 */
export function orderCommand(
  { lines, removed, ...fields }: OrderBody,
  changed: (field: string) => boolean,
  order?: Order,
): CommandInput {
  if (order === undefined) return { type: 'order.create', ...fields, lines: lines.map(newLine) };
  const edits = new Map(
    lines.flatMap(({ key, inputs }) => {
      const id = storedIdOf(key);
      const edit = pickChanged(inputs, (name) =>
        LINE_INPUTS.some((one) => one === name && changed(lineField(key, one))),
      );
      return id === undefined || Object.keys(edit).length === 0 ? [] : [[id, edit] as const];
    }),
  );
  const added = lines.filter(({ key }) => storedIdOf(key) === undefined).map(newLine);
  const kept = order.lines
    .filter(({ id }) => !removed.includes(String(id)))
    .map(({ id, quantity }) => ({ id, quantity, ...edits.get(id) }));
  // The shop refuses an edit of a line that is gone, which tells the person.
  const gone = [...edits]
    .filter(([id]) => !order.lines.some((line) => line.id === id))
    .map(([id]) => ({ id, quantity: 1 }));
  const hasLines = edits.size + added.length + removed.length > 0;
  return {
    type: 'order.edit',
    id: order.id,
    ...pickChanged(fields, changed),
    ...(hasLines && { lines: [...kept, ...gone, ...added] }),
  };
}
