/** Describes the tables' schemas, to find changes to fields that no record of a fixture happens to have. */
import { z } from 'zod';

/** For each field, such as `orders.source.ref`, the types and constants that it allows, and whether it is `required`. */
export const StoredForm = z.record(z.string(), z.array(z.string()));
export type StoredForm = z.output<typeof StoredForm>;

type Schema = z.core.JSONSchema.BaseSchema;

/** @param shapes `SHAPES` of the build to describe */
export function storedForm(shapes: Readonly<Record<string, z.ZodRawShape>>): StoredForm {
  const form: StoredForm = {};
  const note = (path: string, ...facts: string[]) =>
    (form[path] = [...new Set([...(form[path] ?? []), ...facts])]);
  function visit(schema: Schema, path: string, isVariant = false): void {
    const { type, properties = {}, required = [], items, anyOf, oneOf } = schema;
    const constants = schema.const === undefined ? schema.enum : [schema.const];
    note(path, ...(constants?.map((value) => JSON.stringify(value)) ?? [type ?? []].flat()));
    const variants = anyOf ?? oneOf ?? [];
    const hasSeveralObjects = variants.filter((variant) => variant.type === 'object').length > 1;
    for (const variant of variants) visit(variant, path, hasSeveralObjects);
    if (items) visit(items as Schema, path);
    for (const [name, field] of Object.entries(properties)) visit(field as Schema, `${path}.${name}`);
    // A new variant may require fields that no old record has.
    if (!isVariant) for (const name of required) note(`${path}.${name}`, 'required');
  }
  for (const [table, shape] of Object.entries(shapes))
    visit(z.toJSONSchema(z.object(shape), { unrepresentable: 'any' }), table);
  return form;
}

/** Returns the fields for which a record of form `before` may not fit form `after`. */
export function brokenFields(before: StoredForm, after: StoredForm): string[] {
  return Object.keys({ ...before, ...after }).filter((path) => {
    const old = before[path] ?? [];
    const now = after[path];
    if (now === undefined) return true;
    const hadParent = path.replace(/\.\w+$/, '') in before;
    if (hadParent && now.includes('required') && !old.includes('required')) return true;
    return old.some((fact) => fact !== 'required' && !now.includes(fact));
  });
}
