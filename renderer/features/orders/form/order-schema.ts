/** Turns the order form's values into a command. */
import { z } from 'zod';
import type { CommandInput } from '#shared/domain/commands.ts';
import { MaterialName } from '#shared/domain/filaments/schema.ts';
import type { Shop } from '#shared/domain/model.ts';
import { ValuesInput } from '#shared/domain/catalogue/option-schema.ts';
import { Colour } from '#shared/domain/catalogue/schema.ts';
import { Discount, MAX_ORDER_LINES, type Order, orderFields } from '#shared/domain/orders/schema.ts';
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
  ADD_FIELD,
  choiceIn,
  type Library,
  LINE_INPUTS,
  lineField,
  lineKeys,
  lineTexts,
  missingFor,
  removedKeys,
  storedIdOf,
} from './lines.ts';
import { optionIssues, type OptionShop } from './line-options.ts';
import { attachmentChanges, withChanges } from './attachments.ts';
import { workSchema } from './work.ts';
import { parseValues } from './values-text.ts';

function lineSchema(decimal: DecimalSeparator, quantity: typeof Parts, missing: readonly string[]) {
  const weight = grams(PositiveMg, decimal);
  return z.object({
    quantity: amount(quantity, WHOLE, decimal),
    priceCents: blankAsNull(amount(Price, MONEY, decimal)),
    discountCents: blankAsNull(amount(Discount, MONEY, decimal)).transform((cents) => cents ?? 0),
    colour: blankAsNull(Colour),
    material: missing.includes('material') ? MaterialName : blankAsNull(MaterialName),
    weightMg: missing.includes('weightMg') ? weight : blankAsNull(weight),
    values: z
      .string()
      .transform((text) => parseValues(text))
      .pipe(ValuesInput),
  });
}

/**
 * Parses the lines of an order or a product.
 * @param reason what to say if there is no line
 * @param quantity the rule for a line's quantity
 */
export function linesSchema(
  decimal: DecimalSeparator,
  library: Library,
  maxLines: number,
  reason: 'noItems' | 'noParts',
  quantity = Parts,
) {
  return z.custom<Partial<Values>>().transform((values, context) => {
    const keys = lineKeys(values);
    if (keys.length === 0) context.addIssue({ code: 'custom', path: [ADD_FIELD], params: { reason } });
    for (const issue of z.array(z.string()).max(maxLines).safeParse(keys).error?.issues ?? [])
      context.addIssue({ ...issue, path: [ADD_FIELD] });
    const lines = keys.flatMap((key) => {
      const texts = lineTexts(values, key);
      const choice = choiceIn(library, texts);
      const missing = missingFor(library, choice);
      // A stored line stays editable, whatever has happened to its plates.
      const required = storedIdOf(key) === undefined ? missing : [];
      const shown = missing.includes('weightMg') ? texts : { ...texts, weightMg: '' };
      const { data, error } = lineSchema(decimal, quantity, required).safeParse(shown);
      for (const issue of error?.issues ?? []) {
        const name = LINE_INPUTS.find((input) => input === issue.path[0]) ?? 'quantity';
        context.addIssue({ ...issue, path: [lineField(key, name)] });
      }
      if (data === undefined) return [];
      const { part, fileId, plateIndex } = choice;
      const source = texts.sku === '' ? { part: part || null, fileId, plateIndex } : { sku: texts.sku };
      return { key, source, inputs: data };
    });
    return { lines, removed: removedKeys(values) };
  });
}

/** @param id the order that is being edited, if any */
export function orderSchema(decimal: DecimalSeparator, shop: OptionShop & Pick<Shop, 'orders'>, id?: string) {
  const fields = formSchema(orderFields, decimal);
  // The shop would answer with the order that has it, and the form would close as if it had been saved.
  const externalId = fields.shape.externalId.refine(
    (text) =>
      text === null ||
      ![...shop.orders.values()].some((order) => order.externalId === text && order.id !== id),
    { params: { reason: 'exists' } },
  );
  const options = z.custom<Partial<Values>>().transform((values, context) => {
    for (const issue of optionIssues(shop, values)) context.addIssue({ ...issue });
    return {};
  });
  const orZero = (schema: z.ZodType<number, string>) =>
    z
      .string()
      .transform((text) => text.trim() || '0')
      .pipe(schema);
  const amounts = {
    setupCents: orZero(fields.shape.setupCents),
    discountCents: orZero(fields.shape.discountCents),
    shippingCents: orZero(fields.shape.shippingCents),
  };
  return fields
    .extend({ externalId, ...amounts })
    .and(linesSchema(decimal, shop, MAX_ORDER_LINES, 'noItems'))
    .and(options)
    .and(workSchema(decimal))
    .and(z.custom<Partial<Values>>().transform((values) => ({ attachments: attachmentChanges(values) })));
}

type OrderBody = z.output<ReturnType<typeof orderSchema>>;
type Line = OrderBody['lines'][number];

export const newLine = ({ source, inputs }: Line) => ({ ...source, ...inputs });

export const createCommand = ({ lines, removed: _, work, attachments, ...fields }: OrderBody) => ({
  type: 'order.create' as const,
  ...fields,
  ...(work.lines.length > 0 && { work: work.lines }),
  ...(attachments.attached.length > 0 && { attachments: withChanges([], attachments) }),
  lines: lines.map(newLine),
});

/**
 * An edit sends only what was changed in the form, so it keeps what others have changed since the form opened.
 * @param order the order as it is now, or undefined for a new one
 */
export function orderCommand(
  body: OrderBody,
  changed: (field: string) => boolean,
  order?: Order,
): CommandInput {
  if (order === undefined) return createCommand(body);
  const { lines, removed, work, attachments, ...fields } = body;
  const edits = new Map(
    lines.flatMap(({ key, inputs }) => {
      const id = storedIdOf(key);
      const edit = pickChanged(inputs, (name) =>
        LINE_INPUTS.some((input) => input === name && changed(lineField(key, input))),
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
    ...(work.fields.some(changed) && { work: work.lines }),
    ...(attachments.attached.length + attachments.detached.length > 0 && {
      attachments: withChanges(order.attachments, attachments),
    }),
    ...(hasLines && { lines: [...kept, ...gone, ...added] }),
  };
}
